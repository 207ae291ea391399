package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.type.Uuids;
import java.util.UUID;

/** A type that is encoded as it is. In a synthetic struct, it keeps the logical type of a value that is already converted. */
public record Plain(TypeName javaType, LogicalType logicalType) implements Conversion {

    /** Creates the conversion of a plain value. */
    public Plain(TypeName javaType) {
        this(javaType, LogicalType.PLAIN);
    }

    @Override
    public TypeName wireType() {
        return javaType;
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        return value;
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        return wire;
    }

    @Override
    public boolean isIdentity() {
        return true;
    }

    @Override
    public boolean acceptsAllValues() {
        return true;
    }

    @Override
    public boolean acceptsAllWireValues() {
        return true;
    }

    @Override
    public String wireText(String text) {
        if (!javaType.equals(ClassName.get(UUID.class))) {
            return text;
        }
        if (text.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            return Uuids.toBase64(UUID.fromString(text));
        }
        if (!text.matches("[\\w-]{22}")) {
            throw new IllegalArgumentException(
                    "a UUID is 32 hex digits with dashes, or 22 characters of URL-safe base64");
        }
        return text;
    }
}

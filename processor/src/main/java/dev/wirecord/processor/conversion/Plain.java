package dev.wirecord.processor.conversion;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;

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
}

package dev.wirecord.processor.conversion;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;

/** An optional string, bytes, array or struct as a nullable field. */
public record NullableOptional(TypeName javaType, Conversion inner) implements OptionalConversion {

    @Override
    public TypeName wireType() {
        return inner.wireType();
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        return CodeBlock.of("$L ? null$W: $L", isEmpty(value), presentToWire(value, scope));
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        return emptyOr(CodeBlock.of("$L == null", wire), wire, scope);
    }

    @Override
    public boolean isIdentity() {
        return isNullWhenEmpty() && inner.isIdentity();
    }

    @Override
    public LogicalType logicalType() {
        return inner.logicalType();
    }
}

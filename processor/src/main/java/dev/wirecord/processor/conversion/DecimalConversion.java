package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.FieldSchema;
import java.math.BigDecimal;

/** {@code BigDecimal} as the synthetic struct {@code {Scale, Unscaled}}. */
public record DecimalConversion(ClassName wireType) implements Conversion {

    @Override
    public TypeName javaType() {
        return ClassName.get(BigDecimal.class);
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        return CodeBlock.of("new $1T($2L.scale(), $3T.toUnscaled($2L))", wireType, value, CodeScope.CONVERSIONS);
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$1T.toDecimal($2L.scale(), $2L.unscaled())", CodeScope.CONVERSIONS, wire);
    }

    @Override
    public CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$T.ZERO", BigDecimal.class);
    }

    @Override
    public String wireText(String text) {
        if (!text.equals("0")) {
            throw new IllegalArgumentException("a BigDecimal is a struct, whose default is \"0\" or \"null\"");
        }
        return "";
    }

    @Override
    public LogicalType logicalType() {
        return LogicalType.of(Kind.DECIMAL);
    }
}

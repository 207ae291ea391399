package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import java.math.BigDecimal;

/** {@code BigDecimal} as the synthetic struct {@code {Scale, Unscaled}}. */
public record DecimalConversion() implements IdentityStruct {

    @Override
    public TypeName javaType() {
        return ClassName.get(BigDecimal.class);
    }

    @Override
    public CodeBlock emptyStruct() {
        return CodeBlock.of("$T.ZERO", BigDecimal.class);
    }

    @Override
    public CodeBlock isEmptyStruct(CodeBlock value) {
        return CodeBlock.of("$1L != null && $1L.signum() == 0 && $1L.scale() == 0", value);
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

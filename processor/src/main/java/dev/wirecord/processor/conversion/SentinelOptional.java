package dev.wirecord.processor.conversion;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import java.util.Optional;

/**
 * An optional as its plain type, with one value reserved for empty.
 *
 * @param absent the reserved value
 * @param absentText the same in schema syntax
 */
public record SentinelOptional(TypeName javaType, Object absent, String absentText, Conversion inner)
        implements OptionalConversion {

    @Override
    public TypeName wireType() {
        return inner.wireType();
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        CodeBlock body = CodeBlock.builder()
                .beginControlFlow("if ($L)", isEmpty(CodeBlock.of("value")))
                .addStatement("return $L", scope.literal(absent))
                .endControlFlow()
                .addStatement("$T wire = $L", wireType(), presentToWire(CodeBlock.of("value"), scope))
                .beginControlFlow("if ($L)", scope.isEqual(CodeBlock.of("wire"), absent))
                .addStatement(
                        "throw new $T($S)",
                        IllegalArgumentException.class,
                        absentText + " means absent and cannot be written as a present value")
                .endControlFlow()
                .addStatement("return wire")
                .build();
        return CodeBlock.of("$N($L)", scope.method("optionalToWire", wireType(), javaType, body), value);
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        return emptyOr(scope.isEqual(wire, absent), wire, scope);
    }

    @Override
    public boolean acceptsAllValues() {
        return false;
    }

    @Override
    public Optional<String> emptyText() {
        return Optional.of(absentText);
    }

    @Override
    public LogicalType logicalType() {
        return inner.logicalType().withAbsent(absentText);
    }
}

package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.LogicalType.Unknown;
import dev.wirecord.logical.Placeholders;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An enum without codes as the names of its constants.
 *
 * @param names the constants that can be written, sorted
 * @param fallback the {@code @KafkaUnknown} constant, if there is one
 */
public record NamedEnumConversion(
        ClassName javaType, List<String> names, @Nullable String fallback) implements ConstantConversion {

    // A case takes about 40 bytes of bytecode, and HotSpot does not compile methods of more than 8,000.
    private static final int MAX_CASES = 128;

    @Override
    public TypeName wireType() {
        return ClassName.get(String.class);
    }

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        CodeBlock placeholder = fallback == null
                ? CodeBlock.of("")
                : ConstantConversion.placeholder(javaType, fallback, CodeBlock.of("$S", Placeholders.NAME));
        // An enum from another jar can gain constants that this codec could not read, and that the lock has not seen.
        CodeBlock body = placeholder.toBuilder()
                .beginControlFlow("if (!$L.contains(value.name()))", scope.enumNames(names))
                .addStatement(
                        "throw new $T($S + value.name()$W+ $S)",
                        IllegalArgumentException.class,
                        javaType.simpleName() + ".",
                        " cannot be written: it is the fallback for unknown names, or newer than the codec")
                .endControlFlow()
                .addStatement("return value.name()")
                .build();
        return CodeBlock.of(
                "$N($L)", scope.method(javaType.simpleName() + "ToWire", wireType(), javaType, body), value);
    }

    @Override
    public ConstantConversion withoutFallback() {
        return new NamedEnumConversion(javaType, names, null);
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        CodeBlock body = CodeBlock.builder()
                .addStatement("$T constant = $L", javaType, find(CodeBlock.of("value"), scope))
                .beginControlFlow("if (constant == null)")
                .addStatement(
                        fallback == null
                                ? CodeBlock.of(
                                        "throw $T.unknownConstant($S, value)",
                                        CodeScope.CONVERSIONS,
                                        javaType.simpleName())
                                : CodeBlock.of("return $T.$N", javaType, fallback))
                .endControlFlow()
                .addStatement("return constant")
                .build();
        return CodeBlock.of(
                "$N($L)", scope.method(javaType.simpleName() + "FromWire", javaType, wireType(), body), wire);
    }

    @Override
    public boolean acceptsAllWireValues() {
        return fallback != null;
    }

    @Override
    public CodeBlock find(CodeBlock wire, CodeScope scope) {
        return find(names, wire, scope);
    }

    private CodeBlock find(List<String> remaining, CodeBlock wire, CodeScope scope) {
        int count = Math.min(remaining.size(), MAX_CASES);
        CodeBlock.Builder body = CodeBlock.builder().add("return switch (value) {\n$>");
        remaining.subList(0, count).forEach(name -> body.addStatement("case $1S -> $2T.$1N", name, javaType));
        body.addStatement(
                "default -> $L",
                count == remaining.size()
                        ? "null"
                        : find(remaining.subList(count, remaining.size()), CodeBlock.of("value"), scope));
        return CodeBlock.of(
                "$N($L)",
                scope.method(
                        "find" + javaType.simpleName(),
                        javaType,
                        wireType(),
                        body.add("$<};\n").build()),
                wire);
    }

    @Override
    public CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$T.$N", javaType, field.scalarDefault());
    }

    @Override
    public String wireText(String text) {
        if (!names.contains(text)) {
            throw new IllegalArgumentException("the constants that can be written are " + String.join(", ", names));
        }
        return text;
    }

    @Override
    public Optional<String> whyNoDefault(@Nullable String text) {
        return text == null || text.isEmpty()
                ? Optional.of(javaType.simpleName() + " is encoded by name")
                : Optional.empty();
    }

    @Override
    public LogicalType logicalType() {
        return LogicalType.of(Kind.ENUM)
                .withNames(names)
                .withUnknown(fallback == null ? Unknown.REJECTED : Unknown.REPLACED);
    }

    @Override
    public List<ClassName> userClasses() {
        return List.of(javaType);
    }
}

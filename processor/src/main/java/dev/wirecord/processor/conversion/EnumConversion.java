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
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * An enum as the {@code @KafkaCode} of its constants.
 *
 * @param fallback the {@code @KafkaUnknown} constant, if there is one
 */
public record EnumConversion(
        ClassName javaType,
        TypeName wireType,
        SortedMap<Integer, String> codes,
        @Nullable String fallback) implements CodedConversion {

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        CodeBlock.Builder body = CodeBlock.builder();
        int unused = Placeholders.code(codes.keySet(), bits());
        if (fallback != null && codes.size() < 1L << bits()) {
            body.beginControlFlow(
                            "if (value == $T.$N && $T.allowsPlaceholders())", javaType, fallback, CodeScope.CONVERSIONS)
                    .addStatement("return $L", unused)
                    .endControlFlow();
        }
        body.add("return switch (value) {\n$>");
        codes.forEach((code, name) -> body.addStatement("case $N -> $L", name, code));
        body.addStatement(
                "default -> throw new $T($S + value.name() + $S)",
                IllegalArgumentException.class,
                javaType.simpleName() + ".",
                " has no code and cannot be written");
        String method = scope.method(
                javaType.simpleName() + "ToWire",
                wireType,
                javaType,
                body.add("$<};\n").build());
        return CodeBlock.of("$N($L)", method, value);
    }

    private int bits() {
        return wireType.equals(TypeName.BYTE) ? Byte.SIZE : wireType.equals(TypeName.SHORT) ? Short.SIZE : Integer.SIZE;
    }

    @Override
    public CodedConversion withoutFallback() {
        return new EnumConversion(javaType, wireType, codes, null);
    }

    @Override
    public CodeBlock find(CodeBlock wire, CodeScope scope) {
        CodeBlock body = cases().addStatement("default -> null").add("$<};\n").build();
        return CodeBlock.of("$N($L)", scope.method("find" + javaType.simpleName(), javaType, wireType, body), wire);
    }

    private CodeBlock.Builder cases() {
        CodeBlock.Builder body = CodeBlock.builder().add("return switch (value) {\n$>");
        codes.forEach((code, name) -> body.addStatement("case $L -> $T.$N", code, javaType, name));
        return body;
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        CodeBlock.Builder body = cases();
        if (fallback == null) {
            body.addStatement(
                    "default -> throw new $T($S + value)",
                    IllegalArgumentException.class,
                    "unknown " + javaType.simpleName() + " code ");
        } else {
            body.addStatement("default -> $T.$N", javaType, fallback);
        }
        String method = scope.method(
                javaType.simpleName() + "FromWire",
                javaType,
                wireType,
                body.add("$<};\n").build());
        return CodeBlock.of("$N($L)", method, wire);
    }

    @Override
    public boolean acceptsAllWireValues() {
        return fallback != null;
    }

    @Override
    public CodeBlock defaultValue(FieldSchema field, CodeBlock wire, CodeScope scope) {
        return CodeBlock.of("$T.$N", javaType, codes.get(((Number) field.scalarDefault()).intValue()));
    }

    @Override
    public String wireText(String text) {
        return codes.entrySet().stream()
                .filter(code ->
                        code.getValue().equals(text) || code.getKey().toString().equals(text))
                .map(code -> code.getKey().toString())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the constants with a code are " + String.join(", ", codes.values())));
    }

    @Override
    public Optional<String> whyNoDefault(@Nullable String text) {
        return (text == null || text.isEmpty()) && !codes.containsKey(0)
                ? Optional.of(javaType.simpleName() + " has no constant with code 0")
                : Optional.empty();
    }

    @Override
    public LogicalType logicalType() {
        return LogicalType.of(Kind.ENUM)
                .withCodes(codes)
                .withUnknown(fallback == null ? Unknown.REJECTED : Unknown.REPLACED);
    }

    @Override
    public List<ClassName> userClasses() {
        return List.of(javaType);
    }
}

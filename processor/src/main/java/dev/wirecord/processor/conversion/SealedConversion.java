package dev.wirecord.processor.conversion;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.LogicalType.Unknown;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A sealed interface as a synthetic struct with one tagged nullable field for each record, exactly one of which is set.
 *
 * @param cases the records, in the order of their codes
 * @param fallback the {@code @KafkaUnknown} record and its component, if there is one
 */
public record SealedConversion(
        ClassName javaType,
        ClassName wireType,
        List<Case> cases,
        @Nullable Case fallback) implements Conversion {

    /** The component of the synthetic struct that holds unknown cases. */
    public static final String UNKNOWN = "unknownCases";

    /** The type of that component. */
    public static final ClassName TAGGED_FIELDS = ClassName.get("dev.wirecord.type", "TaggedFields");

    /** A record, and the component that holds its data. */
    public record Case(ClassName type, String component) {}

    @Override
    public CodeBlock toWire(CodeBlock value, CodeScope scope) {
        // One constructor call for all cases: a call for each would grow quadratically, past the size limit of a
        // method.
        CodeBlock.Builder body = CodeBlock.builder()
                .beginControlFlow("if ($L)", forCases("$W|| ", type -> CodeBlock.of("value instanceof $T", type)))
                .addStatement(
                        "return new $T($L,$W$T.EMPTY)",
                        wireType,
                        forCases(",$W", type -> CodeBlock.of("value instanceof $1T ? ($1T) value : null", type)),
                        TAGGED_FIELDS)
                .endControlFlow();
        if (fallback != null) {
            CodeBlock kept = CodeBlock.of("emptyIfNull(unknown.$N())", fallback.component());
            body.beginControlFlow("if (value instanceof $T unknown)", fallback.type())
                    .add(requireOne(CodeBlock.of("$L.size()", kept)))
                    .addStatement(
                            "return new $T($L,$W$L)", wireType, forCases(",$W", type -> CodeBlock.of("null")), kept)
                    .endControlFlow();
        }
        body.addStatement(
                "throw new $T(value.getClass().getName() + $S)",
                IllegalArgumentException.class,
                " has no code and cannot be written");
        return CodeBlock.of(
                "$N($L)", scope.method(javaType.simpleName() + "ToWire", wireType, javaType, body.build()), value);
    }

    private CodeBlock forCases(String separator, Function<ClassName, CodeBlock> code) {
        return cases.stream().map(Case::type).map(code).collect(CodeBlock.joining(separator));
    }

    @Override
    public CodeBlock fromWire(CodeBlock wire, CodeScope scope) {
        CodeBlock known = cases.stream()
                .map(each -> CodeBlock.of("(value.$N() == null ? 0 : 1)", each.component()))
                .collect(CodeBlock.joining("$W+ "));
        CodeBlock.Builder body =
                CodeBlock.builder().add(requireOne(CodeBlock.of("$L$W+ value.$N().size()", known, UNKNOWN)));
        for (Case each : cases) {
            body.beginControlFlow("if (value.$N() != null)", each.component())
                    .addStatement("return value.$N()", each.component())
                    .endControlFlow();
        }
        if (fallback == null) {
            body.addStatement(
                    "throw new $T($S$W+ value.$N().iterator().next().tag())",
                    IllegalArgumentException.class,
                    "unknown " + javaType.simpleName() + " code ",
                    UNKNOWN);
        } else {
            body.addStatement("return new $T(value.$N())", fallback.type(), UNKNOWN);
        }
        return CodeBlock.of(
                "$N($L)", scope.method(javaType.simpleName() + "FromWire", javaType, wireType, body.build()), wire);
    }

    private CodeBlock requireOne(CodeBlock count) {
        return CodeBlock.builder()
                .addStatement("int count = $L", count)
                .beginControlFlow("if (count != 1)")
                .addStatement(
                        "throw new $T($S + count)",
                        IllegalArgumentException.class,
                        javaType.simpleName() + " must have exactly one case, but had ")
                .endControlFlow()
                .build();
    }

    @Override
    public Optional<String> whyNoDefault(@Nullable String text) {
        return "null".equals(text) ? Optional.empty() : Optional.of(javaType.simpleName() + " is a sealed interface");
    }

    @Override
    public LogicalType logicalType() {
        SortedMap<Integer, String> codes = new TreeMap<>();
        cases.forEach(each -> codes.put(codes.size(), each.type().simpleName()));
        return LogicalType.of(Kind.UNION)
                .withCodes(codes)
                .withUnknown(fallback == null ? Unknown.REJECTED : Unknown.PRESERVED);
    }

    @Override
    public List<ClassName> userClasses() {
        return fallback == null ? List.of(javaType) : List.of(javaType, fallback.type());
    }
}

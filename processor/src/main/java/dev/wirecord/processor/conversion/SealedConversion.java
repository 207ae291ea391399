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
import org.jspecify.annotations.Nullable;

/**
 * A sealed interface as a synthetic struct with one tagged nullable field for each record, exactly one of which is set.
 *
 * @param cases the records, in the order of their codes
 * @param codes their codes, in ascending order
 * @param fallback the {@code @KafkaUnknown} record and its component, if there is one
 */
public record SealedConversion(
        ClassName javaType,
        List<Case> cases,
        List<Integer> codes,
        @Nullable Case fallback) implements IdentityStruct {

    /** The component of the synthetic struct that holds unknown cases. */
    public static final String UNKNOWN = "unknownCases";

    /** The type of that component. */
    public static final ClassName TAGGED_FIELDS = ClassName.get("dev.wirecord.type", "TaggedFields");

    /** A record, and the component that holds its data. */
    public record Case(ClassName type, String component) {}

    /** Returns whether the codes run from 0 without gaps. */
    public boolean isContiguous() {
        return codes.get(codes.size() - 1) == codes.size() - 1;
    }

    /** Emits a placeholder: no value has no case, and the checks reject a field that would need one. */
    @Override
    public CodeBlock emptyStruct() {
        return CodeBlock.of("($T) null", javaType);
    }

    @Override
    public CodeBlock isEmptyStruct(CodeBlock value) {
        return CodeBlock.of("false");
    }

    @Override
    public Optional<String> whyNoDefault(@Nullable String text) {
        return "null".equals(text) ? Optional.empty() : Optional.of(javaType.simpleName() + " is a sealed interface");
    }

    @Override
    public LogicalType logicalType() {
        SortedMap<Integer, String> names = new TreeMap<>();
        cases.forEach(each -> names.put(codes.get(names.size()), each.type().simpleName()));
        return LogicalType.of(Kind.UNION)
                .withCodes(names)
                .withUnknown(fallback == null ? Unknown.REJECTED : Unknown.PRESERVED);
    }

    @Override
    public List<ClassName> userClasses() {
        return fallback == null ? List.of(javaType) : List.of(javaType, fallback.type());
    }
}

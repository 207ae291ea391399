package dev.wirecord.explain;

import dev.wirecord.logical.DecimalText;
import dev.wirecord.logical.IsoTimes;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.DefaultValues;
import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Formats wire values as the Java values that they encode. See {@link MessageNode#readableValue}. */
final class ReadableValues {

    private ReadableValues() {}

    static Optional<String> of(MessageNode node) {
        boolean isValue =
                node.kind() == NodeKind.FIELD || node.kind() == NodeKind.STRUCT || node.kind() == NodeKind.ELEMENT;
        return isValue && node.schema() != null ? of(node.schema(), node.value()) : Optional.empty();
    }

    private static Optional<String> of(FieldSchema field, @Nullable Object value) {
        LogicalType type = LogicalType.of(field);
        if (!type.absent().isEmpty()
                && DefaultValues.parse((ScalarType) field.type(), type.absent()).equals(value)) {
            return Optional.of("null");
        }
        if (value instanceof Number number) {
            return number(type.kind(), number);
        }
        return value instanceof FieldValues values && values.unknownTags().isEmpty()
                ? struct(type.kind(), field.struct(), values)
                : Optional.empty();
    }

    private static Optional<String> number(Kind kind, Number number) {
        return switch (kind.category()) {
            case TIME -> IsoTimes.format(kind, List.of(number));
            case FLOAT32 -> float32(number.doubleValue());
            case PLAIN, ENUM, ERROR_CODE, TEXT, DECIMAL, OPTIONAL, MAP, UNION, UNION_CASE -> Optional.empty();
        };
    }

    private static Optional<String> float32(double value) {
        // In the browser script, a cast alone does not round.
        float rounded = Float.intBitsToFloat(Float.floatToIntBits((float) value));
        return (double) rounded == value ? Optional.of(Float.toString(rounded)) : Optional.empty();
    }

    private static Optional<String> struct(Kind kind, StructSchema struct, FieldValues values) {
        List<FieldSchema> fields = struct.fields();
        if (kind == Kind.UNION) {
            List<FieldSchema> cases = fields.stream()
                    .filter(field -> values.get(field.name()) != null)
                    .toList();
            return cases.size() == 1 ? Optional.of(cases.get(0).name()) : Optional.empty();
        }
        // Truncated input leaves a struct without its last fields.
        if (values.fields().size() < fields.size()) {
            return Optional.empty();
        }
        return switch (kind.category()) {
            case TIME -> IsoTimes.format(kind, kind.parts(values.fields()));
            case DECIMAL ->
                values.get("Unscaled") instanceof ByteBuffer unscaled
                        ? DecimalText.of((Integer) values.get("Scale"), unscaled)
                        : Optional.empty();
            case OPTIONAL -> Optional.of(summary(fields.get(0), values));
            case MAP -> Optional.of(summary(fields.get(0), values) + ": " + summary(fields.get(1), values));
            case PLAIN, ENUM, ERROR_CODE, FLOAT32, TEXT, UNION, UNION_CASE -> Optional.empty();
        };
    }

    /** Formats a field of an optional or a map entry. The tree has the content of structs and arrays beneath it. */
    private static String summary(FieldSchema field, FieldValues values) {
        Object value = values.get(field.name());
        return of(field, value).orElseGet(() -> plain(field, value));
    }

    private static String plain(FieldSchema field, @Nullable Object value) {
        if (value instanceof FieldValues) {
            return "{...}";
        }
        if (value instanceof List<?> elements) {
            return elements.isEmpty() ? "[]" : "[...]";
        }
        if (value instanceof ByteBuffer bytes && LogicalType.of(field).kind().isText()) {
            String text = bytes.hasRemaining() ? ValueText.readable(bytes) : "\"\"";
            return text.isEmpty() ? ValueText.plain(value, NodeKind.FIELD) : text;
        }
        String name = value instanceof Number code ? FieldHints.enumNames(field).get(code.intValue()) : null;
        return name != null ? name : ValueText.plain(value, NodeKind.FIELD);
    }
}

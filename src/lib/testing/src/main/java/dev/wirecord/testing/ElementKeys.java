package dev.wirecord.testing;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.FieldSchema;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Detects duplicates in a random set or map, where different wire values can decode to equal Java values. */
final class ElementKeys {

    private ElementKeys() {}

    static boolean mustBeDistinct(FieldSchema field) {
        return LogicalType.of(field).isSet() || LogicalType.is(field, Kind.MAP);
    }

    /** Returns a key that is equal for any two elements of the field that a codec may reject as duplicates. */
    static @Nullable Object of(FieldSchema field, @Nullable Object value) {
        if (value instanceof List<?> elements) {
            List<?> keys = elements.stream().map(element -> of(field, element)).toList();
            return mustBeDistinct(field) ? new HashSet<>(keys) : keys;
        }
        if (!(value instanceof FieldValues struct)) {
            return value;
        }
        return field.struct().fields().stream()
                .filter(part -> identifies(field, part))
                .map(part -> of(part, WireComparison.valueOrDefault(struct, part)))
                .toList();
    }

    private static boolean identifies(FieldSchema owner, FieldSchema part) {
        if (LogicalType.is(owner, Kind.MAP)) {
            return part.mapKey();
        }
        // A tag may be retired, and then the codec skips its value.
        return !part.hasTag() || LogicalType.is(part, Kind.UNION_CASE);
    }
}

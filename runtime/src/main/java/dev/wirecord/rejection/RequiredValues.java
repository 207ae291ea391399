package dev.wirecord.rejection;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.ValidValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes the values of a new error response valid for enums, sealed interfaces, sets, maps and JSON. */
public final class RequiredValues {

    private static final FieldValues DEFAULTS = new FieldValues(Map.of(), Collections.emptySortedMap());

    private final int version;

    public RequiredValues(int version) {
        this.version = version;
    }

    /** Returns the values with only valid enum codes, one case of each sealed interface, and no duplicate elements or map keys. */
    public FieldValues complete(StructSchema struct, FieldValues values) {
        Map<String, Object> fields = new LinkedHashMap<>(values.fields());
        for (FieldSchema field : struct.fields()) {
            Object value = values.get(field.name());
            // A sealed value copied from the request already has its case.
            boolean hasOtherCase = LogicalType.is(field, Kind.UNION_CASE) && !values.equals(DEFAULTS);
            if (value != null) {
                fields.put(field.name(), distinct(field, valid(field, value)));
            } else if (!hasOtherCase && ValidValues.isRequired(struct, field, version)) {
                fields.put(field.name(), required(field));
            }
        }
        return new FieldValues(fields, values.unknownTags());
    }

    private Object required(FieldSchema field) {
        Kind kind = LogicalType.of(field).kind();
        if (kind.isStandardText()) {
            return kind.example();
        }
        return field.type() == ScalarType.BYTES
                ? ValidValues.bytes(field)
                : valid(field, field.struct() == null ? 0 : DEFAULTS);
    }

    private static Object distinct(FieldSchema field, Object value) {
        return value instanceof List<?> elements && LogicalType.of(field).isSet()
                ? elements.stream().distinct().toList()
                : value;
    }

    private Object valid(FieldSchema field, Object value) {
        StructSchema struct = field.struct();
        if (struct != null) {
            return value instanceof List<?> list ? elements(field, list) : complete(struct, (FieldValues) value);
        }
        if (!LogicalType.is(field, Kind.ENUM)) {
            return value;
        }
        return value instanceof List<?> codes
                ? codes.stream()
                        .filter(code -> ValidValues.isConstant(field, code))
                        .toList()
                : ValidValues.constant(field, value);
    }

    private List<FieldValues> elements(FieldSchema field, List<?> elements) {
        StructSchema struct = field.struct();
        boolean isMap = LogicalType.is(field, Kind.MAP);
        Set<@Nullable Object> keys = new HashSet<>();
        List<FieldValues> completed = new ArrayList<>(elements.size());
        for (Object element : elements) {
            FieldValues values = complete(struct, (FieldValues) element);
            if (!isMap || keys.add(values.get("Key"))) {
                completed.add(values);
            }
        }
        return completed;
    }
}

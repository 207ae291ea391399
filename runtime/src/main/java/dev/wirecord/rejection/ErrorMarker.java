package dev.wirecord.rejection;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Puts the code of an error into one response. */
public final class ErrorMarker {

    private final ErrorPlaces places;
    private final short code;
    private final @Nullable String message;
    private boolean found;

    public ErrorMarker(ErrorPlaces places, short code, @Nullable String message) {
        this.places = places;
        this.code = code;
        this.message = message;
    }

    /** The response with the code in all places that it has; empty when there is none. */
    public Optional<FieldValues> mark(StructSchema response, FieldValues values) {
        FieldValues marked = places.atTop() ? withCode(response, values) : values;
        if (places.inElements()) {
            marked = withMarkedParts(response, marked);
        }
        return found ? Optional.of(marked) : Optional.empty();
    }

    private FieldValues withCode(StructSchema struct, FieldValues values) {
        found = true;
        Map<String, Object> fields = new LinkedHashMap<>(values.fields());
        for (FieldSchema field : struct.fields()) {
            if (places.isCode(field)) {
                fields.put(field.name(), field.type() instanceof ArrayType ? List.of(code) : code);
            } else if (places.isMessage(field)) {
                fields.put(field.name(), message == null ? places.message(field) : message);
            }
        }
        return new FieldValues(fields, values.unknownTags());
    }

    private FieldValues withMarkedParts(StructSchema struct, FieldValues values) {
        Map<String, Object> fields = new LinkedHashMap<>(values.fields());
        for (FieldSchema field : struct.fields()) {
            StructSchema parts = field.struct();
            if (parts != null && places.leadsToCode(field)) {
                fields.computeIfPresent(field.name(), (name, value) -> markParts(parts, value));
            }
        }
        return new FieldValues(fields, values.unknownTags());
    }

    private Object markParts(StructSchema struct, Object value) {
        if (value instanceof List<?> elements) {
            List<Object> marked = new ArrayList<>(elements.size());
            elements.forEach(element -> marked.add(markParts(struct, element)));
            return marked;
        }
        return markElement(struct, (FieldValues) value);
    }

    /** Returns an element with the code in its own field, or else in those of its parts. */
    private FieldValues markElement(StructSchema struct, FieldValues element) {
        return places.hasCode(struct) ? withCode(struct, element) : withMarkedParts(struct, element);
    }
}

package dev.wirecord.explorer.json;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.schema.FieldSchema;

/** Replaces enumeration values in JSON with their names. */
public final class NumberNames {

    private NumberNames() {}

    /** The JSON of a field with names for the numbers that have one. */
    public static JsonNode toNames(String message, FieldSchema field, JsonNode json) {
        return dev.wirecord.json.internal.NumberNames.toNames(message, field, json);
    }
}

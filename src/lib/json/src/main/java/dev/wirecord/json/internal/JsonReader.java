package dev.wirecord.json.internal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.explain.FieldDefaults;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.type.LongText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Reads JSON as the values of a message at a version, or says what is wrong with it. */
public final class JsonReader {

    private final MessageSchema message;
    private final int version;
    private final MissingFields missing;

    /** Whether reading is in a field that the version lacks. */
    private boolean dropped;

    private boolean hasDropped;

    public JsonReader(MessageSchema message, int version, MissingFields missing) {
        this.message = message;
        this.version = version;
        this.missing = missing;
    }

    /** The values; those of fields that the version lacks are among them. */
    public FieldValues read(JsonNode json) {
        return struct(message.body(), json, JsonPath.ROOT, () -> "");
    }

    /** Whether the version has no place for something that was read. */
    public boolean hasDropped() {
        return hasDropped;
    }

    private FieldValues struct(StructSchema struct, JsonNode json, JsonPath path, Supplier<String> instead) {
        if (dropped) {
            throw mismatch(path, JsonWords.of(json), "nothing: the version has no " + struct.name());
        }
        if (!json.isObject()) {
            throw mismatch(path, JsonWords.of(json), "an object, " + struct.name() + instead.get());
        }
        requireKnown(struct, json, path);
        Map<String, Object> values = new LinkedHashMap<>();
        for (FieldSchema field : struct.fields()) {
            JsonNode member = json.get(JsonNames.of(field));
            JsonPath place = path.member(JsonNames.of(field));
            if (member != null) {
                values.put(
                        field.name(),
                        field.isPresent(version) ? value(field, member, place) : absent(field, member, place));
            } else if (field.isPositional(version) && missing == MissingFields.REFUSED) {
                throw JsonMismatchException.missing(message, version, place, expected(field, json));
            }
        }
        return new FieldValues(values, Collections.emptySortedMap());
    }

    private String expected(FieldSchema field, JsonNode around) {
        boolean isText = field.type() == ScalarType.BYTES && LogicalType.is(field, Kind.TEXT);
        String type = (isText ? "a string" : JsonWords.of(field.type())) + orNull(field);
        return field.type() == ScalarType.RECORDS && around.has(JsonNames.sizeOf(field))
                ? type + "; their size alone cannot be encoded"
                : type;
    }

    private void requireKnown(StructSchema struct, JsonNode json, JsonPath path) {
        KnownMembers known = new KnownMembers(struct);
        known.firstUnknown(json).ifPresent(name -> {
            String reason = path == JsonPath.ROOT ? known.insteadOf(name, json) : known.insteadOf(name);
            throw JsonMismatchException.unknown(
                    message, version, path.member(name), JsonWords.of(json.get(name)), reason);
        });
    }

    private String orNull(FieldSchema field) {
        return isNullable(field) ? ", or null" : "";
    }

    private boolean isNullable(FieldSchema field) {
        return dropped ? !field.nullable().isNone() : field.isNullable(version);
    }

    private Object absent(FieldSchema field, JsonNode json, JsonPath path) {
        dropped = true;
        Object value = value(field, json, path);
        dropped = false;
        boolean isDefault = FieldDefaults.isDefault(field, value);
        hasDropped |= !isDefault;
        if (!field.ignorable() && !isDefault) {
            String versions = "the field is in versions " + field.versions() + " and must not be dropped";
            throw mismatch(path, JsonWords.of(json), "nothing or the default: " + versions);
        }
        return value;
    }

    private Object value(FieldSchema field, JsonNode json, JsonPath path) {
        if (json.isNull() && isNullable(field)) {
            return null;
        }
        JsonNode numbers = NumberNames.toNumbers(message.name(), field, json);
        if (field.type() instanceof ArrayType array) {
            return array(field, array.element(), numbers, path, () -> orNull(field));
        }
        return single(
                field, field.type(), numbers, path, () -> NumberNames.instead(message.name(), field) + orNull(field));
    }

    private List<Object> array(
            FieldSchema field, FieldType element, JsonNode json, JsonPath path, Supplier<String> instead) {
        if (!json.isArray()) {
            throw mismatch(path, JsonWords.of(json), "an array of " + element.kafkaName() + instead.get());
        }
        List<Object> values = new ArrayList<>(json.size());
        for (int i = 0; i < json.size(); i++) {
            values.add(single(field, element, json.get(i), path.element(i), () -> ""));
        }
        return values;
    }

    /** @param instead what else could be there, for the error when it is neither */
    private Object single(FieldSchema field, FieldType type, JsonNode json, JsonPath path, Supplier<String> instead) {
        if (type instanceof StructSchema struct) {
            return struct(struct, json, path, instead);
        }
        if (type == ScalarType.BYTES && LogicalType.is(field, Kind.TEXT)) {
            if (!json.isTextual()) {
                throw mismatch(path, JsonWords.of(json), "a string" + instead.get());
            }
            requireWholeLetters(json.textValue(), path);
            return LongText.toWire(json.textValue());
        }
        Object value = JsonScalars.read((ScalarType) type, json)
                .orElseThrow(() -> mismatch(path, JsonWords.of(json), JsonWords.of(type) + instead.get()));
        if (value instanceof String text && !dropped) {
            requireWholeLetters(text, path);
            requireNotTooLong(text, path);
        }
        return value;
    }

    /** A surrogate without its other half has no bytes in UTF-8. */
    private void requireWholeLetters(String text, JsonPath path) {
        text.codePoints()
                .filter(letter -> letter >= Character.MIN_SURROGATE && letter <= Character.MAX_SURROGATE)
                .findFirst()
                .ifPresent(half -> {
                    throw mismatch(
                            path,
                            String.format("a string with \\u%04x, which is half a surrogate pair", half),
                            "the other half next to it");
                });
    }

    private void requireNotTooLong(String text, JsonPath path) {
        int length = text.getBytes(StandardCharsets.UTF_8).length;
        if (length > ByteWriter.MAX_STRING_BYTES) {
            throw mismatch(path, "a string of " + length + " bytes of UTF-8", JsonWords.of(ScalarType.STRING));
        }
    }

    private JsonMismatchException mismatch(JsonPath path, String found, String expected) {
        return new JsonMismatchException(message, version, path, found, expected);
    }
}

package dev.wirecord.explorer.site;

import dev.wirecord.logical.ValidValues;
import dev.wirecord.schema.DefaultValues;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Looks up the field values of example messages, as text, in {@code examples.txt}. */
final class ExampleValues {

    private static final Map<String, List<String>> VALUES = read();

    private ExampleValues() {}

    private static Map<String, List<String>> read() {
        try (InputStream in = ExampleValues.class.getResourceAsStream("examples.txt")) {
            Map<String, List<String>> values = new HashMap<>();
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                if (!line.isEmpty() && !line.startsWith("#")) {
                    String[] words = line.split(" ", 3);
                    values.put(words[0] + " " + words[1], List.of(words[2].split(" \\| ")));
                }
            }
            return values;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The values of a field, of which elements of arrays have one after the other.
     *
     * @param struct the name of the struct that the field is in
     * @param type the field's type, or that of its elements
     * @return at least one; "-" for null
     */
    static List<String> of(String struct, FieldSchema field, ScalarType type) {
        String kind = kind(type);
        String name = struct + capitalized(field.name());
        List<String> values = null;
        for (int i = 0; i < name.length() && values == null; i++) {
            if (i == struct.length() + 1 && field.entityType() != EntityType.UNKNOWN) {
                // What the field stands for says more than a part of its name.
                values = VALUES.get(kind + field.entityType().kafkaName());
            } else if (Character.isUpperCase(name.charAt(i))) {
                values = VALUES.get(kind + name.substring(i));
            }
        }
        return values == null || !fit(values, type) ? List.of(anyOf(field, type)) : values;
    }

    /** Returns other valid values of a field, for when its usual example cannot be used. */
    static List<String> alternatives(FieldSchema field, ScalarType type) {
        Collection<?> constants = ValidValues.constants(field);
        if (!constants.isEmpty()) {
            return constants.stream().map(Object::toString).toList();
        }
        return switch (type) {
            case BOOL -> List.of("true", "false");
            case INT8, INT16, INT32, INT64, UINT16, UINT32, FLOAT64 -> List.of("1", "2");
            // The codec of a type such as JSON rejects arbitrary text.
            case STRING, BYTES ->
                JavaTypeExamples.of(field).isPresent() ? List.of() : List.of(words(field.name()), "example");
            case UUID, RECORDS -> List.of();
        };
    }

    /** A custom message may give a well-known name a narrower type, such as {@code short size}. */
    private static boolean fit(List<String> values, ScalarType type) {
        try {
            if (type.isFixedSize() && type != ScalarType.UUID) {
                values.forEach(value -> DefaultValues.parse(type, value));
            }
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Whether an array of structs is empty as a rule. */
    static boolean isEmpty(FieldSchema array) {
        return VALUES.containsKey("array " + array.name());
    }

    private static String kind(ScalarType type) {
        return switch (type) {
            case STRING -> "string ";
            case BYTES -> "bytes ";
            case BOOL -> "bool ";
            default -> "number ";
        };
    }

    static String capitalized(String name) {
        return name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
    }

    /** A value for a name that says nothing: the name itself for a text. */
    private static String anyOf(FieldSchema field, ScalarType type) {
        List<String> values = VALUES.get(kind(type) + type.kafkaName());
        return values == null ? words(field.name()) : values.get(0);
    }

    /** Whether a value is that of names that say nothing. */
    static boolean isAny(ScalarType type, String value) {
        return List.of(value).equals(VALUES.get(kind(type) + type.kafkaName()));
    }

    private static String words(String name) {
        StringBuilder words = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (Character.isUpperCase(c) && !words.isEmpty()) {
                words.append('-');
            }
            words.append(Character.toLowerCase(c));
        }
        return words.toString();
    }
}

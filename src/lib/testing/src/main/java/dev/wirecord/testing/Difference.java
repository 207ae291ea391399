package dev.wirecord.testing;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A field with two different values.
 *
 * @param path such as {@code lines[2].price}; empty for the whole message
 */
record Difference(
        String path, @Nullable Object expected, @Nullable Object actual) {

    static String child(String parent, String field) {
        return parent.isEmpty() ? field : parent + "." + field;
    }

    /** Appends a field by its name in the schema, which starts with a capital letter. */
    static String schemaChild(String parent, String field) {
        return child(parent, Character.toLowerCase(field.charAt(0)) + field.substring(1));
    }

    /** Compares with {@code equals}, but ignores the sign of zero, which an omitted tagged field loses. */
    static boolean areEqual(@Nullable Object expected, @Nullable Object actual) {
        return Objects.equals(expected, actual) || (isZero(expected) && isZero(actual));
    }

    private static boolean isZero(@Nullable Object value) {
        return (value instanceof Double || value instanceof Float) && ((Number) value).doubleValue() == 0;
    }
}

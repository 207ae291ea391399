package dev.wirecord.json.internal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.codec.Conversions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes the canonical text of an {@code AsJson} value. The text is stored and may be a record key, so its escapes depend
 * neither on Jackson nor, like those of {@link JsonStrings}, on the JDK's Unicode version.
 */
public final class JsonValueWriter {

    /** The maximum nesting depth of arrays and objects, for reading too. */
    static final int MAX_DEPTH = 256;

    // UTF-8 cannot encode one, and only some Jackson releases parse its escape.
    static final String UNPAIRED_SURROGATE = "a JSON string must not contain an unpaired surrogate";

    private final StringBuilder out = new StringBuilder();

    /** The keys and indexes that lead to the current value. */
    private final List<Object> path = new ArrayList<>();

    /** Converts one level of a value to the JDK's types, and returns anything else unchanged. */
    private final Function<Object, @Nullable Object> converter;

    private final String allowed;
    private final String advice;

    private JsonValueWriter(Function<Object, @Nullable Object> converter, String allowed, String advice) {
        this.converter = converter;
        this.allowed = allowed;
        this.advice = advice;
    }

    /**
     * Writes a value of the JDK's types, and throws {@link IllegalArgumentException} if it is not a JSON value. A node is
     * none, because it would decode as a map or list, which is not equal to it.
     */
    public static String write(@Nullable Object value) {
        return new JsonValueWriter(each -> each, "a Map, List, String, Number, Boolean or null", "").document(value);
    }

    /** Writes as {@link #write} does, but accepts UUIDs, enums and times too. */
    public static String writeImplicit(Object value) {
        return new JsonValueWriter(
                        ImplicitStrings::convert,
                        "a Map, List, String, Number, Boolean, UUID, enum, " + ImplicitStrings.TIME_CLASSES
                                + " or null",
                        ". To store other classes, give the field an adapter whose toWire calls convertValue of your ObjectMapper. If the field is locked, also change its line in the wire lock as the compiler's error shows; see \"Free-form JSON\" in the manual's reference/events.md")
                .document(value);
    }

    /** Writes a tree of Jackson 2, and throws {@link IllegalArgumentException} if it is not a JSON value. */
    public static String writeTree(JsonNode tree) {
        return writeTree(tree, node -> JsonNodes.unwrap((JsonNode) node));
    }

    /** Writes a tree, given a function that converts a node but not its children. */
    public static String writeTree(Object tree, Function<Object, @Nullable Object> unwrap) {
        return new JsonValueWriter(unwrap, "an object, array, text, number, boolean or null node", "").document(tree);
    }

    private String document(@Nullable Object value) {
        value(value);
        return out.toString();
    }

    private void value(@Nullable Object given) {
        Object value = given == null ? null : converter.apply(given);
        if (value == null || value instanceof Boolean) {
            out.append(value);
        } else if (value instanceof String text) {
            string(text);
        } else if (value instanceof Number number) {
            number(number);
        } else if (value instanceof List<?> list) {
            array(list);
        } else if (value instanceof Map<?, ?> map) {
            object(map);
        } else {
            throw new IllegalArgumentException(
                    "a JSON value must be " + allowed + ", but was " + typeOf(value) + location() + advice);
        }
    }

    private void number(Number number) {
        try {
            out.append(JsonNumbers.format(number));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + location(), e);
        }
    }

    private void array(List<?> list) {
        open('[');
        int index = 0;
        for (Object element : list) {
            if (index > 0) {
                out.append(',');
            }
            child(index++, element);
        }
        out.append(']');
    }

    private record Property(String key, @Nullable Object value) {}

    private void object(Map<?, ?> map) {
        open('{');
        String previous = null;
        for (Property property : sorted(map)) {
            if (property.key().equals(previous)) {
                throw invalid("JSON keys must be distinct, but the map has two equal keys");
            }
            if (previous != null) {
                out.append(',');
            }
            string(property.key());
            out.append(':');
            child(property.key(), property.value());
            previous = property.key();
        }
        out.append('}');
    }

    private List<Property> sorted(Map<?, ?> map) {
        List<Property> properties = new ArrayList<>(map.size());
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (!(entry.getKey() instanceof String key)) {
                throw invalid("a JSON key must be a String, but was " + typeOf(entry.getKey()));
            }
            properties.add(new Property(key, entry.getValue()));
        }
        properties.sort((left, right) -> Conversions.compare(left.key(), right.key()));
        return properties;
    }

    private void open(char bracket) {
        if (path.size() == MAX_DEPTH) {
            throw invalid("JSON nesting depth must be at most " + MAX_DEPTH + ", but the value is deeper or cyclic");
        }
        out.append(bracket);
    }

    private void child(Object step, @Nullable Object value) {
        path.add(step);
        value(value);
        path.remove(path.size() - 1);
    }

    private void string(String text) {
        out.append('"');
        for (int i = 0; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            character(codePoint);
            i += Character.charCount(codePoint);
        }
        out.append('"');
    }

    private void character(int codePoint) {
        switch (codePoint) {
            case '"' -> out.append("\\\"");
            case '\\' -> out.append("\\\\");
            case '\b' -> out.append("\\b");
            case '\f' -> out.append("\\f");
            case '\n' -> out.append("\\n");
            case '\r' -> out.append("\\r");
            case '\t' -> out.append("\\t");
            default -> {
                if (isSurrogate(codePoint)) {
                    throw invalid(UNPAIRED_SURROGATE);
                } else if (codePoint < ' ') {
                    out.append("\\u").append(HexFormat.of().toHexDigits((char) codePoint));
                } else {
                    out.appendCodePoint(codePoint);
                }
            }
        }
    }

    static boolean isSurrogate(int codePoint) {
        return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
    }

    private IllegalArgumentException invalid(String reason) {
        return new IllegalArgumentException(reason + location());
    }

    private String location() {
        StringBuilder text = new StringBuilder("$");
        path.forEach(step -> text.append(step instanceof Integer ? "[" + step + "]" : "." + step));
        return path.isEmpty() ? "" : " at " + VisibleText.excerpt(text.toString());
    }

    private static String typeOf(@Nullable Object value) {
        return value == null ? "null" : value.getClass().getTypeName();
    }
}

package dev.wirecord.serde;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON for comparisons, without depending on a JSON library. An object is a {@code Map}, an array is a {@code List},
 * and any other value is its source text.
 */
final class JsonTree {

    static final String NULL = "null";

    // Gson can write NaN and Infinity without quotes.
    private static final Pattern LITERAL = Pattern.compile("true|false|null|NaN|-?Infinity|-?[0-9][0-9.eE+-]*");

    private final String text;
    private int position;

    private JsonTree(String text) {
        this.text = text;
    }

    /** Returns the tree, or empty unless the bytes are one JSON value in UTF-8. */
    static Optional<Object> parse(byte @Nullable [] json) {
        JsonTree parser = new JsonTree(json == null ? NULL : new String(json, StandardCharsets.UTF_8).strip());
        try {
            return Optional.of(parser.value()).filter(tree -> parser.position == parser.text.length());
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return Optional.empty();
        }
    }

    private Object value() {
        if (skip('{')) {
            Map<String, Object> members = new LinkedHashMap<>();
            items('}', () -> {
                String name = string();
                require(':');
                members.put(name.substring(1, name.length() - 1), value());
            });
            return members;
        }
        if (skip('[')) {
            List<Object> elements = new ArrayList<>();
            items(']', () -> elements.add(value()));
            return elements;
        }
        return text.charAt(position) == '"' ? string() : literal();
    }

    private void items(char end, Runnable item) {
        if (!skip(end)) {
            do {
                item.run();
            } while (skip(','));
            require(end);
        }
    }

    private String string() {
        require('"');
        int start = position - 1;
        while (text.charAt(position) != '"') {
            position += text.charAt(position) == '\\' ? 2 : 1;
        }
        return text.substring(start, ++position);
    }

    private String literal() {
        var literal = LITERAL.matcher(text).region(position, text.length());
        if (!literal.lookingAt()) {
            throw new IllegalArgumentException("expected a value");
        }
        position = literal.end();
        return literal.group();
    }

    /** Skips whitespace, and then the character if it is next. */
    private boolean skip(char expected) {
        while (Character.isWhitespace(text.charAt(position))) {
            position++;
        }
        boolean isNext = text.charAt(position) == expected;
        position += isNext ? 1 : 0;
        return isNext;
    }

    private void require(char expected) {
        if (!skip(expected)) {
            throw new IllegalArgumentException("expected " + expected);
        }
    }
}

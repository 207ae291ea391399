package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses the text of an {@code AsJson} value, and throws {@link IllegalArgumentException} if it is invalid. The text need
 * not be canonical, because producers in other languages may write it.
 */
public final class JsonValueReader {

    // Everything that the writer accepts must be readable. Jackson's default limits reject long strings, keys and
    // numbers, and its symbol table rejects keys with colliding hashes.
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(JsonTexts.withoutTextLimits()
                    .maxNumberLength(JsonNumbers.MAX_LENGTH)
                    .maxNestingDepth(JsonValueWriter.MAX_DEPTH)
                    .build())
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private JsonValueReader() {}

    /** Parses any JSON value. */
    public static @Nullable Object read(String text) {
        try (JsonParser parser = FACTORY.createParser(text)) {
            return JsonTexts.parse(parser, JsonValueReader::root).orElse(null);
        } catch (JsonTextException e) {
            throw new IllegalArgumentException(
                    "invalid JSON at " + VisibleText.excerpt(String.valueOf(e.getMessage())), e);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read an in-memory string", e);
        }
    }

    /** Parses any JSON value except {@code null}, which Java could not distinguish from a null field. */
    public static Object readNonNull(String text) {
        Object value = read(text);
        if (value == null) {
            throw new IllegalArgumentException("the top-level JSON value must not be null");
        }
        return value;
    }

    /** Parses a JSON object. */
    @SuppressWarnings("unchecked") // Only object() creates maps.
    public static Map<String, @Nullable Object> readObject(String text) {
        if (read(text) instanceof Map<?, ?> map) {
            return (Map<String, @Nullable Object>) map;
        }
        throw new IllegalArgumentException("the top-level JSON value must be an object");
    }

    /** Parses a JSON array. */
    @SuppressWarnings("unchecked") // Only array() creates lists.
    public static List<@Nullable Object> readArray(String text) {
        if (read(text) instanceof List<?> list) {
            return (List<@Nullable Object>) list;
        }
        throw new IllegalArgumentException("the top-level JSON value must be an array");
    }

    private static Optional<Object> root(JsonParser parser) throws IOException {
        return Optional.ofNullable(value(parser));
    }

    private static @Nullable Object value(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(parser);
            case START_ARRAY -> array(parser);
            case VALUE_STRING -> checkSurrogates(parser.getText());
            case VALUE_NUMBER_INT ->
                parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                        ? JsonNumbers.checkLimits(parser.getBigIntegerValue())
                        : parser.getNumberValue();
            case VALUE_NUMBER_FLOAT -> JsonNumbers.parseFraction(parser.getText());
            case VALUE_NULL -> null;
            default -> parser.getBooleanValue();
        };
    }

    private static String checkSurrogates(String text) {
        for (int i = 0; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            if (JsonValueWriter.isSurrogate(codePoint)) {
                throw new IllegalArgumentException(JsonValueWriter.UNPAIRED_SURROGATE);
            }
            i += Character.charCount(codePoint);
        }
        return text;
    }

    private static Object object(JsonParser parser) throws IOException {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        for (String key; (key = parser.nextFieldName()) != null; ) {
            parser.nextToken();
            members.put(checkSurrogates(key), value(parser));
        }
        return members;
    }

    private static Object array(JsonParser parser) throws IOException {
        List<@Nullable Object> elements = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            elements.add(value(parser));
        }
        return elements;
    }
}

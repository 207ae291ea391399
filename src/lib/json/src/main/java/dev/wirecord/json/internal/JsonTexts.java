package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.core.util.Separators.Spacing;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NumericNode;
import java.io.IOException;
import java.io.UncheckedIOException;

/** JSON as text. */
public final class JsonTexts {

    // Jackson's default limit rejects base64 of more than 15 MB. The text is already in memory, so it protects nothing.
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private static final JsonMapper MAPPER = JsonMapper.builder(FACTORY)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .nodeFactory(new FiniteNumbers())
            .build();

    private static final String BYTE_ORDER_MARK = "\ufeff";

    /** JSON text has no infinite numbers, but a parser makes them of those that are too large. */
    private static final class FiniteNumbers extends JsonNodeFactory {

        private static final long serialVersionUID = 1L;

        @Override
        public NumericNode numberNode(double value) {
            if (Double.isInfinite(value)) {
                throw new ArithmeticException("a number is too large: write \"Infinity\" or \"-Infinity\", in quotes");
            }
            return super.numberNode(value);
        }
    }

    private JsonTexts() {}

    /**
     * Reads one JSON value. A member that is there twice is an error, and so is anything behind the value.
     *
     * @throws JsonTextException when the text is no JSON; it has the line and column
     */
    public static JsonNode parse(String text) {
        String unmarked = text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
        try (JsonParser parser = MAPPER.createParser(unmarked)) {
            return parse(parser);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read an in-memory string", e);
        }
    }

    private static JsonNode parse(JsonParser parser) throws IOException {
        try {
            if (parser.nextToken() == null) {
                throw new JsonTextException("the text is empty, and has no JSON", 1, 1);
            }
            return MAPPER.readerFor(JsonNode.class).readValue(parser);
        } catch (JsonProcessingException e) {
            // An exceeded limit, such as the nesting depth, has no location of its own.
            throw JsonTextException.of(e, e.getLocation() == null ? parser.currentTokenLocation() : e.getLocation());
        } catch (ArithmeticException e) {
            JsonLocation place = parser.currentTokenLocation();
            throw new JsonTextException(e.getMessage(), place.getLineNr(), place.getColumnNr());
        }
    }

    /** Writes JSON on one line, with invisible characters escaped. */
    public static String printCompact(JsonNode json) {
        return VisibleText.ofJson(json.toString());
    }

    /** Writes JSON over several lines, indented by two spaces, without a line feed behind it and with all letters visible. */
    public static String print(JsonNode json) {
        Separators separators = Separators.createDefaultInstance()
                .withObjectFieldValueSpacing(Spacing.AFTER)
                .withArrayEmptySeparator("")
                .withObjectEmptySeparator("");
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter(separators);
        printer.indentObjectsWith(new DefaultIndenter("  ", "\n"));
        try {
            return VisibleText.ofJson(MAPPER.writer(printer).writeValueAsString(json));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Failed to serialize a JSON tree", e);
        }
    }
}

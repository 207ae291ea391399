package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.schema.ScalarType;
import java.io.IOException;
import java.util.UUID;

/** JSON, and what JSON there should be, in words. */
final class JsonWords {

    private static final int LONGEST = 60;

    private JsonWords() {}

    /** Describes the value that starts at the parser's current token. */
    static String of(JsonParser parser) throws IOException {
        JsonToken token = parser.hasCurrentToken() ? parser.currentToken() : JsonToken.NOT_AVAILABLE;
        return switch (token) {
            case START_OBJECT -> "an object";
            case START_ARRAY -> "an array";
            case VALUE_STRING, VALUE_EMBEDDED_OBJECT -> "the string " + quote(String.valueOf(parser.getText()));
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> "the number " + cut(parser.getText());
            case NOT_AVAILABLE -> "nothing";
            default -> token.asString();
        };
    }

    /** Quotes the start of a text as a JSON string. */
    static String quote(String text) {
        return cut(TextNode.valueOf(cut(text)).toString());
    }

    private static String cut(String text) {
        return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "...";
    }

    /** The JSON of a type. */
    static String of(ScalarType type) {
        return switch (type) {
            case BOOL -> "true or false";
            case INT8, INT16, UINT16, INT32, UINT32, INT64 ->
                integer(type, IntegerRange.of(type).orElseThrow());
            case FLOAT64 -> "a float64: a number, \"NaN\", \"Infinity\" or \"-Infinity\"";
            case UUID -> "a uuid: 22 characters of URL-safe base64, or 36 of hex and dashes";
            case STRING -> "a string of at most " + ByteWriter.MAX_STRING_BYTES + " bytes of UTF-8";
            case BYTES -> "bytes in base64";
            case RECORDS -> "record batches in base64";
        };
    }

    private static String integer(ScalarType type, IntegerRange range) {
        return "an " + type.kafkaName() + ": a whole number from " + range.lowest() + " to " + range.highest();
    }
}

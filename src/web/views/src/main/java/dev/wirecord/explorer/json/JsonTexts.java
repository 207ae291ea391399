package dev.wirecord.explorer.json;

import com.fasterxml.jackson.databind.JsonNode;

/** JSON as text. */
public final class JsonTexts {

    private JsonTexts() {}

    /**
     * Reads one JSON value. A member that is there twice is an error, and so is anything behind the value.
     *
     * @throws JsonTextException when the text is no JSON; it has the line and column
     */
    public static JsonNode parse(String text) {
        try {
            return dev.wirecord.json.internal.JsonTexts.parse(text);
        } catch (dev.wirecord.json.internal.JsonTextException e) {
            throw new JsonTextException(e);
        }
    }

    /** Writes JSON over several lines, indented by two spaces, without a line feed behind it and with all letters visible. */
    public static String print(JsonNode json) {
        return dev.wirecord.json.internal.JsonTexts.print(json);
    }
}

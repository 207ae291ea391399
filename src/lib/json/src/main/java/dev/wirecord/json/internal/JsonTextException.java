package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;

/** A text that is not JSON. */
public final class JsonTextException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String reason;
    private final int line;
    private final int column;

    JsonTextException(String reason, int line, int column) {
        super("line " + line + ", column " + column + ": " + reason);
        this.reason = reason;
        this.line = line;
        this.column = column;
    }

    JsonTextException(String reason, JsonLocation place) {
        this(reason, place.getLineNr(), place.getColumnNr());
    }

    static JsonTextException of(JsonProcessingException error, JsonLocation place) {
        // Jackson adds names of its own settings and classes, which help nobody who wrote the text.
        String reason = error.getOriginalMessage()
                .replaceAll("^Non-standard token '(.*?)'.*", "$1 is not a JSON number: write \"$1\", in quotes")
                .replaceAll(", from `[^`]*`|: enable `[^`]*` to allow", "")
                .replaceAll("maybe a \\(non-standard\\) comment\\?.*", "JSON has no comments")
                .replaceAll("(?s)(?: \\(start marker| \\(bound as).*", "");
        return new JsonTextException(reason, place);
    }

    /** Returns what is wrong, without the position. */
    public String reason() {
        return reason;
    }

    /** The line of the text, from 1. */
    public int line() {
        return line;
    }

    /** The column in that line, from 1. */
    public int column() {
        return column;
    }
}

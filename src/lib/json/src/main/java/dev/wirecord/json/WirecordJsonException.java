package dev.wirecord.json;

import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.json.internal.JsonMismatchException;
import dev.wirecord.json.internal.JsonTextException;
import dev.wirecord.json.internal.VisibleText;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Thrown when a message cannot be converted to or from JSON. */
public final class WirecordJsonException extends KafkaCodecException {

    private static final long serialVersionUID = 1L;

    private final String fieldPath;
    private final int line;
    private final int column;

    WirecordJsonException(String message, String fieldPath, @Nullable Throwable cause) {
        this(message, fieldPath, 0, 0);
        initCause(cause);
    }

    WirecordJsonException(String context, JsonTextException error) {
        this(context + ", " + error.getMessage(), "", error.line(), error.column());
    }

    WirecordJsonException(JsonMismatchException error) {
        this(String.valueOf(error.getMessage()), error.path(), 0, 0);
    }

    private WirecordJsonException(String message, String fieldPath, int line, int column) {
        // The message quotes the input, which must not add lines to a log.
        super(VisibleText.of(message));
        this.fieldPath = fieldPath;
        this.line = line;
        this.column = column;
    }

    /** Returns the path of the invalid field, such as {@code topics[3].name}; empty if no field is known. */
    public Optional<String> fieldPath() {
        return fieldPath.isEmpty() ? Optional.empty() : Optional.of(fieldPath);
    }

    /** Returns the 1-based line of a syntax error; empty for other errors. */
    public OptionalInt line() {
        return line > 0 ? OptionalInt.of(line) : OptionalInt.empty();
    }

    /** Returns the 1-based column of a syntax error; empty for other errors. */
    public OptionalInt column() {
        return line > 0 ? OptionalInt.of(column) : OptionalInt.empty();
    }
}

package dev.wirecord.explorer.json;

/** A text that is not JSON. */
public final class JsonTextException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int line;
    private final int column;

    JsonTextException(dev.wirecord.json.internal.JsonTextException error) {
        super(error.getMessage());
        this.line = error.line();
        this.column = error.column();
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

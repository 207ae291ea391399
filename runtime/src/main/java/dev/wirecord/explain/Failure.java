package dev.wirecord.explain;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.MalformedMessageException.Kind;

/**
 * Why bytes could not be explained to their end.
 *
 * @param path the field at fault, as {@link FieldPaths} writes it; empty when it is none in particular
 * @param offset the byte at which reading stopped, counted from the first one explained
 * @param kind whether the bytes are too short, too long or wrong in another way
 * @param reason what was expected and what was found
 * @param remaining how many bytes were left from there
 * @param isOverLimit whether a batch, which may well be valid, exceeds the explainer's decompression limit
 */
public record Failure(String path, int offset, Kind kind, String reason, int remaining, boolean isOverLimit) {

    /** Creates a failure that the bytes cause, and not the decompression limit. */
    public Failure(String path, int offset, Kind kind, String reason, int remaining) {
        this(path, offset, kind, reason, remaining, false);
    }

    static Failure of(String path, MalformedMessageException error) {
        return new Failure(path, error.offset(), error.kind(), error.reason(), error.remaining());
    }

    Failure overLimit() {
        return new Failure(path, offset, kind, reason, remaining, true);
    }

    /** The failure in words: path, byte in hex as {@link ByteGrid} counts, reason and what was left. */
    @Override
    public String toString() {
        return (path.isEmpty() ? "" : path + ", ") + "byte 0x" + HexDigits.place(offset) + ": " + reason + " ("
                + ValueText.count(remaining, "byte") + " left)";
    }
}

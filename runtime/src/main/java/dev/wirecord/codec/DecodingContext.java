package dev.wirecord.codec;

import java.util.stream.Stream;

/** Names the message and version in a suppressed exception, when a record's constructor throws during decoding. */
final class DecodingContext extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private DecodingContext(String text) {
        super(text, null, false, false);
    }

    /** Adds the context to {@code error}, and returns it. */
    static RuntimeException addTo(RuntimeException error, String messageName, int version) {
        String text = "while decoding " + messageName + " v" + version;
        // A constructor may throw one cached exception again and again.
        if (Stream.of(error.getSuppressed()).noneMatch(each -> text.equals(each.getMessage()))) {
            error.addSuppressed(new DecodingContext(text));
        }
        return error;
    }
}

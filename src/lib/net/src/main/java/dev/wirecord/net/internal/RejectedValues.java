package dev.wirecord.net.internal;

import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.error.MalformedMessageException;

/** Tells a well-formed request whose values the program's own types reject from one whose bytes are malformed. */
public final class RejectedValues {

    private RejectedValues() {}

    /** Returns whether a constructor, an adapter or an enum has caused the failure of a decoding. */
    public static boolean caused(Throwable failure) {
        // A codec rethrows the exception of a record's constructor, and makes that of a conversion the cause of its
        // own.
        return failure instanceof KafkaCodecException
                ? failure instanceof MalformedMessageException && failure.getCause() != null
                : failure instanceof RuntimeException;
    }
}

package dev.wirecord.net.filter;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a {@link RecordMapper} to reject a record. Its message is sent to the client, so it must contain nothing that the
 * client may not see. It has no stack trace, because invalid records are expected.
 */
public final class RecordRejectedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** Creates a rejection. The client gets the first 500 characters of the message, or a general one for null. */
    @SuppressWarnings("exports") // users do not need jspecify to call it
    public RecordRejectedException(@Nullable String message) {
        super(Objects.requireNonNullElse(message, "the record filter rejected the record"), null, false, false);
    }
}

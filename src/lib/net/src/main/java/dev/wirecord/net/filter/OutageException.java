package dev.wirecord.net.filter;

import org.jspecify.annotations.Nullable;

/**
 * Thrown by a filter or a {@link RecordMapper} if a service that it needs, such as a key store, is unavailable. The request or
 * record may be valid, so a producer gets REQUEST_TIMED_OUT and retries. It also counts as the cause of another
 * exception. Its message and cause go only to the log.
 *
 * @see FilterContext#lookup
 */
@SuppressWarnings("exports") // users do not need jspecify to call it
public final class OutageException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** Creates the exception for an outage without a cause, such as HTTP status 503. */
    public OutageException(String message) {
        super(message);
    }

    /** Creates the exception for a failed call to the service. */
    public OutageException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    static boolean caused(Throwable failure) {
        return Causes.of(failure).anyMatch(OutageException.class::isInstance);
    }
}

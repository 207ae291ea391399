package dev.wirecord.net.filter;

import org.jspecify.annotations.Nullable;

/**
 * Thrown by a filter or a {@link RecordMapper} if a service that it needs, such as a key store, is unavailable. The request or
 * record may be valid, so a producer gets REQUEST_TIMED_OUT and retries. It also counts as the cause of another
 * exception. Its message and cause go only to the log.
 *
 * <p>These network failures of a record mapper count as an outage too, also as a cause: {@code SocketException} (such
 * as {@code ConnectException}), {@code UnknownHostException}, {@code UnresolvedAddressException}, {@code
 * ClosedChannelException}, {@code SSLException}, {@code SocketTimeoutException}, {@code HttpTimeoutException}, {@code
 * InterruptedByTimeoutException}, {@code java.util.concurrent.TimeoutException} and {@code
 * RequestNotHandledException}. The {@code UnknownHostException} of {@code InetAddress} for a malformed IP address does
 * not count. Other text is resolved as a host name, so do not pass it a record's text unchecked.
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

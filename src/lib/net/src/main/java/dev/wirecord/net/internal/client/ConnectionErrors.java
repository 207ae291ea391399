package dev.wirecord.net.internal.client;

import dev.wirecord.net.internal.transport.Endpoint;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/** Explains why a connection was lost. Thread-safe. */
final class ConnectionErrors {

    private final Endpoint broker;
    private final boolean usesTls;
    private volatile boolean hasResponse;
    private volatile boolean mayLackAuthentication;

    ConnectionErrors(Endpoint broker, boolean usesTls) {
        this.broker = broker;
        this.usesTls = usesTls;
    }

    void responseReceived() {
        if (!hasResponse) { // avoids a volatile write per response
            hasResponse = true;
        }
        if (mayLackAuthentication) {
            mayLackAuthentication = false;
        }
    }

    /** Notes that the listener may require SASL, which the next response disproves. */
    void suspectMissingAuthentication() {
        mayLackAuthentication = true;
    }

    /** Returns whether the broker may still reject the client certificate: in TLS 1.3 the client's handshake ends first. */
    boolean isTlsUnconfirmed() {
        return usesTls && !hasResponse;
    }

    /** Returns the failure for a connection that the broker closed between responses. */
    IOException endOfStream(boolean hasPendingRequest) {
        if (hasResponse) {
            // A shutdown, a rejected request and an idle timeout all look the same.
            return lost(new EOFException("the broker closed it"
                    + (mayLackAuthentication && hasPendingRequest
                            ? " at the first request (does the listener require SASL?)"
                            : "")));
        }
        if (usesTls) {
            return lost(closedAfterTlsHandshake());
        }
        // TLS is only a guess here, so the failure itself is no SSLException.
        SSLException guess =
                new SSLException("it was closed before the first response (does the listener require TLS?)");
        return new IOException(message(guess), guess);
    }

    /** Returns the failure that pending calls get. It is an {@link SSLException} if TLS failed. */
    IOException lost(Throwable cause) {
        if (cause instanceof SocketException && isTlsUnconfirmed()) {
            // A TCP reset can discard the alert.
            return lost(closedAfterTlsHandshake().initCause(cause));
        }
        return cause instanceof SSLException
                ? new SSLException(message(cause), cause)
                : new IOException(message(cause), cause);
    }

    private static SSLException closedAfterTlsHandshake() {
        return new SSLHandshakeException(
                "the broker closed it after the TLS handshake (is the client certificate missing or untrusted?)");
    }

    private String message(Throwable cause) {
        return "The connection to " + broker + " was lost: " + cause.getMessage();
    }
}

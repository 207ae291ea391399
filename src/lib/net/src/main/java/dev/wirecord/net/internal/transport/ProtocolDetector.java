package dev.wirecord.net.internal.transport;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.Set;
import javax.net.ssl.SSLException;

/** Detects from its first bytes a peer that uses HTTP, or TLS on a plaintext connection. */
public final class ProtocolDetector {

    /** {@code HTTP}, which is 1,213,486,160 as a frame size. */
    private static final int HTTP = 0x48545450;

    /** The TLS alert record type and major version: at least 352,518,912 as a frame size. */
    private static final int TLS_ALERT = 0x1503;

    /** The TLS handshake record type and major version: at least 369,295,360 as a frame size. */
    private static final int TLS_HANDSHAKE = 0x1603;

    /** {@code GET}, {@code HEAD}, {@code POST} and the HTTP/2 preface, as sent by browsers and health checks. */
    private static final Set<Integer> HTTP_REQUESTS = Set.of(0x47455420, 0x48454144, 0x504f5354, 0x50524920);

    private ProtocolDetector() {}

    /** Rejects the size prefix of a first response if it is the start of HTTP or TLS. */
    static void checkFirstResponse(int size) throws IOException {
        if (size == HTTP) {
            throw new ProtocolException("the port uses HTTP, not the Kafka protocol");
        }
        if (size >>> Short.SIZE == TLS_ALERT) {
            throw new SSLException("the listener uses TLS, but this connection is plaintext");
        }
    }

    /** Rejects the size prefix of a first request if it is the start of HTTP or TLS. */
    static void checkFirstRequest(int size) throws IOException {
        if (HTTP_REQUESTS.contains(size)) {
            throw new ProtocolException("the client uses HTTP, not the Kafka protocol");
        }
        if (size >>> Short.SIZE == TLS_HANDSHAKE) {
            throw new SSLException("the client uses TLS, but this listener is plaintext");
        }
    }

    /** Returns whether a connection failed because of a protocol mismatch, rather than a disconnect. */
    public static boolean isReason(Throwable e) {
        return e instanceof ProtocolException || (e instanceof SSLException && !(e.getCause() instanceof IOException));
    }
}

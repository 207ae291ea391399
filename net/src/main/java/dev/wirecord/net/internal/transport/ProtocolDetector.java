package dev.wirecord.net.internal.transport;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.Set;
import javax.net.ssl.SSLException;

/** Recognizes who does not speak Kafka's protocol, or speaks TLS where nobody expects it, by the first bytes that it says. */
public final class ProtocolDetector {

    /** {@code HTTP}, which is 1,213,486,160 as the size of a frame. */
    private static final int HTTP = 0x48545450;

    /** An alert, and the first byte of a version of TLS: at least 352,518,912 as the size of a frame. */
    private static final int TLS_ALERT = 0x1503;

    /** A handshake, and the first byte of a version of TLS: at least 369,295,360 as the size of a frame. */
    private static final int TLS_HANDSHAKE = 0x1603;

    /** {@code GET}, {@code HEAD}, {@code POST} and what HTTP/2 begins with, as browsers and health checks say. */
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

    /** Whether a connection ended because its sides do not understand each other, and not because one of them was gone. */
    public static boolean isReason(Throwable e) {
        return e instanceof ProtocolException || (e instanceof SSLException && !(e.getCause() instanceof IOException));
    }
}

package dev.wirecord.net.internal.transport;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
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

    /**
     * Refuses what cannot be the size of a first answer.
     *
     * @param bytes the first bytes of the connection
     * @param length how many there are
     */
    public static void refuse(byte[] bytes, int length) throws IOException {
        if (length < Integer.BYTES) {
            throw new SSLException("it was closed before the first answer (does the port want TLS?)");
        }
        refuse(ByteBuffer.wrap(bytes).getInt());
    }

    /** Refuses what cannot be the size of a first answer. */
    public static void refuse(int size) throws IOException {
        if (size == HTTP) {
            throw new ProtocolException("the port speaks HTTP, not Kafka's protocol");
        }
        if (size >>> Short.SIZE == TLS_ALERT) {
            throw new SSLException("the port speaks TLS, and this connection does not");
        }
    }

    /**
     * Refuses what cannot be the size of a client's first request.
     *
     * @param bytes the first bytes of the connection
     * @param length how many there are
     */
    static void refuseClient(byte[] bytes, int length) throws IOException {
        if (length < Integer.BYTES) {
            return;
        }
        int size = ByteBuffer.wrap(bytes).getInt();
        if (HTTP_REQUESTS.contains(size)) {
            throw new ProtocolException("it speaks HTTP, not Kafka's protocol");
        }
        if (size >>> Short.SIZE == TLS_HANDSHAKE) {
            throw new SSLException("it speaks TLS, and this port does not");
        }
    }

    /** Whether a connection ended because its sides do not understand each other, and not because one of them was gone. */
    public static boolean isReason(Exception e) {
        return e instanceof ProtocolException || (e instanceof SSLException && !(e.getCause() instanceof IOException));
    }
}

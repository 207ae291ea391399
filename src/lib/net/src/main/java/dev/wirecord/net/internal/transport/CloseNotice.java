package dev.wirecord.net.internal.transport;

import java.io.EOFException;
import java.nio.ByteBuffer;

/**
 * The last bytes of a service's graceful close. They promise that no request without a response was handled, which the end of
 * the stream cannot: a crash looks the same. An error response cannot either, for a request that crosses the close.
 *
 * <p>They are shorter than a size prefix, so any other Kafka client sees only a closed connection. No truncated response starts
 * with them, because its size would be negative.
 */
public final class CloseNotice {

    private static final byte[] BYTES = {(byte) 0xff, 'W', 'C'};

    /** Reports that a stream of responses has ended with the notice. */
    public static final class ReceivedException extends EOFException {
        private static final long serialVersionUID = 1;

        ReceivedException() {
            super("the server is shutting down");
        }
    }

    private CloseNotice() {}

    public static ByteBuffer bytes() {
        return ByteBuffer.wrap(BYTES.clone());
    }

    static boolean matches(ByteBuffer rest) {
        return rest.equals(ByteBuffer.wrap(BYTES));
    }
}

package dev.wirecord.frame;

import dev.wirecord.codec.CodecRegistry;
import java.nio.ByteBuffer;

/**
 * The frames of WirecordCancel, the reserved API with which a client cancels a call of a custom API. A connection's first such
 * request also tells the server that the client accepts the responses of custom APIs in any order.
 *
 * <p>It is an API and not a tagged field, because a gateway removes the APIs that it does not know from ApiVersions, whereas it
 * forwards tagged fields. Every frame here has its size prefix, and starts at its buffer's position, which does not change.
 */
public final class CancelApi {

    /** The API key, which is "WC" in ASCII. */
    public static final int KEY = 0x5743;

    /** The message name of the request. */
    public static final String REQUEST_NAME = "WirecordCancelRequest";

    /** The size of every request, without its size prefix. */
    public static final int REQUEST_BYTES = 18;

    /** The correlation id that cancels no call. */
    public static final int NO_CALL = -1;

    private static final int RESPONSE_BYTES = 8;
    private static final int KEY_AT = 4;
    private static final int VERSION_AT = 6;
    private static final int CORRELATION_ID_AT = 8;
    private static final int CLIENT_ID_AT = 12;
    private static final int OWN_ID_AT = 14;
    private static final int CANCELLED_ID_AT = 18;
    private static final int LIMIT_AT = 8;

    private CancelApi() {}

    /**
     * Returns the registry with which a tool decodes the frames of an API key. That is the given one, except for this API, which
     * no program's registry has.
     */
    public static CodecRegistry registryFor(int apiKey, CodecRegistry registry) {
        return apiKey == KEY && registry.api(KEY).isEmpty() ? CancelCodecs.REGISTRY : registry;
    }

    /** Creates a request that cancels the call with the correlation id {@code cancelledId}. */
    public static ByteBuffer request(int correlationId, int cancelledId) {
        return ByteBuffer.allocate(Integer.BYTES + REQUEST_BYTES)
                .putInt(REQUEST_BYTES)
                .putShort((short) KEY)
                .putShort((short) 0)
                .putInt(correlationId)
                .putShort((short) -1)
                .putInt(correlationId)
                .putInt(cancelledId)
                .flip();
    }

    /** Returns whether a frame is a valid request of this API. */
    public static boolean isRequest(ByteBuffer frame) {
        if (frame.remaining() != Integer.BYTES + REQUEST_BYTES) {
            return false;
        }
        ByteBuffer bytes = frame.slice();
        return bytes.getShort(KEY_AT) == KEY && bytes.getShort(VERSION_AT) == 0 && bytes.getShort(CLIENT_ID_AT) == -1;
    }

    /** Returns whether a forwarder has changed a request's correlation id. The cancelled id could then be another client's. */
    public static boolean isRenumbered(ByteBuffer request) {
        ByteBuffer bytes = request.slice();
        return bytes.getInt(CORRELATION_ID_AT) != bytes.getInt(OWN_ID_AT);
    }

    /** Returns the correlation id of the call that a request cancels, or {@link #NO_CALL}. */
    public static int cancelledId(ByteBuffer request) {
        return request.slice().getInt(CANCELLED_ID_AT);
    }

    /**
     * Creates a response.
     *
     * @param maxInFlightRequests how many other requests the server reads before it waits for one to end; 0 if it declines
     */
    public static ByteBuffer response(int correlationId, int maxInFlightRequests) {
        return ByteBuffer.allocate(Integer.BYTES + RESPONSE_BYTES)
                .putInt(RESPONSE_BYTES)
                .putInt(correlationId)
                .putInt(maxInFlightRequests)
                .flip();
    }

    /** Returns the server's limit from a response, or 0 if the server has declined or the response is malformed. */
    public static int maxInFlightRequests(ByteBuffer response) {
        return response.remaining() == Integer.BYTES + RESPONSE_BYTES
                ? Math.max(0, response.slice().getInt(LIMIT_AT))
                : 0;
    }
}

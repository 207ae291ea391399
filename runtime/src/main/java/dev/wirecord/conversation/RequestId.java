package dev.wirecord.conversation;

import dev.wirecord.error.MalformedMessageException;
import java.nio.ByteBuffer;

/**
 * The first three fields of a request header, which are the same in all header versions. They identify a frame without
 * decoding it, even if its API is unknown.
 *
 * @param apiKey the API key
 * @param apiVersion the API version
 * @param correlationId the correlation id, which the response repeats
 */
public record RequestId(int apiKey, int apiVersion, int correlationId) {

    private static final int SIZE_PREFIX = Integer.BYTES;
    private static final int LENGTH = SIZE_PREFIX + 2 * Short.BYTES + Integer.BYTES;

    /**
     * Reads the id of a request frame without changing the buffer's position.
     *
     * @param frame the frame with its size prefix
     * @throws MalformedMessageException if the frame is too short for a request
     */
    public static RequestId peek(ByteBuffer frame) {
        requireBytes(frame, LENGTH, "a request");
        int at = frame.position() + SIZE_PREFIX;
        // A duplicate is in Kafka's byte order, whatever the buffer's is.
        ByteBuffer bytes = frame.duplicate();
        return new RequestId(bytes.getShort(at), bytes.getShort(at + 2), bytes.getInt(at + 4));
    }

    /**
     * Reads the correlation id of a response frame without changing the buffer's position.
     *
     * @param frame the frame with its size prefix
     * @throws MalformedMessageException if the frame is too short for a response
     */
    public static int peekResponse(ByteBuffer frame) {
        requireBytes(frame, SIZE_PREFIX + Integer.BYTES, "a response");
        return frame.duplicate().getInt(frame.position() + SIZE_PREFIX);
    }

    private static void requireBytes(ByteBuffer frame, int length, String what) {
        if (frame.remaining() < length) {
            throw new MalformedMessageException(
                    "a frame of " + frame.remaining() + " bytes, too short for " + what, 0, frame.remaining());
        }
    }
}

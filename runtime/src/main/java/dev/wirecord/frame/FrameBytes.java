package dev.wirecord.frame;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import org.jspecify.annotations.Nullable;

/** What is around a body in a frame: its size prefix and header. {@link Frames} reads and writes whole messages. */
@SuppressWarnings("exports") // callers do not need JSpecify
public final class FrameBytes {

    private FrameBytes() {}

    /**
     * Puts size prefix and header before a body.
     *
     * @param message the request or response
     * @param version the version of the body, which decides that of the header
     * @param correlationId the number that belongs to the request and its response
     * @param clientId who asks, or null; responses do not say
     * @param body the encoded body, which is not looked at
     */
    public static byte[] of(
            MessageSchema message, int version, int correlationId, @Nullable String clientId, byte[] body) {
        byte[] header = message.type() == MessageType.REQUEST
                ? requestHeader(message, version, correlationId, clientId)
                : responseHeader(message, version, correlationId);
        ByteWriter out = new ByteWriter();
        out.writeInt32(header.length + body.length);
        out.writeRaw(header);
        out.writeRaw(body);
        return out.toByteArray();
    }

    /**
     * Checks what a size prefix says.
     *
     * @param offset the offset after the prefix, for the error
     * @param remaining how many bytes are there after the prefix, for the error
     * @throws MalformedMessageException when the size is negative or above the limit
     */
    public static void requireSize(int size, ReadLimits limits, long offset, int remaining) {
        if (size < 0 || size > limits.maxFrameBytes()) {
            String reason = size < 0
                    ? "frame size must not be negative, but was " + size
                    : "frame size " + size + " exceeds the limit of " + limits.maxFrameBytes();
            throw new MalformedMessageException(reason, (int) Math.min(offset, Integer.MAX_VALUE), remaining);
        }
    }

    private static byte[] requestHeader(
            MessageSchema message, int version, int correlationId, @Nullable String clientId) {
        int headerVersion = HeaderVersions.request(message.apiKey(), version, message.flexible());
        RequestHeader header = new RequestHeader(message.apiKey(), version, correlationId, clientId);
        return RequestHeader.CODEC.at(headerVersion).encode(header);
    }

    private static byte[] responseHeader(MessageSchema message, int version, int correlationId) {
        int headerVersion = HeaderVersions.response(message.apiKey(), version, message.flexible());
        return ResponseHeader.CODEC.at(headerVersion).encode(new ResponseHeader(correlationId));
    }
}

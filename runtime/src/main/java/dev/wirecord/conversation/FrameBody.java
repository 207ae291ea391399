package dev.wirecord.conversation;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.frame.HeaderVersions;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.io.ByteReader;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.nio.ByteBuffer;

/**
 * The decoded body of a frame.
 *
 * @param message the schema of the body
 * @param start the offset of the body in the frame
 * @param values the field values of the body
 */
record FrameBody(MessageSchema message, int start, FieldValues values) {

    private static final int SIZE_PREFIX = Integer.BYTES;

    /**
     * Decodes a request or a response.
     *
     * @param frame the frame with its size prefix, at position 0
     * @throws dev.wirecord.error.KafkaCodecException if the registry lacks the API or version, or the frame is
     *     malformed
     */
    static FrameBody read(CodecRegistry registry, MessageType type, RequestId id, ByteBuffer frame) {
        MessageSchema message =
                (type == MessageType.REQUEST ? registry.request(id.apiKey()) : registry.response(id.apiKey())).schema();
        int start = start(message, id.apiVersion(), frame);
        FieldValues values = ValueReader.read(
                message, id.apiVersion(), frame.duplicate().position(start).slice());
        return new FrameBody(message, start, values);
    }

    /** Returns the frame with its body replaced. */
    ByteBuffer with(FieldValues other, int version, ByteBuffer frame) {
        byte[] body = ValueWriter.write(message, version, other);
        return ByteBuffer.allocate(start + body.length)
                .putInt(start - SIZE_PREFIX + body.length)
                .put(frame.slice(SIZE_PREFIX, start - SIZE_PREFIX))
                .put(body)
                .flip();
    }

    private static int start(MessageSchema message, int version, ByteBuffer frame) {
        ByteReader in = ByteReader.of(frame).skip(SIZE_PREFIX);
        if (message.type() == MessageType.REQUEST) {
            RequestHeader.CODEC.read(in, HeaderVersions.request(message.apiKey(), version, message.flexible()));
        } else {
            ResponseHeader.CODEC.read(in, HeaderVersions.response(message.apiKey(), version, message.flexible()));
        }
        return in.offset();
    }
}

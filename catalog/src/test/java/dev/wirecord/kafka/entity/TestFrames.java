package dev.wirecord.kafka.entity;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.entity.Entities;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.kafka.KafkaCodecs;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;

/** Frames whose bodies kafka-clients writes. */
final class TestFrames {

    static final CodecRegistry REGISTRY = CodecRegistry.of(new KafkaCodecs());
    static final Entities ENTITIES = new Entities(REGISTRY);

    private TestFrames() {}

    static ByteBuffer request(ApiMessage body, int version) {
        return ByteBuffer.wrap(
                FrameBytes.of(REGISTRY.request(body.apiKey()).schema(), version, 7, "c", encode(body, version)));
    }

    static ByteBuffer response(ApiMessage body, int version) {
        return ByteBuffer.wrap(
                FrameBytes.of(REGISTRY.response(body.apiKey()).schema(), version, 7, null, encode(body, version)));
    }

    /** Returns a request without a body, which is all that most responses need. */
    static ByteBuffer header(int apiKey, int version) {
        return ByteBuffer.wrap(FrameBytes.of(REGISTRY.request(apiKey).schema(), version, 7, "c", new byte[0]));
    }

    static byte[] encode(ApiMessage body, int version) {
        return bytes(MessageUtil.toByteBufferAccessor(body, (short) version).buffer());
    }

    static byte[] bytes(ByteBuffer... parts) {
        return join(parts).array();
    }

    static ByteBuffer join(ByteBuffer... parts) {
        ByteBuffer all = ByteBuffer.allocate(
                Arrays.stream(parts).mapToInt(ByteBuffer::remaining).sum());
        Arrays.stream(parts).forEach(part -> all.put(part.duplicate()));
        return all.flip();
    }
}

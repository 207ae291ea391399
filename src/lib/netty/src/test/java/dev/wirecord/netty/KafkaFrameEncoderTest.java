package dev.wirecord.netty;

import static dev.wirecord.netty.KafkaFrames.consume;
import static dev.wirecord.netty.KafkaFrames.direct;
import static dev.wirecord.netty.KafkaFrames.heartbeat;
import static dev.wirecord.netty.KafkaFrames.heartbeatResponse;
import static dev.wirecord.netty.KafkaFrames.produce;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.EncoderException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(LeakCheck.class)
class KafkaFrameEncoderTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();

    private final EmbeddedChannel channel = new EmbeddedChannel(new KafkaFrameEncoder(REGISTRY));

    @AfterEach
    void close() {
        assertFalse(channel.finish());
    }

    private static RequestFrame<?> heartbeatFrame(int version) {
        return new RequestFrame<>(
                new RequestHeader(12, version, 7, "test"),
                new HeartbeatRequestBuilder().groupId("a").build());
    }

    @Test
    void encodesRequestsAndResponsesAndPassesBuffers() {
        channel.writeOutbound(
                heartbeatFrame(4),
                new ResponseFrame<>(
                        new ResponseHeader(7),
                        4,
                        new HeartbeatResponseBuilder().throttleTimeMs(5).build()),
                direct(heartbeat(8, "b")));

        assertArrayEquals(heartbeat(7, "a"), consume(channel.readOutbound()));
        assertArrayEquals(heartbeatResponse(7, 5), consume(channel.readOutbound()));
        assertArrayEquals(heartbeat(8, "b"), consume(channel.readOutbound()));
    }

    @Test
    void doesNotCopyRecordsInADirectBuffer() {
        byte[] frame = produce(1, 1, "t", 100_000);
        ByteBuf source = direct(frame);
        CountingAllocator allocator = new CountingAllocator();
        channel.config().setAllocator(allocator);

        channel.writeOutbound(new Frames(REGISTRY).withViews().decodeRequest(source.nioBuffer()));

        ByteBuf encoded = channel.readOutbound();
        assertTrue(encoded.isDirect(), "a socket channel would copy it");
        assertTrue(allocator.allocatedBytes() < 100, allocator.allocatedBytes() + " bytes");
        assertArrayEquals(frame, consume(encoded));
        source.release();
    }

    @Test
    void failsTheWriteOfAnUnsupportedVersion() {
        EncoderException error = assertThrows(EncoderException.class, () -> channel.writeOutbound(heartbeatFrame(99)));

        assertInstanceOf(KafkaCodecException.class, error.getCause());
    }

    @Test
    void viewsKeepTheirOwnerAliveInAFlattenedComposite() {
        byte[] frame = heartbeat(1, "a");
        ByteBuf owner = direct(frame);
        ByteBuffer[] views = {owner.nioBuffer(0, 5), owner.nioBuffer(5, frame.length - 5)};

        CompositeByteBuf flattened = channel.alloc()
                .compositeBuffer()
                .addFlattenedComponents(true, FrameBuffers.wrap(channel.alloc(), views, owner::release));

        assertEquals(1, owner.refCnt());
        assertArrayEquals(frame, consume(flattened));
        assertEquals(0, owner.refCnt());
    }
}

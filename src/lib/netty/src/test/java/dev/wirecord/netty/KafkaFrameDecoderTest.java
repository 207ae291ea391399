package dev.wirecord.netty;

import static dev.wirecord.netty.KafkaFrames.consume;
import static dev.wirecord.netty.KafkaFrames.direct;
import static dev.wirecord.netty.KafkaFrames.heartbeat;
import static dev.wirecord.netty.KafkaFrames.produce;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.io.ReadLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PoolArenaMetric;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.TooLongFrameException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(LeakCheck.class)
class KafkaFrameDecoderTest {

    private final CountingAllocator allocator = new CountingAllocator();

    private EmbeddedChannel channel(ReadLimits limits) {
        EmbeddedChannel channel = new EmbeddedChannel(new KafkaFrameDecoder(limits));
        channel.config().setAllocator(allocator);
        return channel;
    }

    private static void feed(EmbeddedChannel channel, byte[] stream, int readSize) {
        for (int at = 0; at < stream.length; at += readSize) {
            channel.writeInbound(direct(Arrays.copyOfRange(stream, at, Math.min(at + readSize, stream.length))));
        }
    }

    @Test
    void findsTheSameFramesForEveryReadSize() {
        byte[][] frames = {heartbeat(1, "a"), new byte[Integer.BYTES], produce(2, 1, "t", 30), heartbeat(3, "b")};
        byte[] stream = consume(direct(frames));
        for (int readSize = 1; readSize <= stream.length; readSize++) {
            EmbeddedChannel channel = channel(ReadLimits.DEFAULT);
            feed(channel, stream, readSize);
            for (byte[] frame : frames) {
                assertArrayEquals(frame, consume(channel.readInbound()), "read size " + readSize);
            }
            assertFalse(channel.finish());
        }
    }

    @Test
    void doesNotCopyFramesThatArriveInOneRead() {
        EmbeddedChannel channel = channel(ReadLimits.DEFAULT);
        channel.writeInbound(direct(produce(1, 1, "t", 5000), heartbeat(2, "a")));

        assertEquals(2, channel.inboundMessages().size());
        assertEquals(0, allocator.allocatedBytes());
        channel.finishAndReleaseAll();
    }

    @Test
    void assemblesALargeFrameWithLittleRecopying() {
        byte[] frame = produce(1, 1, "t", 20 << 20);
        EmbeddedChannel channel = channel(ReadLimits.DEFAULT);
        feed(channel, frame, 64 << 10);

        ByteBuf decoded = channel.readInbound();
        assertEquals(1, decoded.nioBufferCount());
        assertArrayEquals(frame, consume(decoded));
        assertTrue(allocator.allocatedBytes() <= frame.length * 4L / 3, allocator.allocatedBytes() + " bytes");
        assertFalse(channel.finish());
    }

    @Test
    void assemblesLargeFramesInPooledBuffers() {
        byte[] frame = produce(1, 1, "t", 256 << 10);
        EmbeddedChannel channel = new EmbeddedChannel(new KafkaFrameDecoder());
        long before = pooledAllocations();

        for (int i = 0; i < 10; i++) {
            feed(channel, frame, 64 << 10);
            assertArrayEquals(frame, consume(channel.readInbound()));
        }

        long pooled = pooledAllocations() - before;
        assertTrue(pooled >= 10, pooled + " pooled buffers");
        assertFalse(channel.finish());
    }

    /** Counts the large buffers that came from the pool's chunks. */
    private static long pooledAllocations() {
        return PooledByteBufAllocator.DEFAULT.metric().directArenas().stream()
                .mapToLong(PoolArenaMetric::numNormalAllocations)
                .sum();
    }

    @Test
    void keepsAnAllocatorThatTheProgramHasChosen() {
        EmbeddedChannel configured = new EmbeddedChannel();
        configured.config().setAllocator(allocator);
        configured.pipeline().addLast(new KafkaFrameDecoder());
        assertSame(allocator, configured.alloc());

        // Netty reads the property only once, so it must have done that before the test sets it.
        ByteBufAllocator byProperty = ByteBufAllocator.DEFAULT;
        System.setProperty("io.netty.allocator.type", "adaptive");
        try {
            assertSame(byProperty, new EmbeddedChannel(new KafkaFrameDecoder()).alloc());
        } finally {
            System.clearProperty("io.netty.allocator.type");
        }
    }

    @Test
    void doesNotAllocateAClaimedSizeAndReleasesATruncatedFrame() {
        EmbeddedChannel channel = channel(ReadLimits.DEFAULT);
        channel.writeInbound(direct().writeInt(100 << 20).writeZero(96));

        assertTrue(allocator.allocatedBytes() <= 400, allocator.allocatedBytes() + " bytes");
        assertFalse(channel.finish());
    }

    @Test
    void rejectsATooLargeSizeAtOnceAndDiscardsTheRest() {
        byte[] frame = heartbeat(1, "a");
        int limit = frame.length - Integer.BYTES;
        EmbeddedChannel channel = channel(ReadLimits.DEFAULT.withMaxFrameBytes(limit));

        TooLongFrameException error = assertThrows(
                TooLongFrameException.class,
                () -> channel.writeInbound(direct(frame).writeInt(limit + 1)));
        channel.writeInbound(direct(frame));

        assertEquals(
                "frame size must be at most " + limit + " bytes, but was " + (limit + 1)
                        + "; raise ReadLimits.maxFrameBytes, or check that the peer uses the same security protocol",
                error.getMessage());
        assertArrayEquals(frame, consume(channel.readInbound()));
        assertFalse(channel.finish());
    }

    @Test
    void rejectsANegativeSize() {
        EmbeddedChannel channel = channel(ReadLimits.DEFAULT);

        CorruptedFrameException error =
                assertThrows(CorruptedFrameException.class, () -> channel.writeInbound(direct().writeInt(-1)));

        assertEquals("frame size must not be negative, but was -1", error.getMessage());
        assertFalse(channel.finish());
    }
}

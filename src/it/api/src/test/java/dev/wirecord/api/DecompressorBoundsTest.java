package dev.wirecord.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import dev.wirecord.compression.Codec;
import dev.wirecord.compression.Codecs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xerial.snappy.Snappy;

/**
 * Checks that no decompressor writes outside its target. Native and unsafe code can do that without an exception, and some
 * JDKs hide the corrupt heap, so the target lies between guard bytes of the same array.
 */
@SuppressWarnings("ByteBufferBackingArray") // Each target wraps a whole array, whose other bytes are the guards.
@Tag("slow")
class DecompressorBoundsTest {

    private static final int GUARD_SIZE = 4096;
    private static final byte GUARD_VALUE = (byte) 0xa5;

    // An LZ4 block is decompressed into the caller's target only if the frame's largest block would fit.
    private static final int LZ4_BLOCK_SIZE = 64 * 1024;

    /** Returns for a compression type a function that reads a stream into a target, and returns whether it was valid. */
    public static final class StreamReader implements Function<String, BiPredicate<byte[], ByteBuffer>> {

        @Override
        public BiPredicate<byte[], ByteBuffer> apply(String compression) {
            Codec codec = switch (compression) {
                case "gzip" -> Codecs.gzip();
                case "snappy" -> Codecs.snappy();
                case "lz4" -> Codecs.lz4();
                default -> Codecs.zstd();
            };
            return (stream, target) -> {
                try (InputStream in = codec.decompress(stream, 0, stream.length)) {
                    in.readNBytes(target.array(), target.position(), target.remaining());
                    return true;
                } catch (IOException e) {
                    return false;
                }
            };
        }
    }

    @ParameterizedTest
    @EnumSource
    void validAndCorruptStreamsStayInTheirTarget(Decompressor decompressor) throws Exception {
        decompressor.<Function<String, BiPredicate<byte[], ByteBuffer>>>run(StreamReader.class, program -> {
            BiPredicate<byte[], ByteBuffer> reader = program.apply(decompressor.compression);
            // The valid streams are first, because a decompressor that overruns those can crash the JVM on a corrupt
            // one.
            forEachStream(decompressor, (stream, content) -> assertValidStreamStaysInTarget(reader, stream, content));
            forEachStream(
                    decompressor,
                    (stream, content) -> assertCorruptStreamsStayInTarget(reader, stream, content.length));
        });
    }

    private static void forEachStream(Decompressor decompressor, BiConsumer<byte[], byte[]> test) {
        for (int size : new int[] {50, 203, 1_001, LZ4_BLOCK_SIZE}) {
            byte[] content = content(size);
            streams(decompressor.compression, content).forEach(stream -> test.accept(stream, content));
        }
    }

    private static void assertValidStreamStaysInTarget(
            BiPredicate<byte[], ByteBuffer> reader, byte[] stream, byte[] content) {
        for (int length : new int[] {content.length - 1, content.length}) {
            ByteBuffer target = guardedTarget(length);
            assertTrue(reader.test(stream, target));
            assertEquals(ByteBuffer.wrap(content, 0, length), target);
            assertGuardsAreIntact(target, "the valid stream");
        }
    }

    private static void assertCorruptStreamsStayInTarget(
            BiPredicate<byte[], ByteBuffer> reader, byte[] stream, int size) {
        // The end of a long stream has the elements that are closest to the end of the target.
        for (int at = Math.max(0, stream.length - 100); at < stream.length; at++) {
            for (int change : new int[] {1, 4, -4, 0x70}) {
                byte[] corrupt = stream.clone();
                corrupt[at] = (byte) (corrupt[at] + change);
                ByteBuffer target = guardedTarget(size);

                boolean isValid = reader.test(corrupt, target);

                assertGuardsAreIntact(target, "byte " + at + " changed by " + change + ", valid: " + isValid);
            }
        }
    }

    private static ByteBuffer guardedTarget(int length) {
        byte[] array = new byte[GUARD_SIZE + length + GUARD_SIZE];
        Arrays.fill(array, GUARD_VALUE);
        return ByteBuffer.wrap(array, GUARD_SIZE, length);
    }

    private static void assertGuardsAreIntact(ByteBuffer target, String input) {
        byte[] guard = new byte[GUARD_SIZE];
        Arrays.fill(guard, GUARD_VALUE);
        String message = target.remaining() + " bytes from " + input;
        assertArrayEquals(guard, Arrays.copyOf(target.array(), GUARD_SIZE), message);
        assertArrayEquals(guard, Arrays.copyOfRange(target.array(), target.limit(), target.capacity()), message);
    }

    /** Returns text with short and long matches, which continue to its end. */
    private static byte[] content(int size) {
        String text = "x".repeat(size / 4) + "order ".repeat(size / 20) + "0123456789".repeat(size / 10);
        return text.substring(0, size).getBytes(ISO_8859_1);
    }

    /** Returns the stream that kafka-clients writes, and the other form that clients use for that compression type. */
    private static List<byte[]> streams(String compression, byte[] content) {
        try {
            ByteBufferOutputStream buffer = new ByteBufferOutputStream(content.length);
            try (OutputStream out =
                    Compression.of(compression).build().wrapForOutput(buffer, RecordBatch.MAGIC_VALUE_V2)) {
                out.write(content);
            }
            byte[] kafka = Utils.toArray(buffer.buffer().flip());
            return switch (compression) {
                case "snappy" -> List.of(kafka, Snappy.compress(content));
                case "zstd" -> List.of(kafka, Zstd.compress(content));
                default -> List.of(kafka);
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package dev.wirecord.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.record.Records;
import java.net.URLClassLoader;
import java.util.Random;
import java.util.function.Function;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the result of reading a corrupt batch does not depend on the batch that was read before it, although both
 * are decompressed into the same buffer.
 */
class BatchIsolationTest {

    /** Returns the values of a batch, followed by its error if it has one. It also runs in other class loaders. */
    public static final class BatchReader implements Function<byte[], String> {

        @Override
        public String apply(byte[] bytes) {
            StringBuilder result = new StringBuilder();
            try {
                for (var record : Records.of(bytes).iterator().next()) {
                    result.append(record.value() == null ? "null" : ISO_8859_1.decode(record.value()));
                }
            } catch (CorruptBatchException e) {
                result.append(e.getMessage());
            }
            return result.toString();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
    void withTheCurrentLibraries(String compression) {
        assertIsolated(compression, new BatchReader());
    }

    /** Uses the Java decompressor of lz4-java, which is its default outside the system class loader. */
    @ParameterizedTest
    @ValueSource(strings = {"snappy", "lz4", "zstd"})
    void withTheOldestLibraries(String compression) throws Exception {
        try (URLClassLoader loader = OldestLibraries.loaderWith(BatchReader.class, Records.class)) {
            assertIsolated(compression, readerIn(loader));
        }
    }

    @Test
    void withTheNativeDecompressorOfTheOldestLz4() throws Exception {
        try (URLClassLoader loader = OldestLibraries.loaderWith(BatchReader.class, Records.class)) {
            assumeTrue(System.getProperty("os.arch").matches("amd64|x86_64"), "lz4-java 1.7.1 lacks some other CPUs");
            loader.loadClass("net.jpountz.util.Native").getMethod("load").invoke(null);

            assertIsolated("lz4", readerIn(loader));
        }
    }

    /** Uses the decompressor that snappy-java 1.1.8 falls back to if its native code cannot be loaded. */
    @Test
    void withTheJavaDecompressorOfTheOldestSnappy() throws Exception {
        System.setProperty("org.xerial.snappy.purejava", "true");
        try (URLClassLoader loader = OldestLibraries.loaderWith(BatchReader.class, Records.class)) {
            assertIsolated("snappy", readerIn(loader));
        } finally {
            System.clearProperty("org.xerial.snappy.purejava");
        }
    }

    private static void assertIsolated(String compression, Function<byte[], String> reader) {
        // These leave a buffer that can hold a whole block, so that the next batch is decompressed directly into it.
        byte[] first = batch("gzip", "A".repeat(10_000));
        byte[] second = batch("gzip", "B".repeat(10_000));
        Random random = new Random(1);
        // Decompressors have separate paths for short and long matches, and for the end of a block.
        for (int repeats : new int[] {3, 12, 150}) {
            String value = "x".repeat(repeats) + "order ".repeat(repeats) + "0123456789".repeat(repeats);
            byte[] intact = batch(compression, value);
            assertEquals(value, reader.apply(intact));
            for (int at = DefaultRecordBatch.RECORD_BATCH_OVERHEAD; at < intact.length; at++) {
                for (int replacement : new int[] {0, intact[at] + 1, intact[at] - 1, random.nextInt(256)}) {
                    // The CRC can stay, because iteration does not verify it.
                    byte[] corrupt = intact.clone();
                    corrupt[at] = (byte) replacement;

                    assertEquals(
                            readAfter(first, corrupt, reader),
                            readAfter(second, corrupt, reader),
                            repeats + " repeats, with byte " + at + " set to " + replacement);
                }
            }
        }
    }

    private static String readAfter(byte[] earlier, byte[] batch, Function<byte[], String> reader) {
        var unused = reader.apply(earlier);
        return reader.apply(batch);
    }

    private static byte[] batch(String compression, String value) {
        return Utils.toArray(MemoryRecords.withRecords(
                        Compression.of(compression).build(), new SimpleRecord(1, value.getBytes(ISO_8859_1)))
                .buffer());
    }

    @SuppressWarnings("unchecked") // the same class, from another loader
    private static Function<byte[], String> readerIn(ClassLoader loader) throws ReflectiveOperationException {
        return (Function<byte[], String>)
                loader.loadClass(BatchReader.class.getName()).getConstructor().newInstance();
    }
}

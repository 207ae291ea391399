package dev.wirecord.record;

import static dev.wirecord.Hex.hex;
import static dev.wirecord.record.Batches.assertCorrupt;
import static dev.wirecord.record.CompressedBatches.MIB;
import static dev.wirecord.record.CompressedBatches.RECORD;
import static dev.wirecord.record.CompressedBatches.batch;
import static dev.wirecord.record.CompressedBatches.count;
import static dev.wirecord.record.CompressedBatches.gzip;
import static dev.wirecord.record.CompressedBatches.zeros;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.support.Allocation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xerial.snappy.Snappy;

/** Bombs, and lengths that claim more than there is. */
class DecompressionLimitsTest {

    @ParameterizedTest
    @EnumSource(Compression.class)
    void withoutCompressionStopsAtTheCallersLimit(Compression compression) {
        RecordBatch batch = zeros(compression, 100_000).iterator().next();
        RecordBatch expected = zeros(Compression.NONE, 100_000).iterator().next();

        assertEquals(
                expected.buffer(),
                batch.withoutCompression(expected.sizeInBytes()).orElseThrow().buffer());
        assertEquals(Optional.empty(), batch.withoutCompression(expected.sizeInBytes() - 1));
        assertEquals(Optional.empty(), batch.withoutCompression(0));
    }

    @Test
    void withoutCompressionTellsCorruptFromLarge() {
        RecordBatch truncated = Batches.only(batch(Compression.GZIP, 1, Arrays.copyOf(gzip(RECORD), 15)));

        assertThrows(CorruptBatchException.class, () -> truncated.withoutCompression(MIB));
    }

    @Test
    void aSnappyBlockAboveTheLimitIsNotAllocated() throws IOException {
        RecordBatch bomb = Batches.only(batch(Compression.SNAPPY, 1, Snappy.compress(new byte[8 * MIB])));

        Allocation.assertBelow(MIB, () -> assertEquals(Optional.empty(), bomb.withoutCompression(MIB)));
    }

    @Test
    void zstdFramesThatClaimMuchCostNothing() {
        // Windows and contents of 2 GiB less one byte, and a block of eight bytes that is none.
        byte[] frame = batch(Compression.ZSTD, 1, hex("28b52ffd a0 ffffff7f 450000 ffffffffffffffff"));

        Allocation.assertBelow(300_000, () -> assertCorrupt(Records.of(frame)));
    }

    /** A window of 128 MiB, the largest that zstd writes and reads as a stream: it is there, and used as bytes arrive. */
    @Test
    void zstdWindowsUpToTheLimitCostNothing() throws IOException {
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        try (ZstdOutputStreamNoFinalizer zstd = new ZstdOutputStreamNoFinalizer(frame)) {
            zstd.setLong(27);
            zstd.write(RECORD);
            zstd.flush();
        }
        byte[] batch = batch(Compression.ZSTD, 1, frame.toByteArray());

        assertEquals(17 << 3, frame.toByteArray()[5] & 0xff, "2 to the power of 10 + 17");
        Allocation.assertBelow(300_000, () -> assertEquals(1, count(Records.of(batch))));
    }

    /** A frame that does not say how large it becomes, so it is a stream: magic, no flags, its window, a raw block. */
    @ParameterizedTest
    @ValueSource(strings = {"89", "90", "a8", "ff"}) // 144 MiB, 256 MiB, 2 GiB, and more than there is
    void zstdWindowsBeyondTheLimitAreRefused(String window) {
        byte[] frame = hex("28b52ffd 00" + window + "490000" + "10 00 00 00 02 6b 02 76 00");
        byte[] batch = batch(Compression.ZSTD, 1, frame);

        assertEquals(
                "Frame requires too much memory for decoding",
                assertCorrupt(Records.of(batch)).reason());
        Allocation.assertBelow(300_000, () -> assertCorrupt(Records.of(batch)));
    }

    /** The same, but for a size of 9 bytes in four. It is read at once, and takes no window. */
    @ParameterizedTest
    @ValueSource(strings = {"88", "90", "a8"})
    void zstdWindowsDoNotCountWhereTheSizeIsKnown(String window) {
        byte[] frame = hex("28b52ffd 80" + window + "09000000 490000" + "10 00 00 00 02 6b 02 76 00");
        byte[] batch = batch(Compression.ZSTD, 1, frame);

        Allocation.assertBelow(5_000, () -> assertEquals(1, count(Records.of(batch))));
    }

    @ParameterizedTest
    @EnumSource(names = {"GZIP", "ZSTD"})
    @Tag("slow")
    void aBombIsRefusedAfterLittleWork(Compression compression) {
        Records bomb = zeros(compression, 200 * MIB);

        CorruptBatchException error =
                assertCorrupt(bomb.withLimits(new DecompressionLimits(8 * MIB, Integer.MAX_VALUE)));

        assertEquals(OptionalInt.of(0), error.recordIndex());
        Allocation.assertBelow(MIB, () -> assertCorrupt(bomb.withLimits(new DecompressionLimits(8 * MIB, 10))));
    }

    @Test
    void manySmallRecordsAreABombToo() {
        RecordBatchBuilder builder = new RecordBatchBuilder().compression(Compression.ZSTD);
        for (int i = 0; i < 1_000_000; i++) {
            builder.append(0, (byte[]) null, null);
        }
        Records records = builder.build();

        CorruptBatchException error = assertCorrupt(records.withLimits(new DecompressionLimits(2 * MIB, 1000)));

        assertEquals("decompressed size exceeds the limit of 2097152 bytes", error.reason());
        assertTrue(error.recordIndex().getAsInt() > 100_000, error::getMessage);
        assertEquals(1_000_000, count(records.withLimits(new DecompressionLimits(20 * MIB, 100_000))));
    }

    /** Zeros become up to 32,000 times smaller, so the ratio does not tell a bomb from a batch that was built. */
    @ParameterizedTest
    @EnumSource
    void whatIsBuiltIsRead(Compression compression) {
        for (int size : new int[] {1_300_000, 8_000_000}) {
            assertEquals(1, count(zeros(compression, size)), size + " bytes");
        }
    }

    /** A record has 13 bytes besides such a value. */
    @Test
    void oneBatchMayComeTo100MiB() {
        assertEquals(1, count(zeros(Compression.ZSTD, 100 * MIB - 13)));
        assertEquals(
                "length 104857597 does not fit in the 104857600 bytes that decompression may yield",
                assertCorrupt(zeros(Compression.ZSTD, 100 * MIB - 12)).reason());
        assertEquals(new DecompressionLimits(100 * MIB, Integer.MAX_VALUE), DecompressionLimits.DEFAULT);
    }

    @Test
    void limitsOfAProgramHoldForEachBatchAlone() {
        Records records = repeated(zeros(Compression.ZSTD, 10 * MIB), 12);

        assertEquals(12, countAll(records.withLimits(new DecompressionLimits(100 * MIB, Integer.MAX_VALUE))));
        assertCorrupt(records.withLimits(new DecompressionLimits(100 * MIB, 1000)));
        assertCorrupt(records.withLimits(new DecompressionLimits(10 * MIB, Integer.MAX_VALUE)));
    }

    /** 9 batches of 10 MiB each go in; the tenth has a few bytes more than are left. */
    @Test
    void theBatchesOfAFieldComeTo100MiBTogether() {
        Records records = repeated(zeros(Compression.ZSTD, 10 * MIB), 12);

        for (Records field : List.of(records, records.withLimits(DecompressionLimits.DEFAULT))) {
            CorruptBatchException error = assertCorrupt(field);
            assertEquals(
                    "decompressed size of all batches up to this one exceeds the limit of 104857600 bytes for a"
                            + " records field",
                    error.reason());
            assertEquals(9 * records.sizeInBytes() / 12, error.position());
        }
    }

    /** 2 MiB that are not compressed allow for 200 MiB in the batches around them. */
    @Test
    void largeFieldsComeToAHundredTimesTheirBytes() {
        Records zeros = repeated(zeros(Compression.ZSTD, 19 * MIB), 11);
        Records plain = zeros(Compression.NONE, 2 * MIB);

        assertCorrupt(zeros);
        assertEquals(11, countAll(joined(plain, repeated(zeros(Compression.ZSTD, 19 * MIB), 10))));
        assertCorrupt(joined(plain, zeros));
    }

    @Test
    @Tag("slow")
    void aBatchThatIsReadAgainCountsOnce() {
        RecordBatch batch = zeros(Compression.GZIP, 60 * MIB).iterator().next();

        for (int i = 0; i < 3; i++) {
            assertEquals(60 * MIB, batch.iterator().next().valueLength());
        }
    }

    private static Records repeated(Records records, int times) {
        ByteBuffer bytes = ByteBuffer.allocate(records.sizeInBytes() * times);
        for (int i = 0; i < times; i++) {
            bytes.put(records.buffer());
        }
        return Records.of(bytes.flip());
    }

    private static Records joined(Records first, Records second) {
        return Records.of(ByteBuffer.allocate(first.sizeInBytes() + second.sizeInBytes())
                .put(first.buffer())
                .put(second.buffer())
                .flip());
    }

    private static int countAll(Records records) {
        int count = 0;
        for (RecordBatch batch : records) {
            RecordCursor cursor = batch.cursor();
            while (cursor.next()) {
                count++;
            }
        }
        return count;
    }

    /** Kafka asks for a list of that many records, and for an array of that many bytes. */
    @Test
    void claimsCostNothing() {
        byte[] count = batch(Compression.GZIP, Integer.MAX_VALUE, gzip(RECORD));
        byte[] length = batch(Compression.GZIP, 1, gzip(hex("feffffff0f 00 00 00 01 01 00")));

        Allocation.assertSmall(() -> assertThrows(CorruptBatchException.class, () -> count(Records.of(count))));
        Allocation.assertSmall(() -> assertThrows(CorruptBatchException.class, () -> count(Records.of(length))));
        assertEquals(
                "length 2147483647 does not fit in the 104857600 bytes that decompression may yield",
                assertCorrupt(Records.of(length)).reason());
    }

    @Test
    void snappyBlocksThatClaimMuchCostNothing() {
        byte[] bare = batch(Compression.SNAPPY, 1, hex("ffffffff0f 00 00"));
        byte[] framed = batch(Compression.SNAPPY, 1, hex("82534e4150505900 00000001 00000001 7fffffff 00"));

        Allocation.assertSmall(() -> assertThrows(CorruptBatchException.class, () -> count(Records.of(bare))));
        Allocation.assertSmall(() -> assertThrows(CorruptBatchException.class, () -> count(Records.of(framed))));
    }

    @Test
    void lz4FramesThatClaimMuchCostNothing() {
        // Blocks of up to 4 MiB, and one of eight bytes that are not LZ4.
        byte[] frame = batch(Compression.LZ4, 1, hex("04224d18 60 70 73 08000000 ffffffffffffffff"));

        Allocation.assertSmall(() -> assertThrows(CorruptBatchException.class, () -> count(Records.of(frame))));
    }
}

package dev.wirecord.record;

import static dev.wirecord.Hex.hex;
import static dev.wirecord.ReferenceBytes.concat;
import static dev.wirecord.ReferenceBytes.varint;
import static dev.wirecord.record.Batches.only;
import static dev.wirecord.record.CompressedBatches.batch;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.error.CorruptBatchException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the fast paths for records with a reference writer and parser, which handle one field at a time. */
class RecordLayoutTest {

    // The values at which a varint gets another byte. A length of -1 is null.
    private static final long[] TIMESTAMP_DELTAS = {0, 63, 64, 8191, 8192, 1L << 49};
    private static final int[] LENGTHS = {-1, 0, 1, 63, 64, 300};

    private record Fields(long timestampDelta, int offsetDelta, ByteBuffer key, ByteBuffer value, int headerCount) {}

    @ParameterizedTest
    @ValueSource(ints = {1, 63, 64})
    void writesEachNumberAsTheShortestVarint(int offsetDelta) {
        for (long timestampDelta : TIMESTAMP_DELTAS) {
            for (int key : LENGTHS) {
                for (int value : LENGTHS) {
                    assertWrites(timestampDelta, offsetDelta, filled(key, 'k'), filled(value, 'v'));
                }
            }
        }
    }

    private static void assertWrites(long timestampDelta, int offsetDelta, byte[] key, byte[] value) {
        RecordBatchBuilder builder = new RecordBatchBuilder();
        for (int i = 0; i < offsetDelta; i++) {
            builder.append(0, (byte[]) null, null, List.of());
        }
        int start = builder.uncompressedSize();

        Records records = builder.append(timestampDelta, key, value).build();

        assertEquals(
                ByteBuffer.wrap(record(timestampDelta, offsetDelta, key, value)),
                records.buffer().position(start));
    }

    @Test
    void readsNoByteOfAKeyAsALength() {
        for (int filler = 0; filler < 256; filler++) {
            assertTrue(assertAgreesWithReference(record(0, 0, filled(64, filler), filled(1, 0))));
        }
    }

    @Test
    void acceptsAndRejectsTheSameShortRecordsAsTheReference() {
        byte[] alphabet = hex("00 00 00 01 01 02 03 80");
        Random random = new Random(1);
        int accepted = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] record = new byte[random.nextInt(7, 10)];
            for (int at = 1; at < record.length; at++) {
                record[at] = alphabet[random.nextInt(alphabet.length)];
            }
            // In zigzag encoding, this is the correct length, a negative one, or one that is a byte too long.
            record[0] = (byte) (2 * (record.length - 1) + random.nextInt(3));
            accepted += assertAgreesWithReference(record) ? 1 : 0;
        }
        assertTrue(accepted > 200, "only " + accepted + " records were valid");
    }

    @Test
    void aLengthOfZeroIsNotTheFirstByteOfALongerVarint() {
        // The length is 64, which is 80 01.
        byte[] record = record(0, 0, null, filled(58, 0));
        record[0] = 0;

        assertFalse(assertAgreesWithReference(record));
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1, 64})
    void aRecordAndACursorReturnTheLengthOfTheKey(int length) {
        RecordBatch batch = only(batch(Compression.NONE, 1, record(0, 0, filled(length, 'k'), null)));

        assertEquals(length, batch.iterator().next().keyLength());
        try (RecordCursor cursor = batch.cursor()) {
            assertTrue(cursor.next());
            assertEquals(length, cursor.keyLength());
        }
    }

    /** Asserts that a cursor and the reference parser read the same fields or both fail, and returns whether they read. */
    private static boolean assertAgreesWithReference(byte[] record) {
        Optional<Fields> expected = readWithReference(record);
        assertEquals(expected, readWithCursor(record), () -> HexFormat.of().formatHex(record));
        return expected.isPresent();
    }

    private static Optional<Fields> readWithCursor(byte[] record) {
        // Zeros after the batch would complete a truncated record, if the parser read them.
        byte[] bytes = batch(Compression.NONE, 1, record);
        Records records = Records.of(concat(new byte[5], bytes, new byte[5]), 5, bytes.length);
        assertEquals(0, records.partialBytes());
        RecordBatch batch = records.iterator().next();
        try (RecordCursor cursor = batch.cursor()) {
            assertTrue(cursor.next());
            long timestampDelta = cursor.timestamp() - batch.baseTimestamp();
            return Optional.of(new Fields(
                    timestampDelta, (int) cursor.offset(), cursor.key(), cursor.value(), cursor.headerCount()));
        } catch (CorruptBatchException e) {
            return Optional.empty();
        }
    }

    /** Parses the first record. As in Kafka, any negative length of a key or value means null. */
    private static Optional<Fields> readWithReference(byte[] record) {
        try {
            ByteBuffer in = readRequiredBytes(ByteBuffer.wrap(record));
            // The attributes are unused.
            in.get();
            Fields fields = new Fields(
                    readVarint(in), (int) readVarint(in), readBytes(in), readBytes(in), (int) readVarint(in));
            for (int i = 0; i < fields.headerCount(); i++) {
                readRequiredBytes(in);
                readBytes(in);
            }
            return fields.headerCount() >= 0 && !in.hasRemaining() ? Optional.of(fields) : Optional.empty();
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static ByteBuffer readRequiredBytes(ByteBuffer in) {
        ByteBuffer bytes = readBytes(in);
        if (bytes == null) {
            throw new IllegalArgumentException("negative length");
        }
        return bytes;
    }

    private static ByteBuffer readBytes(ByteBuffer in) {
        int length = (int) readVarint(in);
        if (length < 0) {
            return null;
        }
        int start = in.position();
        return in.position(start + length).slice(start, length);
    }

    private static long readVarint(ByteBuffer in) {
        long zigzag = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            zigzag |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return (zigzag >>> 1) ^ -(zigzag & 1);
            }
        }
    }

    private static byte[] record(long timestampDelta, int offsetDelta, byte[] key, byte[] value) {
        return withLength(concat(
                new byte[1],
                varint(timestampDelta),
                varint(offsetDelta),
                withLength(key),
                withLength(value),
                varint(0)));
    }

    private static byte[] withLength(byte[] bytes) {
        return bytes == null ? varint(-1) : concat(varint(bytes.length), bytes);
    }

    private static byte[] filled(int length, int filler) {
        if (length < 0) {
            return null;
        }
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) filler);
        return bytes;
    }
}

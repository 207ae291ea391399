package dev.wirecord.record;

import static dev.wirecord.Hex.bytesOf;
import static dev.wirecord.Hex.hex;
import static dev.wirecord.ReferenceBytes.concat;
import static dev.wirecord.record.Batches.utf8;
import static dev.wirecord.record.CompressedBatches.MIB;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.support.Allocation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Records in a direct or read-only buffer behave like those in an array, and are copied only for parsing. */
class DirectRecordsTest {

    @ParameterizedTest
    @EnumSource(Compression.class)
    void viewsReadFilterAndMapLikeArrays(Compression compression) {
        byte[] bytes = batches(compression);
        Records expected = Records.of(bytes);

        for (Records view : views(bytes)) {
            assertEquals(expected, view);
            assertEquals(expected.hashCode(), view.hashCode());
            assertEquals(contents(expected), contents(view));
            assertEquals(expected.filter(r -> r.offset() != 1), view.filter(r -> r.offset() != 1));
            assertEquals(expected.map(r -> r.withValue(utf8("*"))), view.map(r -> r.withValue(utf8("*"))));
            ByteWriter out = new ByteWriter();
            out.writeRecords(view);
            assertArrayEquals(bytes, Arrays.copyOfRange(out.toByteArray(), Integer.BYTES, out.position()));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "GZIP"})
    void truncatedAndCorruptViewsFailLikeArrays(Compression compression) {
        byte[] bytes = batches(compression);
        Random random = new Random(1);
        for (int i = 0; i < bytes.length; i++) {
            byte[] corrupt = bytes.clone();
            corrupt[i] ^= (byte) (1 + random.nextInt(255));
            for (byte[] damaged : List.of(corrupt, Arrays.copyOf(bytes, i))) {
                for (Records view : views(damaged)) {
                    assertEquals(contents(Records.of(damaged)), contents(view));
                }
            }
        }
    }

    @Test
    void headersAndChecksumsAreReadInPlace() {
        Records view = Records.viewOf(direct(largeBatches()));

        Allocation.assertBelow(4096, () -> {
            for (RecordBatch batch : view) {
                assertEquals(1, batch.requireValid().recordCount());
                assertTrue(batch.buffer().isDirect());
                assertTrue(batch.decompressed().isDirect());
            }
            assertEquals(0, view.partialBytes());
        });
    }

    @Test
    void onlyTheBatchThatIsReadIsCopiedAndOnlyOnce() {
        Records view = Records.viewOf(direct(largeBatches()));

        Allocation.assertBelow(MIB + 4096, () -> {
            RecordBatch first = view.iterator().next();
            assertEquals(MIB, first.iterator().next().valueLength());
            assertTrue(first.cursor().next());
        });
    }

    @Test
    void ofStillCopiesWhenIterated() {
        ByteBuffer memory = direct(batches(Compression.NONE));
        RecordBatch copied = Records.of(memory).iterator().next();
        RecordBatch shared = Records.viewOf(memory).iterator().next();

        memory.put(memory.position() + CompressedBatches.HEADER, (byte) 0xff);

        assertTrue(copied.isChecksumValid());
        assertThrows(CorruptBatchException.class, shared::requireValid);
    }

    @Test
    void sliceSelectsBatchesWithinItsBounds() {
        byte[] bytes = batches(Compression.NONE);
        for (Records records : List.of(Records.of(bytes), Records.of(direct(bytes)), Records.viewOf(direct(bytes)))) {
            for (RecordBatch batch : records) {
                Records slice = records.slice(batch.position(), batch.sizeInBytes());

                assertEquals(batch.buffer(), slice.buffer());
                assertEquals(batch.checksum(), slice.iterator().next().checksum());
                assertThrows(IndexOutOfBoundsException.class, () -> slice.slice(1, batch.sizeInBytes()));
            }
        }
    }

    /** Returns everything that can be read, up to and including the first error. */
    private static List<Object> contents(Records records) {
        List<Object> contents = new ArrayList<>();
        try {
            for (RecordBatch batch : records) {
                contents.addAll(List.of(batch.toString(), batch.position(), batch.buffer(), batch.isChecksumValid()));
                contents.addAll(List.of(batch.lastOffset(), batch.recordCount(), batch.decompressed()));
                batch.forEach(r -> contents.add(Arrays.asList(r.offset(), r.timestamp(), r.key(), r.value())));
                try (RecordCursor cursor = batch.cursor()) {
                    while (cursor.next()) {
                        contents.addAll(List.of(cursor.offset(), cursor.valueLength()));
                    }
                }
            }
            contents.add(records.partialBytes());
        } catch (CorruptBatchException e) {
            // The reason for a record that overruns its batch depends on the bytes after the batch, in arrays too.
            String text = e.toString();
            contents.add(text.replaceFirst("(, record \\d+): .*", "$1"));
        }
        return contents;
    }

    /** Returns two batches of magic 2 with a message of magic 0 between them. */
    private static byte[] batches(Compression compression) {
        RecordBatchBuilder builder = new RecordBatchBuilder().compression(compression);
        for (int i = 0; i < 3; i++) {
            builder.append(i, utf8("key" + i), utf8("value" + i));
        }
        byte[] batch = bytesOf(builder.build().buffer());
        byte[] legacy = hex("0000000000000003 00000010 00000000 00 00 00000001 6b 00000001 76");
        CRC32 crc = new CRC32();
        crc.update(legacy, 16, legacy.length - 16);
        ByteBuffer.wrap(legacy).putInt(12, (int) crc.getValue());
        return concat(concat(batch, legacy), batch);
    }

    private static byte[] largeBatches() {
        byte[] batch = bytesOf(CompressedBatches.zeros(Compression.NONE, MIB).buffer());
        return concat(batch, batch);
    }

    /** Returns views that, like decoded fields, are slices of a larger one. */
    private static List<Records> views(byte[] bytes) {
        byte[] padded = concat(concat(new byte[5], bytes), new byte[70]);
        return List.of(
                Records.viewOf(direct(padded)).slice(5, bytes.length),
                Records.viewOf(ByteBuffer.wrap(padded).asReadOnlyBuffer()).slice(5, bytes.length));
    }

    private static ByteBuffer direct(byte[] bytes) {
        return ByteBuffer.allocateDirect(3 + bytes.length).put(3, bytes).position(3);
    }

    @Test
    void wrapViewsAPartOfAReadOnlyBuffer() {
        byte[] bytes = batches(Compression.NONE);
        ByteBuffer memory = ByteBuffer.allocateDirect(bytes.length + 5).put(2, bytes);
        ByteBuffer readOnly = memory.asReadOnlyBuffer();

        Records wrapped = Records.wrap(readOnly, 2, bytes.length);

        assertEquals(contents(Records.of(bytes)), contents(wrapped));
        assertTrue(wrapped.iterator().next().buffer().isDirect());
        assertThrows(IllegalArgumentException.class, () -> Records.wrap(memory, 2, bytes.length));
        assertThrows(IndexOutOfBoundsException.class, () -> Records.wrap(readOnly, 6, bytes.length));
    }
}

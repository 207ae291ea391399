package dev.wirecord.explain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.record.Compression;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares trees that omit records with the whole tree. */
class TreeWindowTest {

    private static final Explainer WHOLE = new Explainer(CodecRegistry.of());

    /** The offsets in a batch of its checksum, and of the first byte that the checksum covers. */
    private static final int CRC = 17;

    private static final int ATTRIBUTES = 21;

    private static byte[] batch(Compression compression, int records) {
        RecordBatchBuilder batch = new RecordBatchBuilder().compression(compression);
        RecordHeader header = new RecordHeader("h", ByteBuffer.wrap(new byte[] {1}));
        for (int i = 0; i < records; i++) {
            byte[] value = "v".repeat(i).getBytes(UTF_8);
            batch.append(i, i % 2 == 0 ? null : value, value, Collections.nCopies(i % 3, header));
        }
        ByteBuffer built = batch.build().buffer();
        byte[] bytes = new byte[built.remaining()];
        built.get(bytes);
        return bytes;
    }

    private static MessageTree explain(Explainer explainer, byte[] batch) {
        return explainer.batches(ByteBuffer.wrap(batch), "orders");
    }

    private static List<String> records(MessageTree tree) {
        return tree.root()
                .walk()
                .flatMap(node -> node.decompressed() == null
                        ? Stream.of(node)
                        : node.decompressed().root().walk())
                .filter(node -> node.kind() == NodeKind.RECORD)
                .map(node -> node.name() + " " + node.offset() + " " + node.note())
                .toList();
    }

    @ParameterizedTest
    @EnumSource(
            value = Compression.class,
            names = {"NONE", "GZIP"})
    void consecutiveWindowsHaveEveryRecordAndTheSameLength(Compression compression) {
        byte[] batch = batch(compression, 100);
        MessageTree whole = explain(WHOLE, batch);
        long length = TreeWindow.length(whole.root());

        Set<String> seen = new LinkedHashSet<>();
        for (long from = 0; from < length; from += 1000) {
            MessageTree part = explain(WHOLE.within(new TreeWindow(from, from + 1000)), batch);
            assertEquals(length, TreeWindow.length(part.root()));
            assertTrue(records(part).size() < 10, records(part)::toString);
            seen.addAll(records(part));
        }

        assertEquals(records(whole), List.copyOf(seen));
    }

    @Test
    void omittedRecordsHideNoError() {
        byte[] valid = batch(Compression.NONE, 9);
        for (int offset = ATTRIBUTES; offset < valid.length; offset++) {
            for (int change : new int[] {1, 2, 0x40, 0x80, 0xff}) {
                byte[] batch = valid.clone();
                batch[offset] ^= (byte) change;
                CRC32C crc = new CRC32C();
                crc.update(batch, ATTRIBUTES, batch.length - ATTRIBUTES);
                ByteBuffer.wrap(batch).putInt(CRC, (int) crc.getValue());
                MessageTree whole = explain(WHOLE, batch);
                MessageTree outside = explain(WHOLE.within(new TreeWindow(-2, -1)), batch);

                assertEquals(whole.failures(), explain(WHOLE.abridged(1), batch).failures(), "byte " + offset);
                assertEquals(whole.failures(), outside.failures(), "byte " + offset);
                assertEquals(TreeWindow.length(whole.root()), TreeWindow.length(outside.root()), "byte " + offset);
            }
        }
    }
}

package dev.wirecord.record;

import static dev.wirecord.Hex.hex;
import static dev.wirecord.ReferenceBytes.concat;
import static dev.wirecord.record.Batches.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.support.Allocation;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a rebuilt batch has its headers in Kafka's canonical encoding, whether they are copied or parsed. */
class CopiedHeadersTest {

    private static final List<UnaryOperator<Records>> REBUILDS = List.of(
            records -> records.map(record -> record.withValue(record.value())),
            records -> records.map(record -> record.withKey(record.key()).withValue(record.value())),
            records -> records.map(record -> record.withHeaders(record.headers())),
            // The first record is copied after the second one has changed.
            records -> records.map(record -> record.offset() == 0 ? record : record.withKey(record.key())),
            records -> records.map(record -> record.offset() == 0 ? record.withKey(record.key()) : record),
            CopiedHeadersTest::keepAll);

    /** Each section has a count, and then the length and bytes of each name and value. Varints are zigzag-encoded. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "no headers,              00,                             00",
        "null and empty,          06 0261 01 00 00 0261 0278,     06 0261 01 00 00 0261 0278",
        "binary value,            02 0261 04ff80,                 02 0261 04ff80",
        "non-ASCII name,          02 04c3a4 0278,                 02 04c3a4 0278",
        "padded count of zero,    8000,                           00",
        "padded count,            8200 0261 0278,                 02 0261 0278",
        "padded name length,      04 0261 0278 828000 62 0278,    04 0261 0278 0262 0278",
        "padded value length,     04 0261 0278 0262 8200 78,      04 0261 0278 0262 0278",
        "bits beyond 32,          02 0261 8280808010 78,          02 0261 0278",
        "length of minus two,     04 0261 0278 0262 03,           04 0261 0278 0262 01",
        "invalid start of a name, 02 04ff61 0278,                 02 08efbfbd61 0278",
        "invalid end of a name,   04 0261 0278 0461ff 0278,       04 0261 0278 0861efbfbd 0278"
    })
    void aRebuiltBatchHasCanonicalHeaders(String name, String received, String canonical) {
        for (UnaryOperator<Records> rebuild : REBUILDS) {
            Records rebuilt = rebuild.apply(Records.of(batch(hex(received))));

            assertEquals(
                    ByteBuffer.wrap(records(hex(canonical))),
                    rebuilt.iterator().next().requireValid().decompressed(),
                    name + ", rebuild " + REBUILDS.indexOf(rebuild));
        }
    }

    @Test
    void unchangedHeadersAreNotParsed() {
        // The count and the value's length take two bytes each.
        List<RecordHeader> headers = Collections.nCopies(100, RecordHeader.of("a", new byte[64]));
        Records records = new RecordBatchBuilder()
                .append(0, null, utf8("first"), headers)
                .append(0, null, utf8("second"), headers)
                .build();
        Record first = records.iterator().next().iterator().next();
        RecordBatchBuilder builder = new RecordBatchBuilder();

        // Parsing allocates more than 100 bytes for each header.
        Allocation.assertBelow(1_000, () -> builder.keep(first).clear());
        Allocation.assertBelow(records.sizeInBytes() / 2 + 1_000, () -> first.withValue(null));
        Allocation.assertBelow(
                5L * records.sizeInBytes(),
                () -> records.map(record -> record.offset() == 0 ? record : record.withValue(null)));
    }

    private static Records keepAll(Records records) {
        RecordBatch batch = records.iterator().next();
        RecordBatchBuilder builder = RecordBatchBuilder.like(batch);
        batch.forEach(builder::keep);
        return builder.build();
    }

    private static byte[] batch(byte[] headers) {
        return CompressedBatches.batch(Compression.NONE, 2, records(headers));
    }

    /** Encodes two records with the key k, the value v and these headers. */
    private static byte[] records(byte[] headers) {
        byte length = (byte) (2 * (7 + headers.length));
        byte[] first = concat(new byte[] {length, 0, 0, 0, 2, 'k', 2, 'v'}, headers);
        byte[] second = concat(new byte[] {length, 0, 0, 2, 2, 'k', 2, 'v'}, headers);
        return concat(first, second);
    }
}

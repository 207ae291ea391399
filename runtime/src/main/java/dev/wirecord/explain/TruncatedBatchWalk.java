package dev.wirecord.explain;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.BigEndian;
import dev.wirecord.io.ByteReader;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.RecordCursor;
import dev.wirecord.record.Records;

/** Shows the header and the complete records of a batch of magic 2 that the input truncates. */
final class TruncatedBatchWalk {

    // Offsets in a batch.
    private static final int LENGTH = 8;
    private static final int MAGIC = 16;
    private static final int RECORDS_COUNT = 57;
    private static final int RECORDS = 61;

    private final Insides insides;
    private final TreeBuilder tree;
    private final RecordContents contents;

    TruncatedBatchWalk(Insides insides, TreeBuilder tree, RecordContents contents) {
        this.insides = insides;
        this.tree = tree;
        this.contents = contents;
    }

    /** Returns whether the reader has the whole header of a batch of magic 2. */
    static boolean hasHeader(ByteReader in) {
        return in.remaining() >= RECORDS && in.copy().skip(MAGIC).readInt8() == 2;
    }

    /**
     * Reads the batch to the end of the reader.
     *
     * @throws MalformedMessageException if a complete record is corrupt
     */
    void run(ByteReader in) {
        int count = in.copy().skip(RECORDS_COUNT).readInt32();
        RecordBatch header = shortened(in, RECORDS, 0);
        boolean isCompressed = BatchWords.isCompressed(header);
        RecordBatch batch = isCompressed ? header : completeRecords(in, count);
        HeaderWalk.ofTruncated(tree).run(in, batch);
        PartReader parts = new PartReader(in, tree);
        parts.begin("records", "[]Record", "");
        tree.current().text = batch.recordCount() + " of " + ValueText.count(count, "record");
        RecordContents of = batch.isControl() ? new ControlRecords(insides.known()) : contents;
        try (RecordCursor cursor = batch.cursor()) {
            new RecordWalk(insides, tree, of, in).run(batch, cursor);
        } catch (CorruptBatchException e) {
            throw in.malformed(e.reason());
        }
        if (in.remaining() > 0) {
            parts.bytes(
                    "rest",
                    in.remaining(),
                    isCompressed ? "not decompressed, because it is truncated" : "truncated record");
        }
        parts.end();
    }

    private static RecordBatch completeRecords(ByteReader in, int count) {
        ByteReader records = in.copy().skip(RECORDS);
        int complete = 0;
        int end = records.offset();
        try {
            while (complete < count) {
                records.skip(records.readVarint());
                end = records.offset();
                complete++;
            }
        } catch (MalformedMessageException truncated) {
            // The input ends in this record.
        }
        return shortened(in, end - in.offset(), complete);
    }

    /** Returns a copy of the beginning of the batch with a matching length and count, because a cursor needs a whole batch. */
    private static RecordBatch shortened(ByteReader in, int size, int count) {
        byte[] bytes = in.copy().readByteArray(size);
        BigEndian.putInt(bytes, LENGTH, size - LENGTH - Integer.BYTES);
        BigEndian.putInt(bytes, RECORDS_COUNT, count);
        return Records.of(bytes).iterator().next().ignoringChecksum();
    }
}

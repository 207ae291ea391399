package dev.wirecord.explain;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;
import dev.wirecord.walk.LengthPrefix;

/** Shows the batches of a field. Where one begins and ends, and whether it may, {@link Records} says. */
final class BatchesWalk {

    private static final int LENGTH = 8;
    private static final int BEHIND_LENGTH = LENGTH + Integer.BYTES;
    private static final String PARTIAL = "partial RecordBatch";

    private final Insides insides;
    private final TreeBuilder tree;
    private final RecordContents contents;

    // The index and the offset of the next batch.
    private int index;
    private int next;

    BatchesWalk(Insides insides, TreeBuilder tree, RecordContents contents) {
        this.insides = insides;
        this.tree = tree;
        this.contents = contents;
    }

    void run(int start, int end) {
        try {
            completeBatches(start, end);
        } catch (CorruptBatchException e) {
            noBatch(next, end, e.reason());
            return;
        }
        if (next < end) {
            partial(next, end);
        }
    }

    /** Shows the batches of a field that the input truncates, and the complete records of the last one. */
    void runTruncated(int start, int end) {
        try {
            completeBatches(start, end);
        } catch (CorruptBatchException e) {
            // The field's length is probably wrong, which is reported already, and these bytes belong to later fields.
            if (next > start) {
                new PartReader(insides.reader(next, end), tree).bytes("rest", end - next, "not a record batch");
            }
            return;
        }
        ByteReader in = insides.reader(next, end);
        if (TruncatedBatchWalk.hasHeader(in)) {
            OpenNode node = tree.section(NodeKind.RECORD_BATCH, name(), PARTIAL, truncation(in), next);
            try {
                new TruncatedBatchWalk(insides, tree, contents).run(in);
            } catch (MalformedMessageException e) {
                tree.fail(node, e, end);
            }
            tree.end(end);
        } else if (next < end) {
            partial(next, end);
        }
    }

    private void completeBatches(int start, int end) {
        next = start;
        for (RecordBatch batch : Records.of(insides.slice(start, end))) {
            batch(next, next + batch.sizeInBytes());
            next += batch.sizeInBytes();
            index++;
        }
    }

    private void batch(int start, int end) {
        Records alone = Records.of(insides.slice(start, end))
                .withLimits(insides.budget().left());
        // The tree marks a wrong checksum, and shows the records too.
        RecordBatch batch = alone.iterator().next().ignoringChecksum();
        boolean modern = batch.magic() >= 2;
        NodeKind kind = modern || BatchWords.isCompressed(batch) ? NodeKind.RECORD_BATCH : NodeKind.RECORD;
        OpenNode node = tree.section(kind, name(), modern ? "RecordBatch" : "Message", "", start);
        try {
            ByteReader in = insides.reader(start, end);
            if (modern) {
                new RecordBatchWalk(insides, tree, contents).run(batch, in);
            } else {
                new MessageWalk(insides, tree, contents).run(batch, in);
            }
        } catch (MalformedMessageException e) {
            tree.fail(node, e, end);
        }
        tree.end(end);
    }

    private String name() {
        return "[" + index + "]";
    }

    /** Where a batch should begin and does not; up to its length all formats agree. */
    private void noBatch(int start, int end, String reason) {
        OpenNode node = tree.section(NodeKind.RECORD_BATCH, name(), "RecordBatch", "", start);
        ByteReader in = insides.reader(start, end);
        HeaderWalk.upToLength(tree).run(in, null);
        tree.fail(node, in.malformed(reason), end);
        tree.end(end);
    }

    private void partial(int start, int end) {
        ByteReader in = insides.reader(start, end);
        tree.section(NodeKind.PART, name(), PARTIAL, truncation(in), start);
        tree.value(in.readByteBuffer(end - start), LengthPrefix.NONE, 0);
        tree.end(end);
    }

    private static String truncation(ByteReader batch) {
        int left = batch.remaining();
        String whole = left < BEHIND_LENGTH
                ? ""
                : " of " + (BEHIND_LENGTH + (long) batch.copy().skip(LENGTH).readInt32());
        return "truncated batch: " + left + whole + " bytes";
    }
}

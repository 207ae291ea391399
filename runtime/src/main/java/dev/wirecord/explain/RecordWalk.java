package dev.wirecord.explain;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.RecordCursor;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.walk.LengthPrefix;

/**
 * Shows the records of a batch of format 2. The cursor goes along, so that what it would refuse is refused here, if only
 * behind the record.
 */
final class RecordWalk {

    /** The nodes of a record without headers whose key and value are plain bytes, and the nodes of each header. */
    private static final int RECORD_NODES = 8;

    private static final int HEADER_NODES = 3;

    private final Insides insides;
    private final TreeBuilder tree;
    private final RecordContents contents;
    private final ByteReader in;

    RecordWalk(Insides insides, TreeBuilder tree, RecordContents contents, ByteReader in) {
        this.insides = insides;
        this.tree = tree;
        this.contents = contents;
        this.in = in;
    }

    void run(RecordBatch batch, RecordCursor cursor) {
        // Building nodes only to omit them would take a browser many seconds for 100,000 records.
        boolean skips = contents == RecordContents.ANYTHING
                && insides.abridgement().mayOmitFrom(batch.recordCount())
                && isValid(batch);
        for (int i = 0; i < batch.recordCount(); i++) {
            if (skips) {
                advance(cursor);
            }
            if (!skips || !skip(i, batch, cursor)) {
                record(i, batch, cursor, skips);
            }
        }
        // Bytes behind the last record are an error.
        advance(cursor);
    }

    private static boolean isValid(RecordBatch batch) {
        try (RecordCursor cursor = batch.cursor()) {
            while (cursor.next()) {
                cursor.headers();
            }
            return true;
        } catch (CorruptBatchException e) {
            return false;
        }
    }

    /** Skips the valid record at the cursor if the tree omits it, and returns whether it does. */
    private boolean skip(int index, RecordBatch batch, RecordCursor cursor) {
        ByteReader ahead = in.copy();
        int length = ahead.readVarint();
        int start = in.offset();
        int end = ahead.offset() + length;
        long positions = TreeWindow.length(RECORD_NODES + HEADER_NODES * cursor.headerCount(), end - start);
        if (!insides.abridgement().skip(index, batch.recordCount(), positions)) {
            return false;
        }
        in.skip(end - start);
        tree.current().children.omit("Record", start, end, positions);
        return true;
    }

    private void advance(RecordCursor cursor) {
        try {
            cursor.next();
        } catch (CorruptBatchException e) {
            throw in.malformed(e.reason());
        }
    }

    private void record(int index, RecordBatch batch, RecordCursor cursor, boolean isAtCursor) {
        OpenNode record = tree.section(NodeKind.RECORD, "[" + index + "]", "Record", "", in.offset());
        int length = new PartReader(in, tree).varint("length", "number of bytes that follow");
        if (length < 0 || length > in.remaining()) {
            throw in.malformed("invalid length " + length + " with " + in.remaining() + " bytes left");
        }
        ByteReader body = insides.reader(in.offset(), in.offset() + length);
        in.skip(length);
        String about = body(body, batch.isControl());
        if (body.remaining() > 0) {
            throw body.malformed("trailing bytes in the record");
        }
        if (!isAtCursor) {
            advance(cursor);
        }
        record.note = BatchWords.record(cursor.offset(), cursor.timestamp()) + about;
        tree.end(in.offset());
    }

    /** Reads what follows the length, and returns what there is to say of it. */
    private String body(ByteReader body, boolean control) {
        PartReader parts = new PartReader(body, tree);
        parts.beginScalar("attributes", ScalarType.INT8, "unused in all record formats");
        parts.end();
        parts.varlong("timestampDelta", "timestamp, relative to baseTimestamp");
        parts.varint("offsetDelta", "offset, relative to baseOffset");
        KeyValueWalk content = new KeyValueWalk(insides, tree, contents.of(body), LengthPrefix.VARINT);
        content.key(body);
        content.value(body);
        new HeadersWalk(tree, body).run();
        return control ? ", " + content.controlType() : "";
    }
}

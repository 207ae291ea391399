package dev.wirecord.explain;

import dev.wirecord.io.ByteReader;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.schema.ScalarType;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** Shows the numbers that a batch, or a message before magic 2, begins with. */
final class HeaderWalk {

    private record Part(String name, ScalarType type, String note) {}

    private static final Part CRC = new Part("crc", ScalarType.UINT32, "");
    private static final Part MAGIC = new Part("magic", ScalarType.INT8, "record format version");

    /** In format 2, the record batch of KIP-98. */
    private static final List<Part> BATCH = List.of(
            new Part("baseOffset", ScalarType.INT64, "first offset of the batch; 0 from producers"),
            new Part("batchLength", ScalarType.INT32, "number of bytes that follow"),
            new Part("partitionLeaderEpoch", ScalarType.INT32, "epoch of the leader that appended the batch, or -1"),
            MAGIC,
            CRC,
            new Part("attributes", ScalarType.INT16, "compression, timestamp type and other flags"),
            new Part("lastOffsetDelta", ScalarType.INT32, "last offset of the batch, relative to baseOffset"),
            new Part("baseTimestamp", ScalarType.INT64, "base of the timestamp deltas of the records"),
            new Part("maxTimestamp", ScalarType.INT64, "largest record timestamp, or the log append time"),
            new Part("producerId", ScalarType.INT64, "id of an idempotent or transactional producer, or -1"),
            new Part("producerEpoch", ScalarType.INT16, "epoch of the producer id, or -1"),
            new Part("baseSequence", ScalarType.INT32, "sequence number of the first record, or -1"),
            new Part("recordsCount", ScalarType.INT32, "number of records"));

    private static final List<Part> MESSAGE_0 = List.of(
            new Part("offset", ScalarType.INT64, "message offset; if compressed, that of the last inner message"),
            new Part("messageSize", ScalarType.INT32, "number of bytes that follow"),
            CRC,
            MAGIC,
            new Part("attributes", ScalarType.INT8, "compression and other flags"));

    private static final Part TIMESTAMP = new Part("timestamp", ScalarType.INT64, "create time or log append time");

    private final TreeBuilder tree;
    private final List<Part> parts;
    private final boolean isTruncated;

    private HeaderWalk(TreeBuilder tree, List<Part> parts, boolean isTruncated) {
        this.tree = tree;
        this.parts = parts;
        this.isTruncated = isTruncated;
    }

    /** The header of a batch of that format. */
    static HeaderWalk of(RecordBatch batch, TreeBuilder tree) {
        return new HeaderWalk(tree, batch.magic() < 2 ? MESSAGE_0 : BATCH, /* isTruncated= */ false);
    }

    /** Returns the walk for a truncated batch of magic 2, whose checksum cannot be verified. */
    static HeaderWalk ofTruncated(TreeBuilder tree) {
        return new HeaderWalk(tree, BATCH, /* isTruncated= */ true);
    }

    /** The parts of which all formats have the like. */
    static HeaderWalk upToLength(TreeBuilder tree) {
        return new HeaderWalk(tree, BATCH.subList(0, 2), /* isTruncated= */ false);
    }

    /**
     * Reads the parts.
     *
     * @param in ends where the batch does
     * @param batch the batch; may be null where it is not read so far
     */
    void run(ByteReader in, RecordBatch batch) {
        parts.forEach(part -> read(part, in, batch));
        if (parts == MESSAGE_0 && batch.magic() == 1) {
            read(TIMESTAMP, in, batch);
        }
    }

    private void read(Part part, ByteReader in, RecordBatch batch) {
        PartReader reader = new PartReader(in, tree);
        reader.beginScalar(part.name, part.type, part.note);
        switch (part.name) {
            case "crc" -> checksum(in, batch);
            case "attributes" -> tree.meaning(BatchWords.attributes(batch));
            case "baseTimestamp", "maxTimestamp", "timestamp" -> timestamp();
            default -> {}
        }
        reader.end();
    }

    private void timestamp() {
        long timestamp = (Long) tree.current().value;
        if (timestamp >= 0) {
            tree.meaning(BatchWords.time(timestamp));
        }
    }

    /** The checksum is that of all that stands behind it. */
    private void checksum(ByteReader in, RecordBatch batch) {
        String name = batch.magic() < 2 ? "CRC-32" : "CRC-32C";
        long found = (Long) tree.current().value;
        OpenNode crc = tree.current();
        crc.text = hex(found);
        if (isTruncated) {
            crc.note = name + " of the bytes that follow; not verified, because they are truncated";
            return;
        }
        Checksum checksum = batch.magic() < 2 ? new CRC32() : new CRC32C();
        checksum.update(in.copy().readByteBuffer(in.remaining()));
        crc.note = "valid " + name + " of the bytes that follow";
        if (found != checksum.getValue()) {
            crc.note = "expected " + hex(checksum.getValue()) + ", the " + name + " of the bytes that follow";
            tree.mark(in.malformed(crc.note));
        }
    }

    private static String hex(long checksum) {
        return "0x" + HexFormat.of().toHexDigits(checksum, 8);
    }
}

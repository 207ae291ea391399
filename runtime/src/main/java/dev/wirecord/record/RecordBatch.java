package dev.wirecord.record;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.io.BigEndian;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A batch of records as brokers store and send it. The fields of its header are read from the bytes on each call, and
 * the records are parsed during iteration. Magic 2 is the record batch of KIP-98. Magic 0 and 1 are the older messages,
 * which old logs still have; an uncompressed one is a batch of one record, and a compressed one contains other
 * messages.
 *
 * <p>Only the length and the magic have been checked when {@link Records} returns a batch. The checksum is verified once,
 * when the records are first read; reading the header or forwarding the bytes does not verify it. A batch shares the bytes
 * it was read from, and is safe for use by many threads as long as the bytes do not change.
 */
public abstract sealed class RecordBatch implements Iterable<Record> permits DefaultBatch, LegacyBatch {

    /** The batch from {@link #start} on; only its header in a {@link BufferBatch}. */
    final byte[] bytes;

    final int start;
    final int size;
    final int position;
    final FieldBudget budget;

    /** The offset that the offsets within a {@link Record} are counted from. */
    final long offsetOrigin;

    /** How many bytes of the budget the batch has used. Only the budget reads and writes it. */
    int spent;

    // Not volatile, because a thread that misses the update only verifies the checksum again.
    private boolean isVerified;

    private boolean ignoresChecksum;

    RecordBatch(byte[] bytes, int start, int size, int position, FieldBudget budget) {
        this.bytes = bytes;
        this.start = start;
        this.size = size;
        this.position = position;
        this.budget = budget;
        this.offsetOrigin = int64(BatchHeader.BASE_OFFSET);
    }

    /** The byte at which the batch begins, counted from the first byte of the {@link Records}. */
    public final int position() {
        return position;
    }

    /** The size of the batch in bytes, including its header. */
    public final int sizeInBytes() {
        return size;
    }

    /** The bytes of the batch, as a read-only view with its own position. */
    public final ByteBuffer buffer() {
        return slice(0, size);
    }

    /** Returns a read-only view of a part of the batch; {@code from} is relative to its first byte. */
    ByteBuffer slice(int from, int length) {
        return HeaderSection.slice(bytes, start + from, length);
    }

    /** Returns an array that holds the whole batch from {@link #start} on. */
    byte[] array() {
        return bytes;
    }

    /** The format: 2 for record batches, 0 or 1 for the older messages. */
    public final int magic() {
        return int8(BatchHeader.MAGIC);
    }

    /** All bits of the attributes; magic 2 has 16, the others 8. */
    public abstract int attributes();

    /**
     * How the records are compressed.
     *
     * @throws CorruptBatchException when the attributes have a number that is not a compression
     */
    public final Compression compression() {
        Compression compression = Compression.ofAttributes(attributes());
        if (compression == null || (compression == Compression.ZSTD && magic() < 2)) {
            throw corrupt(
                    "compression type " + (attributes() & BatchHeader.COMPRESSION_MASK) + " is invalid for magic "
                            + magic(),
                    -1);
        }
        return compression;
    }

    /** Whether the timestamps are from the producer or the broker. */
    public abstract TimestampType timestampType();

    /** Whether the batch belongs to a transaction (KIP-98). */
    public abstract boolean isTransactional();

    /** Whether the records are for the client itself, such as the end of a transaction, and never for its users. */
    public abstract boolean isControl();

    /**
     * The first offset of the batch, whose record may have been compacted away. Producers write 0. Before magic 2 it is
     * the offset of the first record, and a compressed batch is decompressed to find it.
     */
    public abstract long baseOffset();

    /** The last offset of the batch, whose record may have been compacted away. */
    public abstract long lastOffset();

    /** The epoch of the leader that appended the batch; -1 from producers and before magic 2. */
    public abstract int partitionLeaderEpoch();

    /**
     * The timestamp that those of the records are counted from. It is that of the first record, or the {@link
     * #deleteHorizon}; -1 when the batch was written empty, and in magic 0. In magic 1 it is the timestamp of the
     * message.
     */
    public abstract long baseTimestamp();

    /** The largest timestamp, in milliseconds since 1970, or the time of the append; -1 when there is none. */
    public abstract long maxTimestamp();

    /**
     * The time, in milliseconds since 1970, from which tombstones and transaction markers in the batch may be compacted
     * away (KIP-534); usually empty.
     */
    public abstract OptionalLong deleteHorizon();

    /** The id of an idempotent or transactional producer; -1 when there is none. */
    public abstract long producerId();

    /** The epoch of the producer id; -1 when there is none. */
    public abstract short producerEpoch();

    /** The sequence number of the record at the base offset; -1 when there is none. */
    public abstract int baseSequence();

    /** The sequence number of the record at the last offset; -1 when there is none. */
    public abstract int lastSequence();

    /**
     * The number of records that the header claims; before magic 2 a compressed batch is decompressed to count them. It
     * has not been compared with the records, so do not allocate memory based on it.
     */
    public abstract int recordCount();

    /** The checksum in the batch, unsigned: CRC-32C, or CRC-32 before magic 2. */
    public abstract long checksum();

    /** Whether the checksum matches the bytes. It does not cover the base offset and the leader epoch. */
    public boolean isChecksumValid() {
        boolean isValid = computeChecksum() == checksum();
        isVerified = isValid;
        return isValid;
    }

    abstract long computeChecksum();

    /** Notes that the checksum has just been computed from these bytes. */
    final RecordBatch markVerified() {
        isVerified = true;
        return this;
    }

    /**
     * Checks the header and the checksum without reading the records, for a program that stores a batch or acts on its
     * header alone.
     *
     * @return this batch
     * @throws CorruptBatchException when one of them is wrong
     */
    public final RecordBatch requireValid() {
        requireValidChecksum();
        requireValidHeader();
        return this;
    }

    private void requireValidChecksum() {
        if (!isVerified && !isChecksumValid()) {
            throw corrupt("checksum mismatch: the stored CRC is " + String.format(Locale.ROOT, "%08x", checksum()), -1);
        }
    }

    /**
     * Returns a view of this batch whose records can be read even if a checksum is wrong, for a tool that shows damaged data.
     * {@link #requireValid} and {@link #withoutCompression} still verify it.
     */
    public final RecordBatch ignoringChecksum() {
        RecordBatch view = duplicate();
        view.spent = spent;
        view.ignoresChecksum = true;
        return view;
    }

    /** Returns another instance for the same bytes. */
    abstract RecordBatch duplicate();

    final boolean ignoresChecksum() {
        return ignoresChecksum;
    }

    /** Verifies the checksum before the contents are used, unless the program has chosen to ignore it. */
    final void verify() {
        if (!ignoresChecksum) {
            requireValidChecksum();
        }
    }

    abstract void requireValidHeader();

    /**
     * Returns the bytes that the records are parsed from: those after the header, decompressed if they are compressed.
     * Before magic 2 they are the decompressed value of a compressed message, or the whole of an uncompressed one.
     *
     * @return a read-only view with its own position
     * @throws CorruptBatchException when the checksum is wrong, or they cannot be decompressed within the limits
     * @throws dev.wirecord.error.MissingLibraryException when they are compressed and the library is missing
     */
    public abstract ByteBuffer decompressed();

    /**
     * Verifies the checksums and returns this batch without compression, unless that is larger than a limit. To limit a
     * whole request, subtract the {@link #sizeInBytes} of each result from what the next batch may use. A compressed batch
     * of magic 0 or 1 becomes one of magic 2.
     *
     * @param maxBytes the maximum size of the result; it replaces the {@link DecompressionLimits} of the records
     * @return empty as soon as decompression exceeds {@code maxBytes}
     * @throws IllegalArgumentException if {@code maxBytes} is negative
     * @throws CorruptBatchException if a checksum, the header or the compressed data is invalid
     * @throws dev.wirecord.error.InvalidValueException if messages of magic 0 or 1 cannot be converted
     * @throws dev.wirecord.error.MissingLibraryException if the library for the compression is missing
     */
    public final Optional<RecordBatch> withoutCompression(int maxBytes) {
        return BatchDecompressor.decompress(this, maxBytes);
    }

    /**
     * Returns a copy with another base offset, in memory of its own. The records are neither parsed nor recompressed.
     *
     * @throws IllegalArgumentException if the offset is negative, or the last offset would exceed 63 bits
     * @throws dev.wirecord.error.InvalidValueException if the magic is not 2
     */
    public final RecordBatch withBaseOffset(long baseOffset) {
        byte[] copy = new byte[size];
        copyTo(ByteBuffer.wrap(copy), baseOffset, partitionLeaderEpoch());
        return new DefaultBatch(copy, 0, size, 0, budget);
    }

    /**
     * Copies this batch into a log with the base offset and leader epoch that a broker assigns, and advances the position of
     * {@code target}. The records are neither parsed nor recompressed, and this batch does not change. The checksum does not
     * cover these two fields, and is not verified.
     *
     * @throws IllegalArgumentException if the offset is negative, or the last offset would exceed 63 bits
     * @throws dev.wirecord.error.InvalidValueException if the magic is not 2
     * @throws java.nio.BufferOverflowException if the batch does not fit. After any exception, {@code target} is unchanged
     */
    public final void copyTo(ByteBuffer target, long baseOffset, int partitionLeaderEpoch) {
        copyTo(target, baseOffset, partitionLeaderEpoch, timestampType(), maxTimestamp());
    }

    /**
     * Copies this batch as {@link #copyTo(ByteBuffer, long, int)} does, and also sets its timestamp type and max timestamp.
     * With {@link TimestampType#LOG_APPEND_TIME}, consumers get {@code maxTimestamp} as the timestamp of every record.
     *
     * @throws IllegalArgumentException if the type is {@link TimestampType#NONE}
     * @throws CorruptBatchException if the checksum must be updated and was invalid, which the new one would hide
     */
    public final void copyTo(
            ByteBuffer target,
            long baseOffset,
            int partitionLeaderEpoch,
            TimestampType timestampType,
            long maxTimestamp) {
        BatchCopier.copy(this, target, baseOffset, partitionLeaderEpoch, timestampType, maxTimestamp);
    }

    /**
     * Returns the records as objects, which stay valid.
     *
     * @return an iterator that throws {@link CorruptBatchException} at the first record that is not one
     * @throws CorruptBatchException when the checksum or the header is wrong
     * @throws dev.wirecord.error.MissingLibraryException when the records are compressed and the library is missing
     */
    @Override
    public final Iterator<Record> iterator() {
        return new RecordIterator(this, open());
    }

    /**
     * Returns a cursor before the first record, which reads the records without creating an object for each.
     *
     * @throws CorruptBatchException when the checksum or the header is wrong
     * @throws dev.wirecord.error.MissingLibraryException when the records are compressed and the library is missing
     */
    public final RecordCursor cursor() {
        return new RecordCursor(this, open());
    }

    /** Checks the checksum and the header, and gets ready to read the records. */
    abstract OpenedRecords open();

    final int int8(int field) {
        return bytes[start + field];
    }

    final int int32(int field) {
        return BigEndian.getInt(bytes, start + field);
    }

    final long int64(int field) {
        return BigEndian.getLong(bytes, start + field);
    }

    /** An error in this batch; -1 when it is not about a record. */
    final CorruptBatchException corrupt(String reason, int recordIndex) {
        return new CorruptBatchException(reason, position, offsetOrigin, recordIndex, checksum());
    }

    @Override
    public String toString() {
        return "RecordBatch[magic " + magic() + ", offset " + offsetOrigin + ", " + size + " bytes]";
    }
}

package dev.wirecord.error;

import java.util.OptionalInt;
import java.util.OptionalLong;

/** Thrown when the bytes of a record batch do not match its header or the format. */
public final class CorruptBatchException extends KafkaCodecException {

    private static final long serialVersionUID = 1L;

    private final String reason;
    private final int position;
    private final long baseOffset;
    private final int recordIndex;
    private final long checksum;
    private final boolean hasChecksum;

    /**
     * Creates an error.
     *
     * @param reason what was expected and what was found
     * @param position the byte at which the batch begins, counted from the first byte of the records
     * @param baseOffset the value of the batch's first eight bytes: its base offset, or the offset of a message before
     *     magic 2
     * @param recordIndex the record that is wrong, counted from 0; -1 when the batch itself is wrong
     */
    public CorruptBatchException(String reason, int position, long baseOffset, int recordIndex) {
        this(reason, position, baseOffset, recordIndex, -1);
    }

    /**
     * Creates an error that identifies its batch.
     *
     * @param checksum the CRC in the batch's header, or -1 if the header cannot be read
     */
    public CorruptBatchException(String reason, int position, long baseOffset, int recordIndex, long checksum) {
        super("batch at byte " + position + ", offset " + baseOffset
                + (recordIndex < 0 ? "" : ", record " + recordIndex) + ": " + reason);
        this.reason = reason;
        this.position = position;
        this.baseOffset = baseOffset;
        this.recordIndex = recordIndex;
        this.checksum = checksum;
        this.hasChecksum = checksum >= 0;
    }

    /** What was expected and what was found. */
    public String reason() {
        return reason;
    }

    /** The byte at which the batch begins, counted from the first byte of the records. */
    public int position() {
        return position;
    }

    /** The value of the batch's first eight bytes: its base offset, or the offset of a message before magic 2. */
    public long baseOffset() {
        return baseOffset;
    }

    /** The record that is wrong, counted from 0; empty when the batch itself is wrong. */
    public OptionalInt recordIndex() {
        return recordIndex < 0 ? OptionalInt.empty() : OptionalInt.of(recordIndex);
    }

    /**
     * Returns the CRC in the batch's header, which tells the batch apart from those at the same position and offset in other
     * partitions; empty if the header cannot be read.
     */
    public OptionalLong checksum() {
        return hasChecksum ? OptionalLong.of(checksum) : OptionalLong.empty();
    }
}

package dev.wirecord.net.mock.log;

/**
 * An aborted transaction, whose records read_committed consumers skip.
 *
 * @param producerId the producer id
 * @param firstOffset the offset of its first record in this partition
 * @param lastOffset the offset of its abort marker
 */
public record AbortedTransaction(long producerId, long firstOffset, long lastOffset) {}

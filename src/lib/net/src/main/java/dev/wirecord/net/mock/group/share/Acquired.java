package dev.wirecord.net.mock.group.share;

/**
 * A contiguous range of records that a member has acquired.
 *
 * @param first the first offset
 * @param last the last offset
 * @param deliveries the delivery count, including this delivery
 */
public record Acquired(long first, long last, int deliveries) {}

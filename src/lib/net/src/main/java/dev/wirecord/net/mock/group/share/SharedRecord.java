package dev.wirecord.net.mock.group.share;

/**
 * A record that has been delivered to a share group.
 *
 * @param offset its offset
 * @param deliveries its delivery count
 * @param state its delivery state
 */
public record SharedRecord(long offset, int deliveries, DeliveryState state) {}

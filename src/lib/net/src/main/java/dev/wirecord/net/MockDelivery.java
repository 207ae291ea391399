package dev.wirecord.net;

/**
 * A record that a {@link MockBroker} has delivered to a share group.
 *
 * @param partition the record's partition
 * @param offset its offset in the partition
 * @param count its delivery count
 * @param state its delivery state
 */
public record MockDelivery(int partition, long offset, int count, State state) {

    /** The delivery state of a record. */
    public enum State {
        /** A member holds the record's acquisition lock. */
        ACQUIRED,
        /** A member released the record or its lock expired, so it can be delivered again. */
        RELEASED,
        /** A member acknowledged the record as processed. */
        ACCEPTED,
        /** A member rejected the record, or it reached the delivery count limit. */
        REJECTED
    }

    /** Returns partition, offset, state and delivery count, such as {@code "0@17 ACCEPTED after 2"}. */
    @Override
    public String toString() {
        return partition + "@" + offset + " " + state + " after " + count;
    }
}

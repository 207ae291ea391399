package dev.wirecord.net.mock.group.share;

/** The delivery state of a record in a share group. */
public enum DeliveryState {
    /** A member holds the acquisition lock. */
    ACQUIRED,
    /** The record was released, and can be delivered again. */
    RELEASED,
    /** A member acknowledged the record as processed. */
    ACCEPTED,
    /** A member rejected the record, or it reached the delivery count limit. */
    REJECTED
}

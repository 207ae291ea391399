package dev.wirecord.net.mock;

/** Implements a group of related broker APIs, and owns their state. */
public interface ApiHandler {

    /** Registers its request handlers. Called once. */
    void serve(Apis apis);

    /** Clears all state, as if the broker had just started. No request is pending afterwards. */
    void reset();

    /** Called when a broker starts or restarts. */
    default void started(int broker) {}

    /** Called when a broker stops, and so loses its in-memory state. */
    default void stopped(int broker) {}
}

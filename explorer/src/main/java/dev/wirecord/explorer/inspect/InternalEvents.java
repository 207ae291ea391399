package dev.wirecord.explorer.inspect;

/** Identifies the events that only the command gets. {@link ConnectionEvent} is reachable from the released API. */
public final class InternalEvents {

    private InternalEvents() {}

    /** Returns whether the broker closed or reset the connection after a Produce request with acks=0. */
    public static boolean isAcksZeroDisconnect(ConnectionEvent event) {
        return event.kind().equals("CLOSED_BY_BROKER");
    }
}

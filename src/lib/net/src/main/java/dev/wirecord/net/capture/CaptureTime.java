package dev.wirecord.net.capture;

/**
 * A position in a capture, which never runs backwards even if timestamps do.
 *
 * @param packets the number of TCP packets read
 * @param millis the capture time elapsed
 */
record CaptureTime(long packets, long millis) {

    /** Packets are assumed to be reordered by less than this many packets, or by less than {@link #REORDER_MILLIS}. */
    static final int REORDER_PACKETS = 32;

    static final int REORDER_MILLIS = 250;

    /** Returns whether a timeout has elapsed. Timestamps alone do not count, because reordered packets can be far apart in time. */
    boolean isAfter(CaptureTime start, int timeoutMillis) {
        return packets - start.packets >= REORDER_PACKETS && millis - start.millis >= timeoutMillis;
    }
}

package dev.wirecord.netty;

/**
 * Counts the calls of a connection that are in flight, and their bytes. A call is in flight while anything holds it: its
 * missing response, or a forwarded frame that has not been released. The latter is what limits requests with acks=0.
 */
final class InFlightLimits {

    private final int maxRequests;
    private final long maxBytes;
    private int requests;
    private long bytes;

    InFlightLimits(int maxRequests, long maxBytes) {
        this.maxRequests = maxRequests;
        this.maxBytes = maxBytes;
    }

    /** Returns whether another call may start, whatever its size: a frame above the limit must not wait forever. */
    boolean hasRoom() {
        return requests < maxRequests && bytes < maxBytes;
    }

    void hold(ClientCall call) {
        if (call.holds++ == 0) {
            requests++;
            bytes += call.countedBytes;
        }
    }

    void addBytes(ClientCall call, int count) {
        call.countedBytes += count;
        if (call.holds > 0) {
            bytes += count;
        }
    }

    void drop(ClientCall call) {
        if (--call.holds == 0) {
            requests--;
            bytes -= call.countedBytes;
        }
    }
}

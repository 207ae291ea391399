package dev.wirecord.netty;

import dev.wirecord.net.internal.limits.ResponseSizes;

/**
 * Counts the calls of a connection that are in flight, and their bytes. A call is in flight while anything holds it: its
 * unwritten response, a forwarded frame that has not been released, which is what limits requests with acks=0, or a filter
 * that is still running.
 */
final class InFlightLimits {

    /** The default limit, and what a response that {@linkplain ResponseSizes#canBeLarge can be large} is assumed to take. */
    static final long DEFAULT_BYTES = 8 << 20;

    /** The default number of requests fills the default limit with responses of this size. */
    private static final int SMALL_RESPONSE_BYTES = 64 << 10;

    /** What has been counted for one call. */
    static final class Usage {
        private final boolean canBeLarge;
        private int holds;
        private long bytes;
        private long requestBytes;
        private long receivedBytes;
        private long oversizedBytes;
        private long addedBytes;

        Usage(int apiKey, int requestBytes) {
            this.canBeLarge = ResponseSizes.canBeLarge(apiKey);
            this.bytes = requestBytes;
            this.requestBytes = requestBytes;
        }
    }

    private final int maxRequests;
    private final long maxBytes;

    private int requests;
    private long bytes;

    /** For the large responses whose final size is not known yet. */
    private long reservedBytes;

    /** The part of the bytes that is in responses which should have been small. */
    private long oversizedBytes;

    /** The part of the bytes that filters have added to responses. */
    private long addedBytes;

    InFlightLimits(int maxRequests, long maxBytes) {
        this.maxRequests = maxRequests;
        this.maxBytes = maxBytes;
    }

    /** Returns whether a call may start, whatever its size: a frame above the limit must not wait forever. */
    boolean hasRoomFor(Usage call) {
        return requests < maxRequests && bytes + (call.canBeLarge ? reservedBytes : 0) < maxBytes;
    }

    /** Returns whether the filters may get responses that cannot be written yet, which they might enlarge. */
    boolean hasRoomToFilterResponses() {
        return addedBytes < maxBytes;
    }

    /** Counts a call, and holds it once. */
    void start(Usage call) {
        call.holds = 1;
        requests++;
        bytes += call.bytes;
        reservedBytes += call.canBeLarge ? DEFAULT_BYTES : 0;
    }

    /** Counts a request that leaves the filters, as far as they have enlarged it. Encrypted records no longer compress. */
    void forwarded(Usage call, int size) {
        long growth = Math.max(0, size - call.requestBytes);
        call.requestBytes += growth;
        call.bytes += growth;
        bytes += growth;
    }

    /**
     * Counts a response of the broker, which may be to a filter's own request.
     *
     * @throws IllegalStateException if such responses were expected to be small, and so many are not that they exceed the limit
     */
    void received(Usage call, int apiKey, int size) {
        if (size > SMALL_RESPONSE_BYTES && !ResponseSizes.canBeLarge(apiKey)) {
            // Their requests have been forwarded, so no back pressure is left.
            if (oversizedBytes >= Math.max(maxBytes, DEFAULT_BYTES)) {
                throw new IllegalStateException("unusually large responses to pipelined requests of API key " + apiKey
                        + " take " + oversizedBytes + " bytes, which exceeds maxInFlightBytes");
            }
            call.oversizedBytes += size;
            oversizedBytes += size;
        }
        call.receivedBytes += size;
        call.bytes += size;
        bytes += size;
    }

    /** Counts the response that leaves the filters, as far as it is larger than what they got. */
    void filtered(Usage call, int size) {
        reservedBytes -= call.canBeLarge ? DEFAULT_BYTES : 0;
        call.addedBytes = Math.max(0, size - call.receivedBytes);
        call.bytes += call.addedBytes;
        addedBytes += call.addedBytes;
        bytes += call.addedBytes;
    }

    /** Adds a hold to a call that has one. */
    void hold(Usage call) {
        call.holds++;
    }

    void drop(Usage call) {
        if (--call.holds == 0) {
            requests--;
            bytes -= call.bytes;
            oversizedBytes -= call.oversizedBytes;
            addedBytes -= call.addedBytes;
        }
    }
}

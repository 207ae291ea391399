package dev.wirecord.net.filter;

import java.time.Duration;

/**
 * The measurements of one finished request of a client.
 *
 * <p>A filter's own requests are not reported, nor are frames that exceed {@code maxRequestBytes} or whose header
 * cannot be read. Metrics need no filter, and do not stop a proxy from streaming.
 *
 * @param apiKey the API key; -1 for a frame without a request header, such as a raw SASL token
 * @param apiVersion the API version; -1 if the key is
 * @param requestBytes the size of the client's frame, with its size prefix
 * @param responseBytes the size of the frame that was written to the client, with its size prefix; 0 if there was none
 * @param latency the time from reading the request until its response was written, or until it ended without one
 * @param outcome how the request ended
 */
public record RequestMetrics(
        int apiKey, int apiVersion, int requestBytes, int responseBytes, Duration latency, Outcome outcome) {

    /** How a request ended. */
    public enum Outcome {
        /** The client got a response that is not a rejection. Error codes inside a record are not inspected. */
        RESPONDED,
        /** The request was handled and expects no response: Produce with {@code acks=0}. */
        NO_RESPONSE,
        /** A filter or handler failed, or the request could not be decoded. The client got an error or was disconnected. */
        FAILED,
        /** The filters exceeded their timeout, or the call ended because it was cancelled. The client was disconnected or, for a few APIs, got REQUEST_TIMED_OUT. */
        TIMED_OUT,
        /** The connection closed instead of a response. */
        DISCONNECTED,
        /**
         * The client got the error with which a filter or handler {@linkplain FilterContext#reject rejected} the whole request. That
         * includes the calls that an overloaded handler throttles, and the calls of custom APIs that an upstream server rejects.
         */
        REJECTED
    }
}

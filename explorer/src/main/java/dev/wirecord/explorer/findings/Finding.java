package dev.wirecord.explorer.findings;

/**
 * One incident in the traffic. Names in its sentences are escaped.
 *
 * @param kind the category, which also ranks it
 * @param message the problem first, then to whom it happened, where and how often
 * @param advice the likely cause, or what to check
 * @param tally the occurrences
 * @param evidence the filters that list them
 */
public record Finding(Kind kind, String message, String advice, Tally tally, Evidence evidence) {

    /** The categories, worst first, and causes before their symptoms. The names appear in JSON output, so they must not change. */
    public enum Kind {
        BROKER_UNREACHABLE,
        TLS_MISMATCH,
        TLS_ALERT,
        SASL_MISMATCH,
        AUTHENTICATION_FAILED,
        API_UNSUPPORTED,
        METADATA_CONFLICT,
        NO_RESPONSE,
        BROKER_NOT_CONTACTED,
        ERROR,
        MALFORMED_MESSAGE,
        DISCONNECTED,
        POLL_TIMEOUT,
        MEMBER_EVICTED,
        TOPIC_UNASSIGNED,
        CONSUMER_STALLED,
        RETRIABLE_ERROR,
        REBALANCE_LOOP,
        SLOW_RESPONSE,
        THROTTLED,
        CONNECTION_FAILED
    }
}

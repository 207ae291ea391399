package dev.wirecord.explorer.inspect;

/**
 * A reason why an exchange could not be decoded completely.
 *
 * @param kind the category
 * @param message a lower-case phrase that quotes no payload
 */
public record Problem(Kind kind, String message) {

    /** The categories of problems. */
    public enum Kind {
        MALFORMED_REQUEST,
        MALFORMED_RESPONSE,
        TRUNCATED_REQUEST,
        TRUNCATED_RESPONSE,
        UNKNOWN_API,
        UNKNOWN_VERSION
    }

    static final Problem MALFORMED_REQUEST = new Problem(Kind.MALFORMED_REQUEST, "malformed request");
    static final Problem MALFORMED_RESPONSE = new Problem(Kind.MALFORMED_RESPONSE, "malformed response");

    static Problem truncatedRequest(int captured) {
        return new Problem(Kind.TRUNCATED_REQUEST, "request truncated to " + captured + " bytes");
    }

    static Problem truncatedResponse(int captured) {
        return new Problem(Kind.TRUNCATED_RESPONSE, "response truncated to " + captured + " bytes");
    }
}

package dev.wirecord.junit;

/** What goes wrong with a request. When runs are capped, earlier kinds are preferred. */
enum FaultKind {
    /** The broker rejects the request with an error that the client does not retry. */
    FATAL_ERROR("fatal error"),
    /** The request takes effect, and the response has an error that the client does not retry. */
    FATAL_ERROR_AFTER_HANDLING("fatal error after handling"),
    /** The broker handles the request, and the connection closes before the response. */
    LOST_RESPONSE("lost response"),
    /** The broker rejects this request and the following ones for a period. */
    OUTAGE("outage"),
    /** The group coordinator removes the member just before its commit. */
    FENCED_MEMBER("fenced member"),
    /** The broker handles this request and the following ones for a period, and no response arrives. */
    RESPONSE_OUTAGE("outage of responses"),
    /** The partition gets another leader just before the request. */
    LEADER_MOVE("leader move"),
    /** The broker rejects the request with a retriable error. */
    ERROR("retriable error"),
    /** The request takes effect, and the response has a retriable error. */
    ERROR_AFTER_HANDLING("retriable error after handling");

    private final String description;

    FaultKind(String description) {
        this.description = description;
    }

    String description() {
        return description;
    }

    boolean isFatal() {
        return this == FATAL_ERROR || this == FATAL_ERROR_AFTER_HANDLING;
    }

    boolean isErrorAfterHandling() {
        return this == ERROR_AFTER_HANDLING || this == FATAL_ERROR_AFTER_HANDLING;
    }

    boolean isOutage() {
        return this == OUTAGE || this == RESPONSE_OUTAGE;
    }
}

package dev.wirecord.junit;

/** What goes wrong with a request. When runs are capped, earlier kinds are preferred. */
enum FaultKind {
    /** The broker rejects the request with an error that the client does not retry. */
    FATAL_ERROR("fatal error"),
    /** The request takes effect, and the response has an error that the client does not retry. */
    FATAL_ERROR_AFTER_HANDLING("fatal error after handling"),
    /** The leader acknowledges the records, and fails before a follower has copied them. */
    UNREPLICATED_WRITE("leader failure after acknowledgement"),
    /** The broker handles the request, and the connection closes before the response. */
    LOST_RESPONSE("lost response"),
    /** The broker rejects this request and the following ones for a period. */
    OUTAGE("outage"),
    /** The group coordinator removes the member just before its commit. */
    FENCED_MEMBER("fenced member"),
    /** The commit of a classic group's member arrives during a rebalance. */
    REBALANCE_AT_COMMIT("rebalance"),
    /** The group coordinator removes a member that has just got its first record. */
    REBALANCE_AFTER_DELIVERY("rebalance after delivery"),
    /** Another member joins the group, takes half of the partitions of a member that has just got records, and leaves. */
    ROLLING_DEPLOYMENT("rolling deployment"),
    /** The same, for the partitions that the member keeps in {@link #ROLLING_DEPLOYMENT}. */
    ROLLING_DEPLOYMENT_OTHER_HALF("rolling deployment, other half"),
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

    /** Returns whether a sweep injects this kind. */
    boolean isEnabled(FaultSweep sweep) {
        boolean isStrictOnly = this == UNREPLICATED_WRITE
                || this == REBALANCE_AT_COMMIT
                || this == REBALANCE_AFTER_DELIVERY
                || this == ROLLING_DEPLOYMENT
                || this == ROLLING_DEPLOYMENT_OTHER_HALF;
        return sweep.strict() || (!isStrictOnly && (!isFatal() || sweep.fatalErrors()));
    }

    boolean movesLeader() {
        return this == LEADER_MOVE || this == UNREPLICATED_WRITE;
    }

    /** Returns whether the fault exists to cause a redelivery. */
    boolean redelivers() {
        return this == FENCED_MEMBER || this == REBALANCE_AFTER_DELIVERY;
    }

    boolean isErrorAfterHandling() {
        return this == ERROR_AFTER_HANDLING || this == FATAL_ERROR_AFTER_HANDLING;
    }

    boolean isOutage() {
        return this == OUTAGE || this == RESPONSE_OUTAGE;
    }
}

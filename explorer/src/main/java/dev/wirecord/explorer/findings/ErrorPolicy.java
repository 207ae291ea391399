package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explorer.inspect.DecodedExchange;

/** Decides when an error code is a finding. */
enum ErrorPolicy {
    /** Never: it is a step of the protocol, or reports that there was nothing to do. */
    ROUTINE,
    /** If it persists: healthy clients get it again and again, but briefly. */
    RECURRING,
    /** Unless a retry soon succeeds: healthy clients get it when they start, or when a leader or coordinator moves. */
    TRANSIENT,
    /** Always. */
    FAILURE;

    static ErrorPolicy of(KafkaError error, DecodedExchange exchange) {
        int apiKey = exchange.details().apiKey();
        // Clients fall back to a lower ApiVersions version, and to DescribeGroups for a classic group.
        boolean isFallback = (error == KafkaError.UNSUPPORTED_VERSION || error == KafkaError.GROUP_ID_NOT_FOUND)
                && (apiKey == ApiKeys.API_VERSIONS || apiKey == ApiKeys.CONSUMER_GROUP_DESCRIBE);
        ErrorPolicy policy = isFallback ? ROUTINE : of(error);
        // Brokers learn the new state from the metadata log, so they need not retry: a follower may now be the leader.
        return policy != ROUTINE && isStaleState(error) && Role.isInterBroker(exchange) ? RECURRING : policy;
    }

    /** Returns whether two brokers can cause an error merely by applying the same change at different times. */
    private static boolean isStaleState(KafkaError error) {
        return switch (error) {
            case OFFSET_OUT_OF_RANGE,
                    INCONSISTENT_TOPIC_ID,
                    INVALID_UPDATE_VERSION,
                    INELIGIBLE_REPLICA,
                    STALE_BROKER_EPOCH,
                    STALE_CONTROLLER_EPOCH -> true;
            default -> of(error) == TRANSIENT;
        };
    }

    static ErrorPolicy of(KafkaError error) {
        return switch (error) {
            case MEMBER_ID_REQUIRED,
                    REBALANCE_IN_PROGRESS,
                    DUPLICATE_SEQUENCE_NUMBER,
                    TOPIC_ALREADY_EXISTS,
                    ELECTION_NOT_NEEDED,
                    NEW_LEADER_ELECTED,
                    OFFSET_MOVED_TO_TIERED_STORAGE,
                    UNKNOWN_SUBSCRIPTION_ID -> ROUTINE;
            case CONCURRENT_TRANSACTIONS,
                    UNSTABLE_OFFSET_COMMIT,
                    STALE_MEMBER_EPOCH,
                    FETCH_SESSION_ID_NOT_FOUND,
                    INVALID_FETCH_SESSION_EPOCH,
                    FETCH_SESSION_TOPIC_ID_ERROR,
                    SHARE_SESSION_NOT_FOUND,
                    INVALID_SHARE_SESSION_EPOCH -> RECURRING;
            case UNKNOWN_TOPIC_OR_PARTITION,
                    UNKNOWN_TOPIC_ID,
                    LEADER_NOT_AVAILABLE,
                    NOT_LEADER_OR_FOLLOWER,
                    FENCED_LEADER_EPOCH,
                    UNKNOWN_LEADER_EPOCH,
                    OFFSET_NOT_AVAILABLE,
                    REPLICA_NOT_AVAILABLE,
                    NOT_COORDINATOR,
                    COORDINATOR_NOT_AVAILABLE,
                    COORDINATOR_LOAD_IN_PROGRESS,
                    NOT_CONTROLLER -> TRANSIENT;
            default -> FAILURE;
        };
    }

    /** Returns the rank of an error's finding. An evicted member rejoins by itself, although Kafka does not call that retriable. */
    static Finding.Kind kind(KafkaError error) {
        return switch (error) {
            case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION, FENCED_MEMBER_EPOCH, STALE_MEMBER_EPOCH ->
                Finding.Kind.RETRIABLE_ERROR;
            default -> error.isRetriable() ? Finding.Kind.RETRIABLE_ERROR : Finding.Kind.ERROR;
        };
    }
}

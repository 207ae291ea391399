package dev.wirecord.explorer.names;

import java.util.Map;

/** Error names that current Kafka does not use. */
final class OtherErrorNames {

    /** Kafka's names of earlier releases, and those of librdkafka, as far as they differ. */
    private static final Map<String, String> OTHER_NAMES = Map.ofEntries(
            Map.entry("UNKNOWN", "UNKNOWN_SERVER_ERROR"),
            Map.entry("NO_ERROR", "NONE"),
            Map.entry("INVALID_MSG", "CORRUPT_MESSAGE"),
            Map.entry("UNKNOWN_TOPIC_OR_PART", "UNKNOWN_TOPIC_OR_PARTITION"),
            Map.entry("INVALID_MSG_SIZE", "INVALID_FETCH_SIZE"),
            Map.entry("NOT_LEADER_FOR_PARTITION", "NOT_LEADER_OR_FOLLOWER"),
            Map.entry("NotLeaderForPartitionException", "NOT_LEADER_OR_FOLLOWER"),
            Map.entry("MSG_SIZE_TOO_LARGE", "MESSAGE_TOO_LARGE"),
            Map.entry("STALE_CTRL_EPOCH", "STALE_CONTROLLER_EPOCH"),
            Map.entry("GROUP_LOAD_IN_PROGRESS", "COORDINATOR_LOAD_IN_PROGRESS"),
            Map.entry("GroupLoadInProgressException", "COORDINATOR_LOAD_IN_PROGRESS"),
            Map.entry("GROUP_COORDINATOR_NOT_AVAILABLE", "COORDINATOR_NOT_AVAILABLE"),
            Map.entry("GroupCoordinatorNotAvailableException", "COORDINATOR_NOT_AVAILABLE"),
            Map.entry("NOT_COORDINATOR_FOR_GROUP", "NOT_COORDINATOR"),
            Map.entry("NotCoordinatorForGroupException", "NOT_COORDINATOR"),
            Map.entry("TOPIC_EXCEPTION", "INVALID_TOPIC_EXCEPTION"));

    private OtherErrorNames() {}

    /** The name that Kafka has today for another one; the name itself when it is none of them. */
    static String today(String name) {
        return OTHER_NAMES.entrySet().stream()
                .filter(each -> CopiedNames.joined(each.getKey()).equalsIgnoreCase(name))
                .map(each -> CopiedNames.joined(each.getValue()))
                .findFirst()
                .orElse(name);
    }
}

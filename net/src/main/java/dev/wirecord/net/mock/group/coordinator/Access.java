package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.Coordination;
import dev.wirecord.net.mock.Refusal;
import dev.wirecord.net.mock.group.Groups;

/** Gives a request access to the groups if it was sent to their coordinator. */
record Access(Cluster cluster, Groups groups, Expulsions expulsions, Heartbeats heartbeats) {

    /** Returns NONE if the broker is the group's coordinator, or else the error that redirects the client. */
    KafkaError check(Caller caller, String groupId) {
        return cluster.isCoordinator(caller.broker(), Coordination.GROUP, groupId)
                ? KafkaError.NONE
                : KafkaError.NOT_COORDINATOR;
    }

    /**
     * Returns the groups for a request about one of them.
     *
     * @throws Refusal if another broker is the coordinator of the group
     */
    Groups require(Caller caller, String groupId) {
        if (check(caller, groupId) != KafkaError.NONE) {
            throw new Refusal(
                    KafkaError.NOT_COORDINATOR, "this broker is not the coordinator of group \"" + groupId + "\"");
        }
        return groups;
    }

    /** Returns the groups like {@link #require}, and also rejects an empty group id. */
    Groups requireNamed(Caller caller, String groupId) {
        if (groupId.isEmpty()) {
            throw new Refusal(KafkaError.INVALID_GROUP_ID, "group id must not be empty");
        }
        return require(caller, groupId);
    }
}

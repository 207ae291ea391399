package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.Coordination;
import dev.wirecord.net.mock.Refusal;
import dev.wirecord.net.mock.group.Groups;
import java.util.function.Function;

/** Lets one request at a time use the groups, if it came to the right broker. */
record Access(Cluster cluster, Groups groups, Expulsions expulsions) {

    /** Whether a broker is the one to ask about a group: NONE, or the error that sends the client to the right one. */
    KafkaError check(Caller caller, String groupId) {
        return cluster.isCoordinator(caller.broker(), Coordination.GROUP, groupId)
                ? KafkaError.NONE
                : KafkaError.NOT_COORDINATOR;
    }

    /**
     * Uses the groups for a request about one of them.
     *
     * @throws Refusal when the client has to ask another broker, or when the group refuses
     */
    <T> T use(Caller caller, String groupId, Function<Groups, T> use) {
        if (check(caller, groupId) != KafkaError.NONE) {
            throw new Refusal(KafkaError.NOT_COORDINATOR, "Another broker coordinates \"" + groupId + "\".");
        }
        return use.apply(groups);
    }

    /** As {@link #use}, for groups with members, which need a name. */
    <T> T useNamed(Caller caller, String groupId, Function<Groups, T> use) {
        if (groupId.isEmpty()) {
            throw new Refusal(KafkaError.INVALID_GROUP_ID, "A group with members has a name.");
        }
        return use(caller, groupId, use);
    }
}

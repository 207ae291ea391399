package dev.wirecord.net.raw;

import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_DESCRIBE;
import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.FIND_COORDINATOR;
import static org.apache.kafka.common.protocol.ApiKeys.HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.JOIN_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.LEAVE_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_COMMIT;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_DELETE;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.SYNC_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.TXN_OFFSET_COMMIT;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Scenarios of groups and their offsets. The group id is {@code $n}. */
final class GroupScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario("coordinators", GroupScenarios::coordinators, FIND_COORDINATOR),
            new Scenario(
                    "classic group",
                    GroupScenarios::classicGroup,
                    JOIN_GROUP,
                    SYNC_GROUP,
                    HEARTBEAT,
                    LEAVE_GROUP,
                    OFFSET_COMMIT,
                    DESCRIBE_GROUPS,
                    LIST_GROUPS,
                    DELETE_GROUPS),
            new Scenario(
                    "rebalance",
                    GroupScenarios::rebalance,
                    JOIN_GROUP,
                    SYNC_GROUP,
                    HEARTBEAT,
                    LEAVE_GROUP,
                    TXN_OFFSET_COMMIT),
            new Scenario("static member", GroupScenarios::staticMember, JOIN_GROUP, SYNC_GROUP, HEARTBEAT, LEAVE_GROUP),
            new Scenario(
                    "committed offsets", GroupScenarios::committedOffsets, OFFSET_COMMIT, OFFSET_FETCH, OFFSET_DELETE),
            new Scenario(
                    "consumer group",
                    GroupScenarios::consumerGroup,
                    CONSUMER_GROUP_HEARTBEAT,
                    CONSUMER_GROUP_DESCRIBE,
                    OFFSET_COMMIT,
                    OFFSET_FETCH,
                    TXN_OFFSET_COMMIT,
                    DESCRIBE_GROUPS,
                    LIST_GROUPS));

    private static final String PROTOCOL =
            "protocol_type: 'test', protocols: [{name: 'range', metadata: 'subscription'}]";
    private static final String CHOSEN = "protocol_type: 'test', protocol_name: 'range'";
    private static final String MEMBER = "group_id: '$n', member_id: '$member', generation_id: $generation";

    private GroupScenarios() {}

    private static void coordinators(Session s) throws Exception {
        for (int type : new int[] {0, 1, 2, 9}) {
            s.send(FIND_COORDINATOR, "{key_type: " + type + ", key: '$n', coordinator_keys: ['$n', '$n', '']}");
        }
        s.send(FIND_COORDINATOR, "{}");
        s.send(FIND_COORDINATOR, "{key_type: 2, key: '$n:$unknownId:0', coordinator_keys: ['$n:$unknownId:0']}");
    }

    private static void join(Session s, String options) throws Exception {
        JsonNode joined = s.send(JOIN_GROUP, "{group_id: '$n', " + options + PROTOCOL + "}");
        s.set("member", joined.path("member_id"));
        if (joined.path("error_code").asInt() != 0) {
            joined = s.send(JOIN_GROUP, "{group_id: '$n', member_id: '$member', " + options + PROTOCOL + "}");
        }
        s.set("generation", joined.path("generation_id"));
        // The broker can respond before it has stored a new group.
        s.await(
                DESCRIBE_GROUPS,
                "{groups: ['$n']}",
                response -> response.at("/groups/0/error_code").asInt() == 0);
    }

    private static void commit(Session s, String options) throws Exception {
        s.send(
                OFFSET_COMMIT,
                "{" + options + ", topics: [{name: '$n', partitions: [{committed_offset: 1}, {partition_index: 5}]}]}");
    }

    private static void fetchOffsets(Session s, String options, String topics) throws Exception {
        s.send(
                OFFSET_FETCH,
                s.version(OFFSET_FETCH) < 8
                        ? "{" + options.replaceAll(", member_id.*", "") + ", topics: " + topics + "}"
                        : "{groups: [{" + options + ", topics: " + topics + "}]}");
    }

    private static void leave(Session s, String group, String member) throws Exception {
        s.send(
                LEAVE_GROUP,
                "{group_id: '%s', member_id: '%s', members: [{member_id: '%2$s'}, {member_id: '%2$s'}]}"
                        .formatted(group, member));
    }

    private static void describe(Session s) throws Exception {
        s.send(DESCRIBE_GROUPS, "{groups: ['$n'], include_authorized_operations: true}");
        s.sendAndFilter(LIST_GROUPS, "{}", "groups");
    }

    private static void classicGroup(Session s) throws Exception {
        s.createTopic(1);
        for (String group : List.of("", "$n")) {
            String unknown = "group_id: '" + group + "', member_id: 'unknown'";
            s.send(JOIN_GROUP, "{" + unknown + ", " + PROTOCOL + "}");
            s.send(SYNC_GROUP, "{" + unknown + "}");
            s.send(HEARTBEAT, "{" + unknown + "}");
            leave(s, group, "unknown");
        }
        s.send(DESCRIBE_GROUPS, "{groups: ['$n', '$n']}");
        s.send(DELETE_GROUPS, "{groups_names: ['$n', '$n']}");
        s.send(JOIN_GROUP, "{group_id: '$n', session_timeout_ms: 1, " + PROTOCOL + "}");
        s.send(JOIN_GROUP, "{group_id: '$n-invalid', protocol_type: 'test'}");

        join(s, "");
        describe(s);
        s.send(HEARTBEAT, "{" + MEMBER + "}");
        commit(s, "group_id: '$n', member_id: '$member', generation_id_or_member_epoch: $generation");
        s.send(SYNC_GROUP, "{group_id: '$n', member_id: '$member', generation_id: 7}");
        s.send(
                SYNC_GROUP,
                "{" + MEMBER
                        + ", protocol_type: 'test', protocol_name: 'range', assignments: [{member_id: '$member', assignment: 'mine'}]}");
        s.send(SYNC_GROUP, "{" + MEMBER + ", protocol_type: 'test', protocol_name: 'other'}");
        s.send(SYNC_GROUP, "{" + MEMBER + "}");
        s.send(HEARTBEAT, "{" + MEMBER + "}");
        s.send(HEARTBEAT, "{group_id: '$n', member_id: '$member', generation_id: 7}");
        s.send(HEARTBEAT, "{group_id: '$n', member_id: 'unknown', generation_id: $generation}");
        s.send(JOIN_GROUP, "{group_id: '$n', protocol_type: 'other', protocols: [{name: 'range'}]}");
        s.send(JOIN_GROUP, "{group_id: '$n', protocol_type: 'test', protocols: [{name: 'other'}]}");
        s.send(JOIN_GROUP, "{group_id: '$n', member_id: 'unknown', " + PROTOCOL + "}");
        for (String member : List.of(
                "",
                ", member_id: '$member', generation_id_or_member_epoch: $generation",
                ", member_id: '$member', generation_id_or_member_epoch: 7",
                ", member_id: 'unknown', generation_id_or_member_epoch: $generation")) {
            commit(s, "group_id: '$n'" + member);
        }
        describe(s);
        for (String filter : List.of(
                "states_filter: ['stable']",
                "states_filter: ['Empty']",
                "types_filter: ['CLASSIC']",
                "types_filter: ['other']")) {
            s.sendAndFilter(LIST_GROUPS, "{" + filter + "}", "groups");
        }
        s.send(DELETE_GROUPS, "{groups_names: ['$n']}");
        s.send(OFFSET_DELETE, "{group_id: '$n', topics: [{name: '$n', partitions: [{}]}]}");
        leave(s, "$n", "unknown");
        leave(s, "$n", "$member");
        describe(s);
        s.send(HEARTBEAT, "{" + MEMBER + "}");
        s.send(DELETE_GROUPS, "{groups_names: ['$n', '$n']}");
        describe(s);
    }

    private static void rebalance(Session s) throws Exception {
        s.createTopic(1);
        join(s, "");
        s.send(SYNC_GROUP, "{" + MEMBER + ", " + CHOSEN + "}");
        s.set(
                "second",
                s.version(JOIN_GROUP) < 4
                        ? ""
                        : s.send(JOIN_GROUP, "{group_id: '$n', " + PROTOCOL + "}")
                                .path("member_id"));
        JsonNode second = s.sendWhile(JOIN_GROUP, "{group_id: '$n', member_id: '$second', " + PROTOCOL + "}", any -> {
            s.await(
                    HEARTBEAT,
                    "{" + MEMBER + "}",
                    response -> response.path("error_code").asInt() != 0);
            s.send(HEARTBEAT, "{" + MEMBER + "}");
            s.send(SYNC_GROUP, "{" + MEMBER + ", " + CHOSEN + "}");
            commit(s, "group_id: '$n', member_id: '$member', generation_id_or_member_epoch: $generation");
            describe(s);
            join(s, "member_id: '$member', ");
        });
        s.set("second", second.path("member_id"));
        s.sendWhile(
                SYNC_GROUP,
                "{group_id: '$n', member_id: '$second', generation_id: $generation, " + CHOSEN + "}",
                any -> s.send(
                        SYNC_GROUP,
                        "{" + MEMBER + ", " + CHOSEN
                                + ", assignments: [{member_id: '$second', assignment: 'yours'}]}"));
        TransactionScenarios.commitAsMembers(
                s,
                "'$member', generation_id_or_member_epoch: $generation",
                "'$member', generation_id_or_member_epoch: 1");
        leave(s, "$n", "$second");
        s.send(HEARTBEAT, "{" + MEMBER + "}");
        leave(s, "$n", "$member");
    }

    private static void staticMember(Session s) throws Exception {
        String instance = "group_instance_id: 'instance', ";
        String protocol = ", " + CHOSEN;
        join(s, instance);
        s.send(
                SYNC_GROUP,
                "{" + instance + MEMBER + protocol + ", assignments: [{member_id: '$member', assignment: 'mine'}]}");
        s.set("old", s.get("member"));
        if (s.version(JOIN_GROUP) >= 5) {
            join(s, instance);
        }
        s.send(SYNC_GROUP, "{" + instance + MEMBER + protocol + "}");
        s.send(HEARTBEAT, "{" + instance + "group_id: '$n', member_id: '$old', generation_id: $generation}");
        s.send(
                SYNC_GROUP,
                "{" + instance + "group_id: '$n', member_id: '$old', generation_id: $generation" + protocol + "}");
        s.send(JOIN_GROUP, "{" + instance + "group_id: '$n', member_id: '$old', " + PROTOCOL + "}");
        s.send(LEAVE_GROUP, "{group_id: '$n', members: []}");
        s.send(LEAVE_GROUP, """
                {group_id: '$n', member_id: '$member', members: [{member_id: '$old', group_instance_id: 'instance'},
                 {group_instance_id: 'unknown'}, {group_instance_id: 'instance'}]}""");
        describe(s);
    }

    private static void committedOffsets(Session s) throws Exception {
        s.createTopic(2);
        String group = "group_id: '$n'";
        String topics = "[{name: '$n', partition_indexes: [0, 0, 1, 5]}, {name: '$n-unknown', partition_indexes: [0]}]";
        String deletion =
                ", topics: [{name: '$n', partitions: [{}, {partition_index: 5}]}, {name: '$n-unknown', partitions: [{}]}]}";
        fetchOffsets(s, group, topics);
        s.send(OFFSET_DELETE, "{" + group + deletion);
        s.send(OFFSET_DELETE, "{group_id: ''" + deletion);
        commit(s, group + ", member_id: 'unknown', generation_id_or_member_epoch: 1");
        s.send(OFFSET_COMMIT, "{" + group + ", topics: [{name: '$n-unknown', partitions: [{}]}]}");
        s.sendWithKnownDifference(
                OFFSET_COMMIT,
                "{" + group + ", generation_id_or_member_epoch: 1, topics: [{name: '$n-unknown', partitions: [{}]}]}",
                "the mock rejects the member even if all topics are unknown, so that consumers rejoin after reset()");
        s.send(DESCRIBE_GROUPS, "{groups: ['$n']}");
        s.set("large", "x".repeat(4097));
        for (String partitions : List.of(
                "{committed_offset: 2}, {committed_offset: 3, committed_metadata: 'last', committed_leader_epoch: 4}",
                "{partition_index: 1, committed_offset: -5}",
                "{committed_metadata: '$large'}",
                "")) {
            s.send(OFFSET_COMMIT, "{" + group + ", topics: [{name: '$n', partitions: [" + partitions + "]}]}");
        }
        fetchOffsets(s, group, topics);
        fetchOffsets(s, group, "null");
        fetchOffsets(s, group, "[]");
        s.send(OFFSET_FETCH, "{" + group + ", topics: [], groups: [{" + group + "}, {" + group + "}]}");
        s.send(OFFSET_DELETE, "{" + group + deletion);
        s.send(
                OFFSET_DELETE,
                "{" + group + ", topics: [{name: '$n', partitions: [{}, {}]}, {name: '$n', partitions: [{}]}]}");
        fetchOffsets(s, group, topics);
    }

    private static void consumerGroup(Session s) throws Exception {
        s.createTopic(1);
        s.awaitMetadata();
        String member = "group_id: '$n', member_id: 'member'";
        String joining = "member_epoch: 0, subscribed_topic_names: ['$n', '$n'], topic_partitions: []";
        for (String invalid : List.of(
                "member_id: 'member', " + joining,
                member + ", member_epoch: 0",
                member + ", member_epoch: 1",
                member + ", member_epoch: -3",
                member + ", member_epoch: -2",
                member + ", server_assignor: 'unknown', " + joining,
                member + ", instance_id: '', " + joining,
                member + ", rebalance_timeout_ms: -1, " + joining)) {
            s.send(CONSUMER_GROUP_HEARTBEAT, "{" + invalid + "}");
        }
        s.send(CONSUMER_GROUP_DESCRIBE, "{group_ids: ['$n', '$n', '']}");
        // The broker may compute the assignment after it has responded.
        JsonNode joined = s.await(
                CONSUMER_GROUP_HEARTBEAT,
                "{" + member + ", " + joining + "}",
                response -> !response.at("/assignment/topic_partitions").isEmpty());
        s.set("memberEpoch", joined.path("member_epoch"));
        s.send(
                CONSUMER_GROUP_HEARTBEAT,
                "{" + member + ", member_epoch: $memberEpoch, topic_partitions: [{topic_id: '$id', partitions: [0]}]}");
        s.send(CONSUMER_GROUP_HEARTBEAT, "{" + member + ", member_epoch: 99}");
        s.send(CONSUMER_GROUP_HEARTBEAT, "{group_id: '$n', member_id: 'unknown', member_epoch: $memberEpoch}");
        s.send(CONSUMER_GROUP_DESCRIBE, "{group_ids: ['$n'], include_authorized_operations: true}");
        describe(s);
        for (String client : List.of(
                "'member', %s: $memberEpoch", "'member', %s: 99", "'unknown', %s: $memberEpoch", "'', %s: -1")) {
            commit(s, "group_id: '$n', member_id: " + client.replace("%s", "generation_id_or_member_epoch"));
            fetchOffsets(
                    s,
                    "group_id: '$n', member_id: " + client.replace("%s", "member_epoch"),
                    "[{name: '$n', partition_indexes: [0]}]");
        }
        s.send(OFFSET_DELETE, "{group_id: '$n', topics: [{name: '$n', partitions: [{}]}]}");
        TransactionScenarios.commitAsMembers(
                s,
                "'member', generation_id_or_member_epoch: $memberEpoch",
                "'member', generation_id_or_member_epoch: 99");
        s.send(JOIN_GROUP, "{group_id: '$n', " + PROTOCOL + "}");
        s.send(HEARTBEAT, "{" + member + ", generation_id: $memberEpoch}");
        s.send(CONSUMER_GROUP_HEARTBEAT, "{" + member + ", member_epoch: -1}");
        s.send(CONSUMER_GROUP_HEARTBEAT, "{" + member + ", member_epoch: -1}");
        s.sendAndFilter(LIST_GROUPS, "{}", "groups");
    }
}

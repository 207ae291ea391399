package dev.wirecord.net.raw;

import static org.apache.kafka.common.protocol.ApiKeys.ALTER_SHARE_GROUP_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_SHARE_GROUP_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_ACKNOWLEDGE;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_GROUP_DESCRIBE;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_GROUP_HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.STREAMS_GROUP_DESCRIBE;

import java.util.List;

/** Scenarios of share groups and Streams groups. The group id is {@code $n}. */
final class ShareScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario(
                    "unknown groups",
                    ShareScenarios::unknownGroups,
                    STREAMS_GROUP_DESCRIBE,
                    SHARE_GROUP_DESCRIBE,
                    DESCRIBE_SHARE_GROUP_OFFSETS,
                    DELETE_SHARE_GROUP_OFFSETS),
            new Scenario(
                    "share group",
                    ShareScenarios::shareGroup,
                    SHARE_GROUP_HEARTBEAT,
                    SHARE_FETCH,
                    SHARE_ACKNOWLEDGE,
                    ALTER_SHARE_GROUP_OFFSETS,
                    DESCRIBE_SHARE_GROUP_OFFSETS),
            new Scenario("share group offset fetch", ShareScenarios::offsetFetch, OFFSET_FETCH));

    private ShareScenarios() {}

    private static void unknownGroups(Session s) throws Exception {
        s.send(STREAMS_GROUP_DESCRIBE, "{group_ids: ['$n', '$n', '']}");
        s.send(SHARE_GROUP_DESCRIBE, "{group_ids: ['$n', '$n', '']}");
        s.send(DESCRIBE_SHARE_GROUP_OFFSETS, "{groups: [{group_id: '$n'}]}");
        s.send(DESCRIBE_SHARE_GROUP_OFFSETS, "{groups: [{group_id: '$n', topics: null}]}");
        s.send(
                DESCRIBE_SHARE_GROUP_OFFSETS,
                "{groups: [{group_id: '$n', topics: [{topic_name: '$n', partitions: [0]}]}]}");
        s.send(DELETE_SHARE_GROUP_OFFSETS, "{group_id: '$n', topics: [{topic_name: '$n'}]}");
    }

    /** Tools list all groups, and then fetch the committed offsets of each. */
    private static void offsetFetch(Session s) throws Exception {
        s.createTopic(1);
        s.send(
                SHARE_GROUP_HEARTBEAT,
                "{group_id: '$n', member_id: 'member', member_epoch: 0, subscribed_topic_names: ['$n-unknown']}");
        String group = "group_id: '$n', topics: [{name: '$n', partition_indexes: [0]}]";
        s.send(OFFSET_FETCH, "{" + group + ", groups: [{" + group + "}]}");
        if (s.version(OFFSET_FETCH) >= 2) {
            s.send(OFFSET_FETCH, "{group_id: '$n', topics: null, groups: [{group_id: '$n', topics: null}]}");
        }
    }

    /** Covers the versions of the share APIs. ShareGroupsAgreeTest compares their behavior in depth. */
    private static void shareGroup(Session s) throws Exception {
        s.createTopic(1);
        DataScenarios.write(s, "records", Batches.encode(Batches.at(1, 2, 3)));
        s.awaitMetadata();
        String offsets = "{group_id: '$n', topics: [{topic_name: '$n', partitions: [{start_offset: 1}]}]}";
        s.send(ALTER_SHARE_GROUP_OFFSETS, offsets);
        s.send(
                DESCRIBE_SHARE_GROUP_OFFSETS,
                "{groups: [{group_id: '$n', topics: [{topic_name: '$n', partitions: [0]}]}]}");
        String member = "group_id: '$n', member_id: '$id'";
        s.send(SHARE_GROUP_HEARTBEAT, "{" + member + ", member_epoch: 0}");
        s.send(SHARE_GROUP_HEARTBEAT, "{" + member + ", member_epoch: 1}");
        s.await(
                SHARE_GROUP_HEARTBEAT,
                "{" + member + ", member_epoch: 0, subscribed_topic_names: ['$n']}",
                response -> !response.at("/assignment/topic_partitions").isEmpty());
        s.send(ALTER_SHARE_GROUP_OFFSETS, offsets);
        String fetch = member
                + ", max_wait_ms: 30000, min_bytes: 1, max_records: 10, batch_size: 10, topics: [{topic_id: '$id', partitions: [{}]}]";
        s.send(SHARE_FETCH, "{share_session_epoch: 1, " + fetch + "}");
        s.send(SHARE_FETCH, "{share_session_epoch: 0, " + fetch + "}");
        for (int epoch : new int[] {1, 2, 9, -1}) {
            s.send(
                    SHARE_ACKNOWLEDGE,
                    "{" + member + ", share_session_epoch: " + epoch
                            + ", topics: [{topic_id: '$id', partitions: [{acknowledgement_batches: [{first_offset: 1, last_offset: 2, acknowledge_types: [1]}]}]}]}");
        }
    }
}

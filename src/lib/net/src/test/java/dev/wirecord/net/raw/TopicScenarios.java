package dev.wirecord.net.raw;

import static org.apache.kafka.common.protocol.ApiKeys.ALTER_PARTITION_REASSIGNMENTS;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_REPLICA_LOG_DIRS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_PARTITIONS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_LOG_DIRS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_TOPIC_PARTITIONS;
import static org.apache.kafka.common.protocol.ApiKeys.ELECT_LEADERS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_PARTITION_REASSIGNMENTS;
import static org.apache.kafka.common.protocol.ApiKeys.METADATA;

import java.util.List;

/** Scenarios that create, describe, change and delete topics. */
final class TopicScenarios {

    static final List<Scenario> ALL = List.of(
            new Scenario("metadata", TopicScenarios::metadata, METADATA),
            new Scenario(
                    "create and delete",
                    TopicScenarios::createAndDelete,
                    CREATE_TOPICS,
                    CREATE_PARTITIONS,
                    DELETE_TOPICS),
            new Scenario("topic partitions", TopicScenarios::topicPartitions, DESCRIBE_TOPIC_PARTITIONS),
            new Scenario(
                    "replicas",
                    TopicScenarios::replicas,
                    ELECT_LEADERS,
                    ALTER_PARTITION_REASSIGNMENTS,
                    LIST_PARTITION_REASSIGNMENTS,
                    DESCRIBE_LOG_DIRS,
                    ALTER_REPLICA_LOG_DIRS));

    private static final String ONE = "num_partitions: 1, replication_factor: 1";
    private static final String MANUAL = "num_partitions: -1, replication_factor: -1, assignments: ";

    private TopicScenarios() {}

    private static void metadata(Session s) throws Exception {
        s.createTopic(1);
        s.send(
                METADATA,
                "{topics: [{name: '$n'}, {name: '$n'}], include_topic_authorized_operations: true, include_cluster_authorized_operations: true}");
        s.sendAndFilter(METADATA, "{topics: []}", "topics");
        s.sendAndFilter(METADATA, "{topics: null}", "topics");
        s.send(METADATA, "{topics: [{name: 'not valid'}, {name: ''}], allow_auto_topic_creation: true}");
        if (s.version(METADATA) >= 4) {
            s.send(
                    METADATA,
                    "{topics: [{name: '$n-unknown'}, {name: '$n-unknown'}, {name: 'not valid'}], include_topic_authorized_operations: true}");
        }
        if (s.version(METADATA) >= 10) {
            s.send(METADATA, "{topics: [{topic_id: '$id'}, {topic_id: '$id'}, {topic_id: '$unknownId'}]}");
            s.send(METADATA, "{topics: [{name: '', topic_id: '$id'}, {name: '$n-unknown'}]}");
        }
        s.send(METADATA, "{topics: [{name: '__consumer_offsets'}], allow_auto_topic_creation: true}");
    }

    private static void createAndDelete(Session s) throws Exception {
        for (String topic : List.of(
                "num_partitions: 0, replication_factor: 1",
                "num_partitions: 1, replication_factor: 0",
                "num_partitions: 1, replication_factor: 2",
                "num_partitions: 0, replication_factor: 0",
                "num_partitions: -1, replication_factor: -1",
                "num_partitions: 10001, replication_factor: 1",
                ONE + ", assignments: [{broker_ids: [1]}]",
                MANUAL + "[{broker_ids: [1]}]",
                MANUAL + "[{broker_ids: [9]}]",
                MANUAL + "[{broker_ids: [1, 1]}]",
                MANUAL + "[{broker_ids: []}]",
                MANUAL + "[{broker_ids: [1]}, {broker_ids: [1]}]",
                MANUAL + "[{partition_index: 1, broker_ids: [1]}]",
                ONE + ", configs: [{name: 'unknown', value: '1'}]",
                ONE + ", configs: [{name: 'retention.ms'}]",
                ONE + ", configs: [{name: 'retention.ms', value: '1'}, {name: 'retention.ms', value: '2'}]")) {
            s.send(CREATE_TOPICS, "{validate_only: true, topics: [{name: '$n', " + topic + "}]}");
        }
        for (List<String> names : List.of(
                List.of("", ".."),
                List.of("$n", "$n"),
                List.of("$n", "$n-other"),
                List.of("$n", "__cluster_metadata"))) {
            s.send(
                    CREATE_TOPICS,
                    "{topics: [{name: '%s', %s}, {name: '%s', %2$s}]}".formatted(names.get(0), ONE, names.get(1)));
        }
        s.send(CREATE_TOPICS, "{topics: [{name: '$n', num_partitions: 0}]}");
        s.set("id", s.createTopic("$n.a", 1, ""));
        s.send(CREATE_TOPICS, "{topics: [{name: '" + s.get("n") + "_a', " + ONE + "}]}");
        for (String topics : List.of(
                "{name: '$n', count: 1}",
                "{name: '$n', count: 10002}",
                "{name: '$n', count: 0}",
                "{name: '$n-unknown', count: 2}",
                "{name: '$n', count: 2}, {name: '$n', count: 3}",
                "{name: '$n', count: 3, assignments: [{broker_ids: [1]}]}",
                "{name: '$n', count: 2, assignments: [{broker_ids: [9]}]}",
                "{name: '$n', count: 2, assignments: []}",
                "{name: '$n', count: 2, assignments: [{broker_ids: [1]}]}")) {
            s.send(CREATE_PARTITIONS, "{topics: [" + topics + "]}");
        }
        s.send(
                DELETE_TOPICS,
                "{topic_names: ['$n', '$n', '$n-unknown', ''], topics: [{name: '$n'}, {name: '$n'}, {name: '$n-unknown'}, {name: ''}]}");
        for (String topics : List.of(
                "{}",
                "{name: '$n.a', topic_id: '$id'}",
                "{topic_id: '$unknownId'}",
                "{topic_id: '$id'}, {topic_id: '$id'}",
                "{topic_id: '$id'}, {name: '$n.a'}",
                "{topic_id: '$id'}")) {
            s.send(DELETE_TOPICS, "{topics: [" + topics + "]}");
        }
        s.send(DELETE_TOPICS, "{topic_names: ['$n', '$n-other'], topics: [{name: '$n'}, {name: '$n-other'}]}");
    }

    private static void topicPartitions(Session s) throws Exception {
        s.createTopic(3);
        for (String request : List.of(
                "topics: [{name: '$n'}, {name: '$n'}, {name: '$n-unknown'}, {name: 'not valid'}]",
                        "topics: [{name: '$n'}], response_partition_limit: 2",
                "topics: [{name: '$n'}], response_partition_limit: 0",
                        "topics: [{name: '$n'}], cursor: {topic_name: '$n', partition_index: 2}",
                "topics: [{name: '$n'}], cursor: {topic_name: '$n', partition_index: -1}",
                        "topics: [{name: '$n'}], cursor: {topic_name: 'other'}")) {
            s.send(DESCRIBE_TOPIC_PARTITIONS, "{" + request + "}");
        }
    }

    private static void replicas(Session s) throws Exception {
        s.createTopic(1);
        for (int type : new int[] {0, 1}) {
            s.send(
                    ELECT_LEADERS,
                    "{election_type: " + type
                            + ", topic_partitions: [{topic: '$n', partitions: [0, 0, 1]}, {topic: '$n-unknown', partitions: [0]}]}");
        }
        s.send(ELECT_LEADERS, "{topic_partitions: []}");
        for (String partitions : List.of(
                "{replicas: [1]}",
                "{replicas: [9]}",
                "{replicas: []}",
                "{replicas: [1, 1]}",
                "{replicas: null}",
                "{partition_index: 1, replicas: [1]}",
                "{replicas: [1]}, {replicas: [1]}")) {
            s.send(
                    ALTER_PARTITION_REASSIGNMENTS,
                    "{topics: [{name: '$n', partitions: [" + partitions
                            + "]}, {name: '$n-unknown', partitions: [{replicas: [1]}]}]}");
        }
        s.send(
                LIST_PARTITION_REASSIGNMENTS,
                "{topics: [{name: '$n', partition_indexes: [0, 1]}, {name: '$n-unknown', partition_indexes: [0]}]}");
        s.send(
                DESCRIBE_LOG_DIRS,
                "{topics: [{topic: '$n', partitions: [0, 0, 1]}, {topic: '$n-unknown', partitions: [0]}]}");
        s.send(DESCRIBE_LOG_DIRS, "{topics: []}");
        s.send(
                ALTER_REPLICA_LOG_DIRS,
                "{dirs: [{path: '/unknown', topics: [{name: '$n', partitions: [0, 0, 1]}, {name: '$n-unknown', partitions: [0]}]}]}");
    }
}

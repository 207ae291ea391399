package dev.wirecord.net.raw;

import static java.util.stream.Collectors.joining;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_PARTITION_REASSIGNMENTS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CLUSTER;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_LOG_DIRS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_PRODUCERS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_TOPIC_PARTITIONS;
import static org.apache.kafka.common.protocol.ApiKeys.ELECT_LEADERS;
import static org.apache.kafka.common.protocol.ApiKeys.FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.INCREMENTAL_ALTER_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_PARTITION_REASSIGNMENTS;
import static org.apache.kafka.common.protocol.ApiKeys.METADATA;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FOR_LEADER_EPOCH;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.protocol.ApiKeys;

/** The topics of all {@link ClusterScenario}s, each with one partition. Every change is made in both clusters and compared. */
final class ReplicatedTopics {

    static final int ACKS_ALL = -1;

    private final ClusterPair clusters;
    private final List<String> names = new ArrayList<>();

    /** The timestamp of the last record, which identifies it. */
    private long timestamp;

    ReplicatedTopics(ClusterPair clusters) {
        this.clusters = clusters;
    }

    /** Creates a topic, which {@link #compare} includes from now on. */
    void create(String topic, List<Integer> replicas, Map<String, Object> overrides) throws Exception {
        Map<String, Object> configs = new TreeMap<>(overrides);
        // A Fetch reads one segment, and Kafka would start another between an old timestamp and the current time.
        configs.put("segment.ms", Long.MAX_VALUE);
        clusters.write(
                1,
                CREATE_TOPICS,
                "{topics: [{name: '%s', num_partitions: -1, replication_factor: -1, assignments: [{broker_ids: %s}], configs: [%s]}]}"
                        .formatted(
                                topic,
                                replicas,
                                configs.entrySet().stream()
                                        .map(config -> config(config.getKey(), config.getValue()))
                                        .collect(joining(", "))));
        names.add(topic);
    }

    /** Creates a topic with one record, which all replicas have after the next {@link #compare}. */
    void createWithRecord(String topic, List<Integer> replicas, Map<String, Object> configs) throws Exception {
        create(topic, replicas, configs);
        produce(replicas.get(0), topic, 1);
    }

    void configure(String topic, String name, Object value) throws Exception {
        clusters.write(
                1,
                INCREMENTAL_ALTER_CONFIGS,
                "{resources: [{resource_type: 2, resource_name: '%s', configs: [%s]}]}"
                        .formatted(topic, config(name, value)));
        clusters.awaitMetadata();
    }

    private static String config(String name, Object value) {
        return "{name: '%s', value: '%s'}".formatted(name, value);
    }

    void produce(int broker, String topic, int acks) throws Exception {
        clusters.write(
                broker,
                PRODUCE,
                "{acks: %d, topic_data: [{name: '%s', partition_data: [{records: '%s'}]}]}"
                        .formatted(acks, topic, Batches.encode(Batches.at(++timestamp))));
    }

    void elect(String topic, ElectionType type) throws Exception {
        clusters.write(
                1,
                ELECT_LEADERS,
                "{election_type: %d, topic_partitions: [{topic: '%s', partitions: [0]}]}".formatted(type.value, topic));
    }

    /** Reassigns a topic to a JSON list of brokers, or cancels its reassignment with {@code null}. */
    void reassign(String topic, String replicas) throws Exception {
        clusters.write(
                1,
                ALTER_PARTITION_REASSIGNMENTS,
                "{allow_replication_factor_change: true, topics: [{name: '%s', partitions: [{replicas: %s}]}]}"
                        .formatted(topic, replicas));
    }

    /** Compares what each running broker reports about the cluster and all topics, as leader, follower or neither. */
    void compare() throws Exception {
        for (int broker : clusters.running()) {
            compareMetadata(broker);
            compareRecords(broker);
            compareOffsets(broker);
        }
        clusters.awaitMetadata();
    }

    /** Compares the older versions of the APIs whose behavior depends on the version. */
    void compareOlderVersions() throws Exception {
        for (int broker : clusters.running()) {
            readInOlderVersions(broker, METADATA, request("", "{name: '%s'}"));
            readInOlderVersions(broker, DESCRIBE_CLUSTER, "{}");
            readInOlderVersions(broker, FETCH, request("", "{topic: '%s', partitions: [{}]}"));
            readInOlderVersions(broker, LIST_OFFSETS, request("", "{name: '%s', partitions: [{timestamp: -1}]}"));
        }
    }

    private void compareMetadata(int broker) throws Exception {
        clusters.read(broker, DESCRIBE_TOPIC_PARTITIONS, request("", "{name: '%s'}"));
        clusters.read(broker, METADATA, request("", "{name: '%s'}"));
        clusters.read(broker, DESCRIBE_CLUSTER, "{include_fenced_brokers: true}");
        clusters.read(broker, DESCRIBE_CLUSTER, "{}");
        clusters.read(broker, LIST_PARTITION_REASSIGNMENTS, "{}");
        clusters.read(broker, LIST_PARTITION_REASSIGNMENTS, request("", "{name: '%s', partition_indexes: [0, 1]}"));
        clusters.read(broker, DESCRIBE_LOG_DIRS, request("", "{topic: '%s', partitions: [0]}"));
        clusters.read(broker, DESCRIBE_PRODUCERS, request("", "{name: '%s', partition_indexes: [0]}"));
    }

    private void compareRecords(int broker) throws Exception {
        clusters.read(broker, FETCH, request("", "{topic: '%s', partitions: [{}]}"));
        clusters.read(broker, FETCH, request("isolation_level: 1, ", "{topic: '%s', partitions: [{}]}"));
        for (String partition : List.of(
                "fetch_offset: 2",
                "current_leader_epoch: 0",
                "current_leader_epoch: 1",
                "fetch_offset: 2, last_fetched_epoch: 0",
                "fetch_offset: 2, last_fetched_epoch: 1")) {
            clusters.read(broker, FETCH, request("", "{topic: '%s', partitions: [{" + partition + "}]}"));
        }
    }

    private void compareOffsets(int broker) throws Exception {
        for (String options : List.of("", "isolation_level: 1, ")) {
            for (long time : new long[] {-3, -2, -1, timestamp}) {
                clusters.read(
                        broker,
                        LIST_OFFSETS,
                        request(options, "{name: '%s', partitions: [{timestamp: " + time + "}]}"));
            }
        }
        // With this replica id, each replica reports its log end offset.
        clusters.read(broker, LIST_OFFSETS, request("replica_id: -2, ", "{name: '%s', partitions: [{timestamp: -1}]}"));
        for (int epoch = 0; epoch < 4; epoch++) {
            clusters.read(
                    broker,
                    OFFSET_FOR_LEADER_EPOCH,
                    request("", "{topic: '%s', partitions: [{leader_epoch: " + epoch + "}]}"));
        }
    }

    private void readInOlderVersions(int broker, ApiKeys api, String request) throws Exception {
        for (int version = api.oldestVersion(); version < api.latestVersion(false); version++) {
            clusters.read(broker, api, version, request);
        }
    }

    /** Returns a request for all topics, given the format of one. */
    private String request(String options, String topic) {
        return names.stream().map(topic::formatted).collect(joining(", ", "{" + options + "topics: [", "]}"));
    }
}

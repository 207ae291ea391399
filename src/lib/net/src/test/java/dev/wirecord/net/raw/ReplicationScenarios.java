package dev.wirecord.net.raw;

import static dev.wirecord.net.raw.ReplicatedTopics.ACKS_ALL;
import static org.apache.kafka.common.ElectionType.PREFERRED;
import static org.apache.kafka.common.ElectionType.UNCLEAN;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_REPLICA_LOG_DIRS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_PARTITIONS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_RECORDS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_LOG_DIRS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_TOPIC_PARTITIONS;
import static org.apache.kafka.common.protocol.ApiKeys.INCREMENTAL_ALTER_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.METADATA;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;
import static org.apache.kafka.common.protocol.ApiKeys.WRITE_TXN_MARKERS;

import dev.wirecord.record.RecordBatchBuilder;
import java.util.List;
import java.util.Map;

/** Scenarios about replicas and leaders. Their effects are compared after each step, by {@link ReplicatedTopics#compare}. */
final class ReplicationScenarios {

    private static final String MIN_ISR = "min.insync.replicas";
    private static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";

    private final ClusterPair clusters;
    private final ReplicatedTopics topics;

    ReplicationScenarios(ClusterPair clusters, ReplicatedTopics topics) {
        this.clusters = clusters;
        this.topics = topics;
    }

    List<ClusterScenario> all() {
        return List.of(
                new UnderMinIsr(),
                new CleanElections(),
                new UncleanElections(),
                new Followers(),
                new FencedBrokers(),
                new Reassignments(),
                new PerBrokerConfigs());
    }

    private final class UnderMinIsr implements ClusterScenario {

        @Override
        public void beforeStopping() throws Exception {
            topics.createWithRecord("hidden", List.of(1, 2), Map.of(MIN_ISR, 2));
            topics.create("deleted", List.of(1, 2), Map.of(MIN_ISR, 2));
            topics.create("min-isr-capped", List.of(1, 2), Map.of(MIN_ISR, 3));
            topics.produce(1, "min-isr-capped", ACKS_ALL);
            topics.createWithRecord("min-isr-lowered", List.of(1, 2), Map.of(MIN_ISR, 2));
            topics.createWithRecord("min-isr-raised", List.of(1, 2), Map.of());
            topics.createWithRecord("stale-watermark", List.of(3, 1, 2), Map.of(MIN_ISR, 3));
        }

        @Override
        public void afterStopping2() throws Exception {
            topics.configure("min-isr-raised", MIN_ISR, 2);
            for (String topic : List.of("hidden", "deleted", "min-isr-capped", "min-isr-lowered", "min-isr-raised")) {
                topics.produce(1, topic, ACKS_ALL);
                topics.produce(1, topic, 1);
            }
            topics.produce(3, "stale-watermark", 1);
            for (int offset : new int[] {1, -1}) {
                clusters.write(
                        1, DELETE_RECORDS, "{topics: [{name: 'deleted', partitions: [{offset: " + offset + "}]}]}");
            }
            clusters.write(
                    1,
                    WRITE_TXN_MARKERS,
                    "{markers: [{producer_id: 7, producer_epoch: 0, topics: [{name: 'hidden', partition_indexes: [0]}]}]}");
        }

        @Override
        public void afterStopping3() throws Exception {
            topics.configure("min-isr-lowered", MIN_ISR, 1);
            topics.produce(1, "min-isr-lowered", ACKS_ALL);
        }

        @Override
        public void afterStarting2() throws Exception {
            topics.produce(1, "hidden", ACKS_ALL);
        }
    }

    private final class CleanElections implements ClusterScenario {

        @Override
        public void beforeStopping() throws Exception {
            topics.createWithRecord("single", List.of(2), Map.of());
            topics.createWithRecord("preferred", List.of(2, 3, 1), Map.of());
            topics.createWithRecord("stale", List.of(2, 3), Map.of());
            topics.createWithRecord("eligible", List.of(2, 3), Map.of(MIN_ISR, 2));
            topics.createWithRecord("elr-cleared", List.of(2, 3), Map.of(MIN_ISR, 2));
        }

        @Override
        public void afterStopping2() throws Exception {
            topics.produce(3, "preferred", ACKS_ALL);
            topics.elect("preferred", PREFERRED);
            topics.produce(3, "stale", ACKS_ALL);
            topics.produce(3, "eligible", 1);
            topics.produce(3, "elr-cleared", 1);
        }

        @Override
        public void afterStopping3() throws Exception {
            topics.produce(1, "preferred", ACKS_ALL);
            topics.produce(1, "stale", ACKS_ALL);
            // This clears the eligible leader replicas, so that only an unclean election is left.
            topics.configure("elr-cleared", MIN_ISR, 1);
        }

        @Override
        public void afterStarting2() throws Exception {
            topics.elect("stale", PREFERRED);
            topics.produce(2, "stale", ACKS_ALL);
            topics.produce(2, "eligible", 1);
        }

        @Override
        public void afterStarting3() throws Exception {
            topics.elect("preferred", PREFERRED);
            topics.elect("stale", PREFERRED);
            topics.elect("elr-cleared", UNCLEAN);
        }
    }

    private final class UncleanElections implements ClusterScenario {

        private static final List<String> ALL = List.of("unclean-config", "unclean-later", "unclean-request");

        @Override
        public void beforeStopping() throws Exception {
            for (String topic : ALL) {
                topics.createWithRecord(topic, List.of(2, 3), Map.of(UNCLEAN_ELECTION, topic.equals("unclean-config")));
            }
        }

        @Override
        public void afterStopping2() throws Exception {
            for (String topic : ALL) {
                topics.produce(3, topic, ACKS_ALL);
            }
            topics.elect("unclean-request", UNCLEAN);
        }

        @Override
        public void afterStopping3() throws Exception {
            topics.elect("unclean-request", UNCLEAN);
        }

        @Override
        public void afterStarting2() throws Exception {
            topics.elect("unclean-request", UNCLEAN);
            topics.configure("unclean-later", UNCLEAN_ELECTION, true);
            topics.produce(2, "unclean-config", ACKS_ALL);
        }
    }

    private final class Followers implements ClusterScenario {

        @Override
        public void beforeStopping() throws Exception {
            topics.createWithRecord("followed", List.of(1, 2), Map.of());
            // A restarting broker expires producers whose last timestamp is old.
            clusters.write(
                    1,
                    PRODUCE,
                    "{topic_data: [{name: 'followed', partition_data: [{records: '%s'}]}]}"
                            .formatted(Batches.encode(
                                    Batches.at(System.currentTimeMillis()).producer(9, (short) 0, 0))));
            for (int broker : List.of(2, 3)) {
                for (int version = 3; version <= PRODUCE.latestVersion(false); version++) {
                    clusters.write(
                            broker,
                            PRODUCE,
                            version,
                            "{topic_data: [{name: 'followed', partition_data: [{records: '%s'}]}]}"
                                    .formatted(Batches.encode(Batches.at(1))));
                }
                clusters.write(broker, DELETE_RECORDS, "{topics: [{name: 'followed', partitions: [{offset: 1}]}]}");
                clusters.capture("dir", broker, DESCRIBE_LOG_DIRS, "{topics: []}", "/results/0/log_dir");
                clusters.read(
                        broker,
                        ALTER_REPLICA_LOG_DIRS,
                        "{dirs: [{path: '$dir', topics: [{name: 'followed', partitions: [0]}]}]}");
            }
        }
    }

    private final class FencedBrokers implements ClusterScenario {

        @Override
        public void beforeStopping() throws Exception {
            topics.create("grown", List.of(1), Map.of());
        }

        @Override
        public void afterStopping2() throws Exception {
            topics.create("created-late", List.of(2, 3), Map.of());
            topics.produce(3, "created-late", ACKS_ALL);
            for (String topic : List.of(
                    "name: 'only-fenced', num_partitions: -1, replication_factor: -1, assignments: [{broker_ids: [2]}]",
                    "name: 'with-fenced', num_partitions: 1, replication_factor: 3",
                    "name: 'too-many', num_partitions: 1, replication_factor: 4")) {
                clusters.write(1, CREATE_TOPICS, "{topics: [{" + topic + "}]}");
            }
            for (int broker : List.of(2, 3)) {
                clusters.write(
                        1,
                        CREATE_PARTITIONS,
                        "{topics: [{name: 'grown', count: 2, assignments: [{broker_ids: [" + broker + "]}]}]}");
            }
        }

        @Override
        public void afterStopping3() throws Exception {
            // With one running broker, Kafka's random placement has only one result.
            clusters.write(1, CREATE_TOPICS, "{topics: [{name: 'placed', num_partitions: 3, replication_factor: 1}]}");
            clusters.write(1, CREATE_PARTITIONS, "{topics: [{name: 'placed', count: 5}]}");
            clusters.read(1, DESCRIBE_TOPIC_PARTITIONS, "{topics: [{name: 'placed'}]}");
            clusters.write(1, METADATA, "{allow_auto_topic_creation: true, topics: [{name: 'auto-created'}]}");
        }
    }

    private final class Reassignments implements ClusterScenario {

        @Override
        public void beforeStopping() throws Exception {
            topics.createWithRecord("to-running", List.of(1), Map.of());
            topics.createWithRecord("to-stopped", List.of(1), Map.of());
            topics.createWithRecord("cancelled", List.of(1), Map.of());
            topics.createWithRecord("from-stopped", List.of(1, 2), Map.of());
            topics.createWithRecord("from-offline", List.of(2), Map.of());
            topics.createWithRecord("shrunk", List.of(1, 2, 3), Map.of());
            topics.reassign("to-running", "[3]");
        }

        @Override
        public void afterStopping2() throws Exception {
            topics.reassign("to-stopped", "[2]");
            topics.reassign("cancelled", "[2, 1]");
            topics.reassign("from-stopped", "[1, 3]");
            topics.reassign("from-offline", "[1]");
            topics.reassign("shrunk", "[1, 2]");
        }

        @Override
        public void afterStopping3() throws Exception {
            topics.reassign("cancelled", "null");
            topics.reassign("from-offline", "null");
        }
    }

    private final class PerBrokerConfigs implements ClusterScenario {

        /** The limit is above the batch size of the other tests that use the brokers. */
        private static final int MAX_MESSAGE_BYTES = 50_000;

        @Override
        public void beforeStopping() throws Exception {
            topics.createWithRecord("limited", List.of(3, 1), Map.of());
            configure("message.max.bytes", MAX_MESSAGE_BYTES);
            configure(MIN_ISR, 2);
            clusters.awaitMetadata();
            describe();
            produceLargeRecord(3);
        }

        @Override
        public void afterStopping3() throws Exception {
            produceLargeRecord(1);
        }

        @Override
        public void afterStarting3() throws Exception {
            describe();
            topics.elect("limited", PREFERRED);
            clusters.awaitMetadata();
            produceLargeRecord(3);
        }

        private void configure(String name, int value) throws Exception {
            clusters.write(
                    3,
                    INCREMENTAL_ALTER_CONFIGS,
                    "{resources: [{resource_type: 4, resource_name: '3', configs: [{name: '%s', value: '%d'}]}]}"
                            .formatted(name, value));
        }

        private void describe() throws Exception {
            for (int broker : clusters.running()) {
                for (String resource : List.of(
                        "resource_type: 4, resource_name: '3', configuration_keys: ['message.max.bytes']",
                        "resource_type: 4, resource_name: '1', configuration_keys: ['message.max.bytes']",
                        "resource_type: 2, resource_name: 'limited', configuration_keys: ['max.message.bytes']")) {
                    clusters.read(
                            broker, DESCRIBE_CONFIGS, "{include_synonyms: true, resources: [{" + resource + "}]}");
                }
            }
        }

        private void produceLargeRecord(int broker) throws Exception {
            String records = Batches.encode(new RecordBatchBuilder().append(1, null, new byte[MAX_MESSAGE_BYTES]));
            clusters.write(
                    broker,
                    PRODUCE,
                    "{topic_data: [{name: 'limited', partition_data: [{records: '" + records + "'}]}]}");
        }
    }
}

package dev.wirecord.net.raw;

import static org.apache.kafka.common.protocol.ApiKeys.ADD_OFFSETS_TO_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_SHARE_GROUP_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_TRANSACTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.END_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.FIND_COORDINATOR;
import static org.apache.kafka.common.protocol.ApiKeys.INCREMENTAL_ALTER_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.INIT_PRODUCER_ID;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_TRANSACTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.METADATA;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_COMMIT;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_ACKNOWLEDGE;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_FETCH;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.ElectionType;

/** Scenarios about groups and transactions, whose coordinator is broker 2, then broker 3, and then broker 1. */
final class CoordinatorScenarios {

    private static final String GROUP = "group";
    private static final String SHARE_GROUP = "share-group";
    static final String TRANSACTION = "transaction";

    private final ClusterPair clusters;
    private final ReplicatedTopics topics;

    CoordinatorScenarios(ClusterPair clusters, ReplicatedTopics topics) {
        this.clusters = clusters;
        this.topics = topics;
    }

    List<ClusterScenario> all() {
        return List.of(new Failover(), new DelayedMarker(), new ShareGroupUnderMinIsr(), new ShareLeaderMove());
    }

    private final class Failover implements ClusterScenario {

        @Override
        public void beforeStopping() throws Exception {
            placeCoordinator("__consumer_offsets", 1, List.of(2, 3, 1));
            placeCoordinator("__transaction_state", 2, List.of(2, 3, 1));
            placeCoordinator("__share_group_state", 1, List.of(1));
            topics.create("committed", List.of(1), Map.of());
            clusters.awaitMetadata();
            commitAndCompare(1);
        }

        @Override
        public void afterStopping2() throws Exception {
            commitAndCompare(2);
        }

        @Override
        public void afterStopping3() throws Exception {
            commitAndCompare(3);
        }

        @Override
        public void afterStarting3() throws Exception {
            commitAndCompare(4);
        }

        /** Creates an internal topic whose partitions have the same leader, which is the coordinator of all keys. */
        private void placeCoordinator(String topic, int partitions, List<Integer> replicas) throws Exception {
            List<String> assignments = IntStream.range(0, partitions)
                    .mapToObj(index -> "{partition_index: %d, broker_ids: %s}".formatted(index, replicas))
                    .toList();
            clusters.write(
                    1,
                    CREATE_TOPICS,
                    "{topics: [{name: '%s', num_partitions: -1, replication_factor: -1, assignments: %s}]}"
                            .formatted(topic, assignments));
        }

        private void commitAndCompare(int offset) throws Exception {
            for (int broker : clusters.running()) {
                clusters.read(broker, FIND_COORDINATOR, "{key_type: 0, coordinator_keys: ['" + GROUP + "']}");
                clusters.read(broker, FIND_COORDINATOR, "{key_type: 1, coordinator_keys: ['" + TRANSACTION + "']}");
                clusters.read(broker, OFFSET_FETCH, "{groups: [{group_id: '" + GROUP + "'}]}");
                clusters.read(broker, DESCRIBE_GROUPS, "{groups: ['" + GROUP + "']}");
                clusters.read(broker, LIST_GROUPS, "{types_filter: ['classic']}");
                clusters.read(broker, DESCRIBE_TRANSACTIONS, "{transactional_ids: ['" + TRANSACTION + "']}");
                clusters.read(broker, LIST_TRANSACTIONS, "{}");
                clusters.write(
                        broker,
                        OFFSET_COMMIT,
                        "{group_id: '%s', topics: [{name: 'committed', partitions: [{committed_offset: %d}]}]}"
                                .formatted(GROUP, offset));
            }
        }
    }

    /** A transaction that commits while one of its partitions is below min.insync.replicas. */
    private final class DelayedMarker implements ClusterScenario {

        private static final String PRODUCER = "transactional_id: '" + TRANSACTION + "', producer_id: $producer";

        @Override
        public void beforeStopping() throws Exception {
            topics.create("marker-delayed", List.of(1, 2), Map.of("min.insync.replicas", 2));
            topics.create("marker-written", List.of(1), Map.of());
            // The transaction must outlast the restarts on a slow machine.
            clusters.capture(
                    "producer",
                    2,
                    INIT_PRODUCER_ID,
                    "{transactional_id: '" + TRANSACTION + "', transaction_timeout_ms: 900000}",
                    "/producer_id");
            produce("marker-delayed", 0, PRODUCE.latestVersion(false));
            produce("marker-written", 0, PRODUCE.latestVersion(false));
        }

        @Override
        public void afterStopping3() throws Exception {
            String commit = "{" + PRODUCER + ", producer_epoch: 0, committed: true}";
            clusters.write(1, END_TXN, commit);
            clusters.read(1, DESCRIBE_TRANSACTIONS, "{transactional_ids: ['" + TRANSACTION + "']}");
            clusters.read(1, LIST_TRANSACTIONS, "{state_filters: ['PrepareCommit']}");
            clusters.write(1, END_TXN, commit);
            clusters.write(1, INIT_PRODUCER_ID, "{transactional_id: '" + TRANSACTION + "'}");
            clusters.write(1, ADD_OFFSETS_TO_TXN, "{" + PRODUCER + ", producer_epoch: 1, group_id: '" + GROUP + "'}");
            produce("marker-written", 1, 11);
            produce("marker-written", 1, 12);
        }

        @Override
        public void afterStarting2() throws Exception {
            clusters.read(1, DESCRIBE_TRANSACTIONS, "{transactional_ids: ['" + TRANSACTION + "']}");
            produce("marker-written", 1, 12);
        }

        private void produce(String topic, int epoch, int version) throws Exception {
            clusters.derive(
                    "records",
                    "producer",
                    id -> Batches.encode(Batches.at(1)
                            .producer(Long.parseLong(id), (short) epoch, 0)
                            .transactional(true)));
            clusters.write(
                    1,
                    PRODUCE,
                    version,
                    "{transactional_id: '%s', topic_data: [{name: '%s', partition_data: [{records: '$records'}]}]}"
                            .formatted(TRANSACTION, topic));
        }
    }

    private final class ShareGroupUnderMinIsr implements ClusterScenario {

        private static final String MEMBER = "group_id: '" + SHARE_GROUP + "', member_id: 'AAAAAAAAAAAAAAAAAAAAEQ'";

        @Override
        public void beforeStopping() throws Exception {
            topics.createWithRecord("shared", List.of(1, 2, 3), Map.of("min.insync.replicas", 3));
            clusters.write(
                    2,
                    ALTER_SHARE_GROUP_OFFSETS,
                    "{group_id: '" + SHARE_GROUP
                            + "', topics: [{topic_name: 'shared', partitions: [{start_offset: 0}]}]}");
        }

        @Override
        public void afterStopping2() throws Exception {
            topics.produce(1, "shared", 1);
            clusters.capture("shared", 1, METADATA, "{topics: [{name: 'shared'}]}", "/topics/0/topic_id");
            clusters.read(
                    3,
                    DESCRIBE_SHARE_GROUP_OFFSETS,
                    "{groups: [{group_id: '" + SHARE_GROUP + "', topics: [{topic_name: 'shared', partitions: [0]}]}]}");
            String fetch = "{" + MEMBER
                    + ", share_session_epoch: 0, max_wait_ms: 30000, min_bytes: 1, max_records: 10, batch_size: 10,"
                    + " topics: [{topic_id: '$shared', partitions: [{}]}]}";
            for (int broker : clusters.running()) {
                clusters.write(broker, SHARE_FETCH, fetch);
            }
        }
    }

    /** A member holds records while their leader moves from a running broker, and again while it stops. */
    private final class ShareLeaderMove implements ClusterScenario {

        private static final String TOPIC = "share-moved";
        private static final String GROUP_ID = "group_id: '" + TOPIC + "'";

        @Override
        public void beforeStopping() throws Exception {
            topics.createWithRecord(TOPIC, List.of(3, 2, 1), Map.of());
            // Until then a new leader would not know that the record is committed.
            clusters.read(2, FETCH, "{topics: [{topic: '" + TOPIC + "', partitions: [{}]}]}");
            clusters.capture("moved", 1, METADATA, "{topics: [{name: '" + TOPIC + "'}]}", "/topics/0/topic_id");
            clusters.write(
                    2,
                    ALTER_SHARE_GROUP_OFFSETS,
                    "{%s, topics: [{topic_name: '%s', partitions: [{start_offset: 0}]}]}".formatted(GROUP_ID, TOPIC));
            // The locks must outlast the steps on a slow machine.
            clusters.write(
                    1,
                    INCREMENTAL_ALTER_CONFIGS,
                    "{resources: [{resource_type: 32, resource_name: '%s', configs: [{name: 'share.record.lock.duration.ms', value: '60000'}]}]}"
                            .formatted(TOPIC));
            clusters.awaitMetadata();
            fetch(3, 0);
            acknowledge(3, 1, 0, AcknowledgeType.RELEASE);
            fetch(3, 2);

            topics.reassign(TOPIC, "[2, 1, 3]");
            topics.elect(TOPIC, ElectionType.PREFERRED);
            clusters.awaitMetadata();

            acknowledge(3, 3, 0, AcknowledgeType.ACCEPT);
            fetch(3, 4);
            // The new leader has a session, but has not loaded the share-partition.
            clusters.write(2, SHARE_FETCH, request(0, "topics: []"));
            acknowledge(2, 1, 0, AcknowledgeType.ACCEPT);
            fetch(2, 2);
            // Closing the session on the old leader does not release the record.
            clusters.write(3, SHARE_ACKNOWLEDGE, request(-1, "topics: []"));
            acknowledge(2, 3, 0, AcknowledgeType.ACCEPT);
            topics.produce(2, TOPIC, ReplicatedTopics.ACKS_ALL);
            fetch(2, 4);
        }

        @Override
        public void afterStopping2() throws Exception {
            fetch(1, 0);
            acknowledge(1, 1, 1, AcknowledgeType.ACCEPT);
        }

        private void fetch(int broker, int epoch) throws Exception {
            clusters.writeOnce(
                    broker,
                    SHARE_FETCH,
                    request(
                            epoch,
                            "max_wait_ms: 30000, min_bytes: 1, max_records: 10, batch_size: 10, topics: [{topic_id: '$moved', partitions: [{}]}]"));
        }

        private void acknowledge(int broker, int epoch, long offset, AcknowledgeType type) throws Exception {
            String batch =
                    "{first_offset: %d, last_offset: %d, acknowledge_types: [%d]}".formatted(offset, offset, type.id);
            clusters.writeOnce(
                    broker,
                    SHARE_ACKNOWLEDGE,
                    request(
                            epoch,
                            "topics: [{topic_id: '$moved', partitions: [{acknowledgement_batches: [" + batch
                                    + "]}]}]"));
        }

        private static String request(int epoch, String fields) {
            return "{%s, member_id: 'member', share_session_epoch: %d, %s}".formatted(GROUP_ID, epoch, fields);
        }
    }
}

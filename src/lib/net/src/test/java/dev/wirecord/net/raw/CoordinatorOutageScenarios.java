package dev.wirecord.net.raw;

import static org.apache.kafka.common.protocol.ApiKeys.ADD_OFFSETS_TO_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.ADD_PARTITIONS_TO_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_PARTITION_REASSIGNMENTS;
import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_DESCRIBE;
import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.END_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.FIND_COORDINATOR;
import static org.apache.kafka.common.protocol.ApiKeys.HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.INIT_PRODUCER_ID;
import static org.apache.kafka.common.protocol.ApiKeys.JOIN_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.LEAVE_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_TRANSACTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_COMMIT;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_GROUP_DESCRIBE;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_GROUP_HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.SYNC_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.TXN_OFFSET_COMMIT;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Utils;

/**
 * Scenarios about coordinators that fail over, cannot write, or are offline. They use the internal topics of {@link
 * CoordinatorScenarios}, and put them below min.insync.replicas by raising that config while broker 2 is stopped.
 */
final class CoordinatorOutageScenarios {

    private static final String MIN_ISR = "min.insync.replicas";
    private static final String OFFSETS_TOPIC = "__consumer_offsets";
    private static final String TRANSACTION_TOPIC = "__transaction_state";

    /** The partition of the transaction log that {@link CoordinatorScenarios} does not need. */
    private static final int SPARE_PARTITION = 1 - transactionPartition(CoordinatorScenarios.TRANSACTION);

    private final ClusterPair clusters;
    private final ReplicatedTopics topics;

    CoordinatorOutageScenarios(ClusterPair clusters, ReplicatedTopics topics) {
        this.clusters = clusters;
        this.topics = topics;
    }

    List<ClusterScenario> all() {
        return List.of(new GroupOutage(), new TransactionOutage());
    }

    private static int transactionPartition(String transactionalId) {
        return Utils.abs(transactionalId.hashCode()) % 2;
    }

    /** A transactional producer, whose coordinator is the leader of the spare partition. */
    private final class Producer {

        private final String variable;
        private final String id;

        Producer(String variable) {
            this.variable = variable;
            id = IntStream.range(0, 2)
                    .mapToObj(suffix -> variable + suffix)
                    .filter(name -> transactionPartition(name) == SPARE_PARTITION)
                    .findFirst()
                    .orElseThrow();
        }

        String initRequest() {
            return "{transactional_id: '" + id + "', transaction_timeout_ms: 900000}";
        }

        void init() throws Exception {
            clusters.capture(variable, 3, INIT_PRODUCER_ID, initRequest(), "/producer_id");
        }

        String request(String fields) {
            return "{transactional_id: '%s', producer_id: $%s, producer_epoch: 0, %s}".formatted(id, variable, fields);
        }

        void produce(String topic, int sequence) throws Exception {
            clusters.derive(
                    "records",
                    variable,
                    producerId -> Batches.encode(Batches.at(1)
                            .producer(Long.parseLong(producerId), (short) 0, sequence)
                            .transactional(true)));
            clusters.write(
                    1,
                    PRODUCE,
                    "{transactional_id: '%s', topic_data: [{name: '%s', partition_data: [{records: '$records'}]}]}"
                            .formatted(id, topic));
        }

        void commitOffset(int coordinator, String group, int offset) throws Exception {
            clusters.write(coordinator, TXN_OFFSET_COMMIT, request(offsets(group, offset)));
        }

        void commit() throws Exception {
            clusters.write(3, END_TXN, request("committed: true"));
        }
    }

    private static String offsets(String group, int offset) {
        return "group_id: '%s', topics: [{name: 'committed', partitions: [{committed_offset: %d}]}]"
                .formatted(group, offset);
    }

    private void fetchOffsets(int broker, String group, boolean requiresStable) throws Exception {
        clusters.read(
                broker,
                OFFSET_FETCH,
                "{require_stable: %s, groups: [{group_id: '%s', topics: null}]}".formatted(requiresStable, group));
    }

    /** A member of each group protocol, through two failovers and an outage of the group coordinator. */
    private final class GroupOutage implements ClusterScenario {

        private static final String CLASSIC =
                "group_id: 'classic', member_id: '$classicMember', group_instance_id: 'static'";
        private static final String CONSUMER = "group_id: 'consumer', member_id: 'member'";
        private static final String SHARE = "group_id: 'share', member_id: 'member'";

        /** The topic does not exist, because Kafka would assign its partitions some time later. */
        private static final String SUBSCRIPTION = "subscribed_topic_names: ['absent']";

        private final Producer producer = new Producer("offsetWriter");

        @Override
        public void beforeStopping() throws Exception {
            clusters.capture("classicMember", 2, JOIN_GROUP, joinClassic("classic"), "/member_id");
            clusters.write(2, SYNC_GROUP, sync(CLASSIC));
            clusters.capture("consumerEpoch", 2, CONSUMER_GROUP_HEARTBEAT, joinConsumer(CONSUMER), "/member_epoch");
            clusters.capture(
                    "shareEpoch",
                    2,
                    SHARE_GROUP_HEARTBEAT,
                    "{" + SHARE + ", member_epoch: 0, " + SUBSCRIPTION + "}",
                    "/member_epoch");
            clusters.write(2, OFFSET_COMMIT, "{" + offsets("manual", 1) + "}");
            clusters.write(2, OFFSET_COMMIT, "{" + offsets("undeleted", 1) + "}");
        }

        @Override
        public void afterStopping2() throws Exception {
            compareMembers();
            producer.init();
            topics.configure(OFFSETS_TOPIC, MIN_ISR, 3);
            // These succeed until the first write.
            sendHeartbeats(3);
            fetchOffsets(3, "manual", true);

            clusters.write(3, OFFSET_COMMIT, "{" + offsets("manual", 2) + "}");
            clusters.write(
                    3,
                    OFFSET_COMMIT,
                    "{member_id: 'unknown', generation_id_or_member_epoch: 1, " + offsets("classic", 2) + "}");
            fetchOffsets(3, "manual", false);
            fetchOffsets(3, "manual", true);
            sendHeartbeats(3);
            clusters.read(1, FIND_COORDINATOR, "{key_type: 0, coordinator_keys: ['manual']}");
            clusters.writeOnce(3, DELETE_GROUPS, "{groups_names: ['undeleted']}");
            producer.commitOffset(3, "transactional", 3);
            producer.commit();
            clusters.read(3, LIST_TRANSACTIONS, "{}");
            clusters.capture("lateMember", 3, JOIN_GROUP, joinClassic("late"), "/member_id");
            String late = "group_id: 'late', member_id: '$lateMember', group_instance_id: 'static'";
            clusters.writeOnce(3, SYNC_GROUP, sync(late));

            // The commits that have timed out take effect now.
            topics.configure(OFFSETS_TOPIC, MIN_ISR, 1);
            clusters.read(3, LIST_TRANSACTIONS, "{}");
            for (String group : List.of("manual", "undeleted", "transactional")) {
                fetchOffsets(3, group, true);
                fetchOffsets(3, group, false);
            }
            clusters.write(3, LEAVE_GROUP, "{group_id: 'late', members: [{group_instance_id: 'static'}]}");
            compareMembers();
        }

        @Override
        public void afterStopping3() throws Exception {
            compareMembers();
        }

        private void compareMembers() throws Exception {
            for (int broker : clusters.running()) {
                sendHeartbeats(broker);
                clusters.read(broker, DESCRIBE_GROUPS, "{groups: ['classic']}");
                clusters.read(broker, CONSUMER_GROUP_DESCRIBE, "{group_ids: ['consumer']}");
                clusters.read(broker, SHARE_GROUP_DESCRIBE, "{group_ids: ['share']}");
            }
        }

        private void sendHeartbeats(int broker) throws Exception {
            clusters.read(broker, HEARTBEAT, "{" + CLASSIC + ", generation_id: 1}");
            clusters.read(
                    broker,
                    CONSUMER_GROUP_HEARTBEAT,
                    "{" + CONSUMER
                            + ", member_epoch: $consumerEpoch, rebalance_timeout_ms: -1, subscribed_topic_names: null, topic_partitions: null}");
            // With its subscription, as a client sends it after an error.
            clusters.read(
                    broker, SHARE_GROUP_HEARTBEAT, "{" + SHARE + ", member_epoch: $shareEpoch, " + SUBSCRIPTION + "}");
        }

        private static String joinClassic(String group) {
            return "{group_id: '%s', group_instance_id: 'static', session_timeout_ms: 900000, protocol_type: 'test', protocols: [{name: 'test'}]}"
                    .formatted(group);
        }

        private static String sync(String member) {
            return "{" + member + ", generation_id: 1, protocol_type: 'test', protocol_name: 'test'}";
        }

        private static String joinConsumer(String member) {
            return "{" + member + ", member_epoch: 0, topic_partitions: [], " + SUBSCRIPTION + "}";
        }
    }

    /** An open transaction whose coordinator is first below min.insync.replicas, and then offline. */
    private final class TransactionOutage implements ClusterScenario {

        private static final String ADDED = "transaction-added";
        private static final String LATE = "transaction-late";

        private final Producer producer = new Producer("recordWriter");
        private int sequence;

        @Override
        public void beforeStopping() throws Exception {
            topics.create(ADDED, List.of(1), Map.of());
            topics.create(LATE, List.of(1), Map.of());
        }

        @Override
        public void afterStopping2() throws Exception {
            producer.init();
            producer.produce(ADDED, sequence++);

            topics.configure(TRANSACTION_TOPIC, MIN_ISR, 3);
            write(3);
            clusters.write(3, ADD_OFFSETS_TO_TXN, producer.request("group_id: 'late-offsets'"));
            clusters.write(
                    3,
                    ADD_PARTITIONS_TO_TXN,
                    "{transactions: [" + producer.request("topics: [{name: '" + LATE + "', partitions: [0]}]") + "]}");
            producer.commit();
            clusters.write(3, INIT_PRODUCER_ID, producer.initRequest());
            clusters.read(3, LIST_TRANSACTIONS, "{}");
            topics.configure(TRANSACTION_TOPIC, MIN_ISR, 1);

            clusters.write(
                    1,
                    ALTER_PARTITION_REASSIGNMENTS,
                    "{allow_replication_factor_change: true, topics: [{name: '%s', partitions: [{partition_index: %d, replicas: [3]}]}]}"
                            .formatted(TRANSACTION_TOPIC, SPARE_PARTITION));
        }

        @Override
        public void afterStopping3() throws Exception {
            write(1);
        }

        @Override
        public void afterStarting3() throws Exception {
            write(1);
            producer.commit();
            fetchOffsets(1, "late-offsets", true);
        }

        /** Writes to a partition that is in the transaction, which needs no coordinator, and to others. */
        private void write(int groupCoordinator) throws Exception {
            clusters.read(1, FIND_COORDINATOR, "{key_type: 1, coordinator_keys: ['" + producer.id + "']}");
            producer.produce(ADDED, sequence++);
            producer.produce(LATE, 0);
            producer.commitOffset(groupCoordinator, "late-offsets", 1);
        }
    }
}

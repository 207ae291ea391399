package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FindCoordinatorRequestBuilder;
import dev.wirecord.kafka.FindCoordinatorResponse;
import dev.wirecord.kafka.MetadataResponse.MetadataResponsePartition;
import dev.wirecord.kafka.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
class MockStrictTest {

    private static MockBrokerBuilder strict() {
        return MockBroker.builder().brokers(3).strict(true);
    }

    private static Admin admin(MockBroker kafka) {
        return Admin.create(Map.of("bootstrap.servers", kafka.address()));
    }

    private static MetadataResponseTopic metadata(KafkaConnection client, String topic) throws Exception {
        return client.send(MockRequests.autoCreate(topic)).get().topics().get(0);
    }

    private static List<Integer> leaders(KafkaConnection client, String... topics) throws Exception {
        List<Integer> leaders = new ArrayList<>();
        for (String topic : topics) {
            metadata(client, topic).partitions().forEach(partition -> leaders.add(partition.leaderId()));
        }
        return leaders;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void topicsStartOnDifferentBrokersOnlyIfStrict(boolean isStrict) throws Exception {
        try (MockBroker kafka = strict().strict(isStrict).start();
                Admin admin = admin(kafka);
                KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            for (int round = 0; round < 2; round++) {
                List<NewTopic> created = List.of(new NewTopic("admin", 1, (short) 1));
                admin.createTopics(created, new CreateTopicsOptions().validateOnly(true))
                        .all()
                        .get();
                admin.createTopics(created).all().get();
                metadata(client, "automatic");
                kafka.topic("created").create(1);
                kafka.topic("produced").produce("key", "value");

                assertEquals(
                        isStrict ? List.of(2, 3, 1, 2) : List.of(1, 1, 1, 1),
                        leaders(client, "admin", "automatic", "created", "produced"));

                admin.createPartitions(Map.of("automatic", NewPartitions.increaseTo(3)))
                        .all()
                        .get();

                assertEquals(isStrict ? List.of(3, 1, 2) : List.of(1, 2, 3), leaders(client, "automatic"));
                kafka.reset();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stoppedBrokersGetReplicasOnlyIfTooFewAreRunning(boolean isStrict) throws Exception {
        try (MockBroker kafka = strict().strict(isStrict).start();
                KafkaConnection client = MockRequests.connect(kafka, 2, "client")) {
            kafka.stopBroker(1);
            kafka.topic("orders").create(4);

            List<MetadataResponsePartition> partitions =
                    metadata(client, "orders").partitions();
            assertEquals(
                    List.of(1, 1, 1, 1),
                    partitions.stream().map(each -> each.replicaNodes().get(2)).toList());
            assertEquals(
                    List.of(2, 2, 3, 3),
                    leaders(client, "orders").stream().sorted().toList());
        }
    }

    @ParameterizedTest
    @CsvSource({"true, , UNKNOWN_TOPIC_OR_PARTITION", "true, false, NONE", "false, , NONE"})
    void autoCreationIsDelayedUnlessThatIsTurnedOff(boolean isStrict, Boolean delays, KafkaError first)
            throws Exception {
        MockBrokerBuilder builder = MockBroker.builder();
        if (delays != null) {
            builder.delayAutoCreation(delays);
        }
        try (MockBroker kafka = builder.strict(isStrict).start();
                KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            assertEquals(first.code(), metadata(client, "orders").errorCode());
            assertEquals(List.of(1), leaders(client, "orders"));
        }
    }

    private static Set<String> listed(Admin admin, boolean withInternal) throws Exception {
        return admin.listTopics(new ListTopicsOptions().listInternal(withInternal))
                .names()
                .get();
    }

    private static FindCoordinatorResponse.Coordinator find(KafkaConnection client, int keyType, String key)
            throws Exception {
        return client.send(new FindCoordinatorRequestBuilder()
                        .keyType((byte) keyType)
                        .coordinatorKeys(List.of(key))
                        .build())
                .get()
                .coordinators()
                .get(0);
    }

    /** The topic configs are those of Kafka 4.4.0. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | __consumer_offsets | offsets.topic. | cleanup.policy=compact compression.type=producer segment.bytes=104857600
            1 | __transaction_state | transaction.state.log. | cleanup.policy=compact compression.type=uncompressed min.insync.replicas=2 segment.bytes=104857600 unclean.leader.election.enable=false
            2 | __share_group_state | share.coordinator.state.topic. | cleanup.policy=delete compression.type=producer min.insync.replicas=2 retention.ms=-1 segment.bytes=104857600
            """)
    void findingACoordinatorCreatesItsTopic(int keyType, String topic, String prefix, String configs) throws Exception {
        String key = "shop:" + Uuid.ONE_UUID + ":0";
        try (MockBroker kafka = strict().autoCreateTopics(false)
                        .config(prefix + "num.partitions", "7")
                        .config(prefix + "replication.factor", "2")
                        .start();
                Admin admin = admin(kafka);
                KafkaConnection client = KafkaConnection.open(kafka.address().split(",", -1)[0])) {
            for (int round = 0; round < 2; round++) {
                assertEquals(Set.of(), listed(admin, true));
                assertEquals(
                        KafkaError.COORDINATOR_NOT_AVAILABLE.code(),
                        find(client, keyType, key).errorCode());
                kafka.clear();

                assertEquals(Set.of(topic), listed(admin, true));
                assertEquals(Set.of(), listed(admin, false));
                List<TopicPartitionInfo> partitions = admin.describeTopics(List.of(topic))
                        .allTopicNames()
                        .get()
                        .values()
                        .iterator()
                        .next()
                        .partitions();
                assertEquals(7, partitions.size());
                assertEquals(2, partitions.get(0).replicas().size());
                assertEquals(
                        partitions.get(Utils.abs(key.hashCode()) % 7).leader().id(),
                        find(client, keyType, key).nodeId());
                assertEquals(
                        configs,
                        admin
                                .describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, topic)))
                                .all()
                                .get()
                                .values()
                                .stream()
                                .flatMap(config -> config.entries().stream())
                                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                                .map(entry -> entry.name() + "=" + entry.value())
                                .sorted()
                                .collect(Collectors.joining(" ")));
                kafka.reset();
            }
        }
    }

    @Test
    void aGroupIsUnavailableWhileItsOnlyReplicaIsStopped() throws Exception {
        try (MockBroker kafka = strict().delayAutoCreation(false)
                        .config("offsets.topic.num.partitions", "1")
                        .config("offsets.topic.replication.factor", "1")
                        .start();
                KafkaConnection client = KafkaConnection.open(kafka.address().split(",", -1)[2])) {
            assertEquals(1, find(client, 0, "shop").nodeId());
            kafka.stopBroker(1);
            assertEquals(
                    KafkaError.COORDINATOR_NOT_AVAILABLE.code(),
                    find(client, 0, "shop").errorCode());
            kafka.startBroker(1);
            assertEquals(1, find(client, 0, "shop").nodeId());
            kafka.moveGroup("shop", 2);
            assertEquals(2, find(client, 0, "shop").nodeId());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientsCauseInternalTopicsOnlyIfStrict(boolean isStrict) throws Exception {
        try (MockBroker kafka = MockBroker.builder().strict(isStrict).start();
                Admin admin = admin(kafka);
                KafkaConnection client = MockRequests.connect(kafka, 1, "client");
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of(
                                "bootstrap.servers",
                                kafka.address(),
                                "transactional.id",
                                "shop",
                                "retry.backoff.ms",
                                10),
                        new StringSerializer(),
                        new StringSerializer())) {
            producer.initTransactions();
            admin.listConsumerGroupOffsets("shop").all().get();
            client.send(MockRequests.joinShareGroup("workers", "member", "orders"))
                    .get();

            assertEquals(
                    isStrict ? Set.of("__consumer_offsets", "__transaction_state", "__share_group_state") : Set.of(),
                    listed(admin, true));
        }
    }
}

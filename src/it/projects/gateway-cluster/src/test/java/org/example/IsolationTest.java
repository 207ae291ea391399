package org.example;

import static org.example.RealCluster.A;
import static org.example.RealCluster.B;
import static org.example.RealCluster.OPERATOR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.*;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.record.RecordBatchBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tenant "a" has a topic, a group and an open transaction named "private". Tenant "b" can neither see nor change them. */
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class IsolationTest {

    private static final List<AlterConfigOp> COMPACT =
            List.of(new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET));

    private static UUID privateId;
    private static KafkaProducer<String, String> transaction;
    private static String before;

    @BeforeAll
    static void createWhatIsPrivate() throws Exception {
        Uuid id = RealCluster.createTopic(A, "private");
        privateId = new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
        RealCluster.createTopic(B, "own");
        A.send("private", "secret");
        try (Admin admin = A.admin()) {
            admin.alterConsumerGroupOffsets(
                            "private", Map.of(new TopicPartition("private", 0), new OffsetAndMetadata(1)))
                    .all()
                    .get();
        }
        transaction = A.with("transactional.id", "private")
                .with("transaction.timeout.ms", 600_000)
                .producer();
        transaction.initTransactions();
        transaction.beginTransaction();
        transaction.send(new ProducerRecord<>("private", 1, null, "open")).get();
        before = stateOfA();
    }

    /** Describes what belongs to "a", as the brokers have it. */
    private static String stateOfA() throws Exception {
        TopicPartition first = new TopicPartition("a.private", 0);
        try (Admin admin = OPERATOR.admin()) {
            return List.of(
                            admin.describeTopics(List.of("a.private"))
                                    .allTopicNames()
                                    .get(),
                            admin.describeConfigs(List.of(topicConfig("a.private")))
                                    .all()
                                    .get(),
                            admin.listOffsets(Map.of(first, OffsetSpec.earliest()))
                                    .all()
                                    .get(),
                            admin.listOffsets(Map.of(first, OffsetSpec.latest()))
                                    .all()
                                    .get(),
                            admin.listConsumerGroupOffsets("a.private").all().get(),
                            admin.describeTransactions(List.of("a.private"))
                                    .all()
                                    .get())
                    .toString();
        }
    }

    private static ConfigResource topicConfig(String name) {
        return new ConfigResource(ConfigResource.Type.TOPIC, name);
    }

    @AfterEach
    void nothingHasChanged() throws Exception {
        assertEquals(before, stateOfA());
    }

    @AfterAll
    static void theTransactionStillCommits() {
        transaction.commitTransaction();
        transaction.close();
    }

    @Test
    void listingsShowOwnNamesOnly() throws Exception {
        String ofA = listings(A);
        String ofB = listings(B);

        for (String own : List.of(
                "name=private", "groupId='private'", "transactionalId='private'", "private-0", "name='private'")) {
            assertTrue(ofA.contains(own), own + " in " + ofA);
        }
        assertTrue(ofB.contains("name=own"), ofB);
        assertFalse(ofB.contains("private") || ofB.contains("__") || ofB.contains("b.own"), ofB);
    }

    private static String listings(Clients tenant) throws Exception {
        try (Admin admin = tenant.admin()) {
            return List.of(
                            admin.listTopics(new ListTopicsOptions().listInternal(true))
                                    .listings()
                                    .get(),
                            admin.listGroups().all().get(),
                            admin.listTransactions().all().get(),
                            admin.describeLogDirs(List.of(1, 2, 3)).allDescriptions().get().values().stream()
                                    .flatMap(directories -> directories.values().stream())
                                    .map(directory -> directory.replicaInfos().keySet())
                                    .toList(),
                            admin.listConfigResources(
                                            Set.of(ConfigResource.Type.TOPIC, ConfigResource.Type.GROUP),
                                            new ListConfigResourcesOptions())
                                    .all()
                                    .get())
                    .toString();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"private", "a.private"})
    void namesOfTheOtherTenantDoNotExist(String name) throws Exception {
        try (Admin admin = B.admin()) {
            for (Future<?> call : List.of(
                    admin.describeTopics(List.of(name)).allTopicNames(),
                    admin.describeConfigs(List.of(topicConfig(name))).all(),
                    admin.incrementalAlterConfigs(Map.of(topicConfig(name), COMPACT))
                            .all(),
                    admin.createPartitions(Map.of(name, NewPartitions.increaseTo(9)))
                            .all(),
                    admin.deleteTopics(List.of(name)).all(),
                    admin.describeConsumerGroups(List.of(name)).all(),
                    admin.deleteConsumerGroups(List.of(name)).all(),
                    admin.describeTransactions(List.of(name)).all())) {
                String error = assertThrows(ExecutionException.class, call::get)
                        .getCause()
                        .getClass()
                        .getSimpleName();
                assertTrue(
                        error.matches("(UnknownTopicOrPartition|GroupIdNotFound|TransactionalIdNotFound)Exception"),
                        error);
            }
            assertEquals(
                    Map.of(),
                    admin.listConsumerGroupOffsets(name)
                            .partitionsToOffsetAndMetadata()
                            .get());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOtherTenantsTopicIdLooksLikeAnUnknownOne(boolean tenantFilterOnly) throws Exception {
        UUID unknown = new UUID(12, 34);
        try (Gateway gateway = RealCluster.start(
                        0, tenantFilterOnly ? TenantFilter.of(TenantFilter::fromCertificate) : Main.filters());
                KafkaConnection a = RealCluster.connect(gateway, "a");
                KafkaConnection b = RealCluster.connect(gateway, "b")) {
            assertTrue(a.send(fetch(privateId))
                            .get()
                            .responses()
                            .get(0)
                            .partitions()
                            .get(0)
                            .records()
                            .sizeInBytes()
                    > 0);

            for (Function<UUID, KafkaRequest<?>> request : requestsById()) {
                String foreign = send(b, request, privateId);

                assertEquals(send(b, request, unknown), foreign);
                assertTrue(foreign.contains("rrorCode=" + KafkaError.UNKNOWN_TOPIC_ID.code()), foreign);
            }
        }
    }

    /** Returns the response as text, without the id and without the controller, for which brokers pick a random node. */
    private static String send(KafkaConnection client, Function<UUID, KafkaRequest<?>> request, UUID id)
            throws Exception {
        return client.send(request.apply(id)).get().toString().replaceAll(id + "|controllerId=\\d", "");
    }

    private static List<Function<UUID, KafkaRequest<?>>> requestsById() {
        return List.of(
                IsolationTest::fetch,
                id -> metadata(null, id),
                id -> metadata("own", id),
                id -> new DeleteTopicsRequestBuilder()
                        .topics(List.of(new DeleteTopicsRequest_DeleteTopicStateBuilder()
                                .topicId(id)
                                .build()))
                        .build(),
                id -> new ProduceRequestBuilder()
                        .acks((short) 1)
                        .topicData(List.of(new ProduceRequest_TopicProduceDataBuilder()
                                .topicId(id)
                                .partitionData(List.of(new ProduceRequest_PartitionProduceDataBuilder()
                                        .records(new RecordBatchBuilder()
                                                .append(System.currentTimeMillis(), null, new byte[1])
                                                .build())
                                        .build()))
                                .build()))
                        .build(),
                id -> new OffsetCommitRequestBuilder()
                        .groupId("g")
                        .topics(List.of(new OffsetCommitRequest_OffsetCommitRequestTopicBuilder()
                                .topicId(id)
                                .partitions(
                                        List.of(new OffsetCommitRequest_OffsetCommitRequestPartitionBuilder().build()))
                                .build()))
                        .build(),
                id -> new ShareFetchRequestBuilder()
                        .groupId("g")
                        .memberId("AAAAAAAAAAAAAAAAAAAAAQ")
                        .maxRecords(10)
                        .batchSize(10)
                        .topics(List.of(new ShareFetchRequest_FetchTopicBuilder()
                                .topicId(id)
                                .partitions(List.of(new ShareFetchRequest_FetchPartitionBuilder().build()))
                                .build()))
                        .build());
    }

    private static FetchRequest fetch(UUID id) {
        return new FetchRequestBuilder()
                .topics(List.of(new FetchRequest_FetchTopicBuilder()
                        .topicId(id)
                        .partitions(List.of(new FetchRequest_FetchPartitionBuilder()
                                .partitionMaxBytes(1000)
                                .build()))
                        .build()))
                .build();
    }

    private static MetadataRequest metadata(String name, UUID id) {
        return new MetadataRequestBuilder()
                .topics(List.of(new MetadataRequest_MetadataRequestTopicBuilder()
                        .name(name)
                        .topicId(id)
                        .build()))
                .build();
    }

    @Test
    void whatConcernsAllTenantsIsRejected() throws Exception {
        List<AlterConfigOp> retention =
                List.of(new AlterConfigOp(new ConfigEntry("log.retention.ms", "1"), AlterConfigOp.OpType.SET));
        try (Admin admin = B.admin();
                KafkaConnection b = RealCluster.connect(RealCluster.GATEWAY, "b")) {
            for (Future<?> call : List.of(
                    admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), retention))
                            .all(),
                    admin.listPartitionReassignments().reassignments(),
                    admin.describeMetadataQuorum().quorumInfo())) {
                assertInstanceOf(
                        ClusterAuthorizationException.class,
                        assertThrows(ExecutionException.class, call::get).getCause());
            }
            assertInstanceOf(
                    PolicyViolationException.class,
                    assertThrows(
                                    ExecutionException.class,
                                    admin.describeAcls(AclBindingFilter.ANY).values()::get)
                            .getCause());
            ConsumerGroupHeartbeatRequest everything = new ConsumerGroupHeartbeatRequestBuilder()
                    .groupId("g")
                    .subscribedTopicRegex(".*")
                    .build();
            assertEquals(
                    KafkaError.POLICY_VIOLATION.code(), b.send(everything).get().errorCode());
        }
    }

    @Test
    void aClientNeedsACertificateThatNamesATenant() throws Exception {
        // "a.b" would own the topics of "a" that start with "b.".
        for (String certificate : new String[] {null, "a.b"}) {
            Exception failure = assertThrows(Exception.class, () -> {
                try (KafkaConnection client = RealCluster.connect(RealCluster.GATEWAY, certificate)) {
                    client.send(metadata("private", new UUID(0, 0))).get();
                }
            });
            assertTrue(
                    failure.toString().matches("(?s).*(SSL|TLS|certificate|UNKNOWN_SERVER_ERROR).*"),
                    failure.toString());
        }
    }
}

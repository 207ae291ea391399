package dev.wirecord.net;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.FetchRequest_FetchTopicBuilder;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataRequest_MetadataRequestTopicBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.oracle.broker.KafkaBroker;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.schema.EntityType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients see the same whether {@link Filter#authorize} denies a topic or group, or an ACL of a real broker does. */
@Tag("slow")
class AuthorizeAgreesTest {
    private static final String OPEN = "open";
    private static final String BY_ACL = "acl";
    private static final String BY_FILTER = "secret";
    private static final Uuid UNKNOWN = new Uuid(7, 7);
    private static final Map<String, Uuid> IDS = new HashMap<>();

    private static KafkaBroker broker;
    private static KafkaProxy proxy;
    private static KafkaProxy gateway;

    @BeforeAll
    static void start() throws Exception {
        broker = KafkaBroker.start(Map.of(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found", "true"));
        String brokers = broker.bootstrapServers();
        Filter denySecret = Filter.authorize((type, name, context) -> {
            if (!name.startsWith("secret")) {
                return KafkaError.NONE;
            }
            return type == EntityType.GROUP_ID
                    ? KafkaError.GROUP_AUTHORIZATION_FAILED
                    : KafkaError.TOPIC_AUTHORIZATION_FAILED;
        });
        gateway = KafkaProxy.builder(brokers)
                .filter(Filter.allowClientApis())
                .filter(denySecret)
                .start();
        // Without the allow list, so that the policy is compared in the operators' APIs too.
        proxy = KafkaProxy.builder(brokers).filter(denySecret).start();
        try (Admin admin = admin(brokers)) {
            List<String> topics = List.of(OPEN, BY_ACL, BY_FILTER);
            CreateTopicsResult created = admin.createTopics(topics.stream()
                    .map(name -> new NewTopic(name, 1, (short) 1))
                    .toList());
            for (String name : topics) {
                IDS.put(name, created.topicId(name).get());
                Await.end(admin, new TopicPartition(name, 0), 0);
            }
            for (String group : List.of(OPEN, "other", BY_ACL, BY_FILTER)) {
                admin.alterConsumerGroupOffsets(
                                group, each(topics, name -> new TopicPartition(name, 0), new OffsetAndMetadata(0)))
                        .all()
                        .get();
            }
            // Permissions to create and delete on the cluster would override those on topics.
            ResourcePattern cluster = new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL);
            admin.createAcls(List.of(
                            acl(cluster, AclOperation.ALL, AclPermissionType.ALLOW),
                            acl(cluster, AclOperation.CREATE, AclPermissionType.DENY),
                            acl(cluster, AclOperation.DELETE, AclPermissionType.DENY),
                            acl(
                                    new ResourcePattern(ResourceType.GROUP, BY_ACL, PatternType.PREFIXED),
                                    AclOperation.ALL,
                                    AclPermissionType.DENY),
                            acl(
                                    new ResourcePattern(ResourceType.TOPIC, BY_ACL, PatternType.PREFIXED),
                                    AclOperation.ALL,
                                    AclPermissionType.DENY)))
                    .all()
                    .get();
            Await.until(
                    "the ACLs apply", () -> !admin.listTopics().names().get().contains(BY_ACL));
        }
    }

    private static AclBinding acl(ResourcePattern resource, AclOperation operation, AclPermissionType permission) {
        return new AclBinding(resource, new AccessControlEntry("User:*", "*", operation, permission));
    }

    @AfterAll
    static void stop() {
        gateway.close();
        proxy.close();
        broker.close();
    }

    private static Admin admin(String address) {
        return Admin.create(Map.of("bootstrap.servers", address));
    }

    private static <K, V> Map<K, V> each(List<String> names, Function<String, K> key, V value) {
        return names.stream().collect(Collectors.toMap(key, name -> value));
    }

    @Test
    void adminCallsFailForTheDeniedNameOnly() throws Exception {
        Map<String, String> expected = adminCalls(broker.bootstrapServers(), BY_ACL);

        assertEquals(expected, adminCalls(proxy.address(), BY_FILTER));
        expected.forEach((call, outcomes) -> assertTrue(outcomes.endsWith("AuthorizationException"), call));
    }

    @Test
    void aGatewayHidesTheDeniedTopicAndTheUsers() throws Exception {
        try (Admin admin = admin(gateway.address())) {
            Set<String> topics = admin.listTopics().names().get();
            assertTrue(topics.contains(OPEN) && !topics.contains(BY_FILTER), topics::toString);
            assertInstanceOf(
                    ClusterAuthorizationException.class,
                    assertThrows(
                                    ExecutionException.class,
                                    admin.describeUserScramCredentials().all()::get)
                            .getCause());
        }
    }

    private static Map<String, String> adminCalls(String address, String denied) throws Exception {
        List<String> names = List.of(OPEN, denied);
        Function<String, TopicPartition> first = name -> new TopicPartition(name, 0);
        Function<String, ConfigResource> config = name -> new ConfigResource(ConfigResource.Type.TOPIC, name);
        List<TopicPartition> partitions = names.stream().map(first).toList();
        Map<String, Function<String, KafkaFuture<?>>> calls = new TreeMap<>();
        try (Admin admin = admin(address)) {
            calls.put("describeTopics", admin.describeTopics(names).topicNameValues()::get);
            var configs =
                    admin.describeConfigs(names.stream().map(config).toList()).values();
            calls.put("describeConfigs", name -> configs.get(config.apply(name)));
            AlterConfigOp op = new AlterConfigOp(new ConfigEntry("retention.ms", "999999"), AlterConfigOp.OpType.SET);
            var altered = admin.incrementalAlterConfigs(each(names, config, List.of(op)))
                    .values();
            calls.put("incrementalAlterConfigs", name -> altered.get(config.apply(name)));
            var created = admin.createTopics(names.stream()
                            .map(name -> new NewTopic(name + denied.length(), 1, (short) 1))
                            .toList())
                    .values();
            calls.put("createTopics", name -> created.get(name + denied.length()));
            calls.put(
                    "createPartitions",
                    admin.createPartitions(each(names, name -> name, NewPartitions.increaseTo(0)))
                            .values()::get);
            var deleted = admin.deleteTopics(TopicCollection.ofTopicIds(List.of(UNKNOWN, IDS.get(denied))))
                    .topicIdValues();
            calls.put("deleteTopics by id", name -> deleted.get(name.equals(denied) ? IDS.get(denied) : UNKNOWN));
            var offsets = admin.listOffsets(each(names, first, OffsetSpec.earliest()));
            calls.put("listOffsets", name -> offsets.partitionResult(first.apply(name)));
            var truncated = admin.deleteRecords(each(names, first, RecordsToDelete.beforeOffset(0)));
            calls.put("deleteRecords", name -> truncated.lowWatermarks().get(first.apply(name)));
            var committed = admin.alterConsumerGroupOffsets(OPEN, each(names, first, new OffsetAndMetadata(0)));
            calls.put("alterConsumerGroupOffsets", name -> committed.partitionResult(first.apply(name)));
            var forgotten = admin.deleteConsumerGroupOffsets("other", Set.copyOf(partitions));
            calls.put("deleteConsumerGroupOffsets", name -> forgotten.partitionResult(first.apply(name)));
            calls.put(
                    "describeConsumerGroups",
                    admin.describeConsumerGroups(names).describedGroups()::get);
            var fetched = admin.listConsumerGroupOffsets(each(names, name -> name, new ListConsumerGroupOffsetsSpec()));
            calls.put("listConsumerGroupOffsets", fetched::partitionsToOffsetAndMetadata);

            Map<String, String> outcomes = new TreeMap<>();
            for (Map.Entry<String, Function<String, KafkaFuture<?>>> call : calls.entrySet()) {
                outcomes.put(
                        call.getKey(),
                        outcome(call.getValue().apply(OPEN)) + " "
                                + outcome(call.getValue().apply(denied)));
            }
            return outcomes;
        }
    }

    private static String outcome(KafkaFuture<?> result) throws Exception {
        try {
            result.get(60, SECONDS);
            return "ok";
        } catch (ExecutionException e) {
            return requireNonNull(e.getCause()).getClass().getSimpleName();
        }
    }

    @Test
    void listingsLackDeniedNames() throws Exception {
        try (Admin admin = admin(proxy.address())) {
            String listed = List.of(
                            admin.listTopics().names().get(),
                            admin.listGroups().all().get(),
                            admin.listConsumerGroupOffsets(OPEN)
                                    .partitionsToOffsetAndMetadata()
                                    .get(),
                            admin.describeLogDirs(List.of(1)).allDescriptions().get())
                    .toString();

            assertTrue(listed.contains(OPEN + "-0"), listed);
            assertFalse(listed.contains(BY_FILTER), listed);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 12, 13})
    void produceAndFetchServeTheOtherTopicsByNameAndById(int version) throws Exception {
        List<String> expected = produceAndFetch(broker.bootstrapServers(), BY_ACL, version);

        assertEquals(expected, produceAndFetch(proxy.address(), BY_FILTER, version));
        assertTrue(expected.containsAll(List.of("produce 0", "produce 29", "fetch 0 true", "fetch 29 false")));
        try (Admin admin = admin(broker.bootstrapServers())) {
            TopicPartition secret = new TopicPartition(BY_FILTER, 0);
            assertEquals(
                    0,
                    admin.listOffsets(Map.of(secret, OffsetSpec.latest()))
                            .partitionResult(secret)
                            .get()
                            .offset());
        }
    }

    private static List<String> produceAndFetch(String address, String denied, int version) throws Exception {
        List<String> names = version < 13 ? List.of(denied, OPEN) : List.of(denied, OPEN, "unknown");
        int fetchVersion = Math.max(version, 4);
        try (RawClient client = new RawClient(address)) {
            client.add(
                    version,
                    new ProduceRequestBuilder()
                            .acks((short) 1)
                            .timeoutMs(10_000)
                            .topicData(names.stream()
                                    .map(name -> new ProduceRequest_TopicProduceDataBuilder()
                                            .name(name)
                                            .topicId(id(name))
                                            .partitionData(List.of(new ProduceRequest_PartitionProduceDataBuilder()
                                                    .records(new RecordBatchBuilder()
                                                            .append(System.currentTimeMillis(), null, new byte[5])
                                                            .build())
                                                    .build()))
                                            .build())
                                    .toList())
                            .build());
            client.add(
                    fetchVersion,
                    new FetchRequestBuilder()
                            .topics(names.stream()
                                    .map(name -> new FetchRequest_FetchTopicBuilder()
                                            .topic(name)
                                            .topicId(id(name))
                                            .partitions(List.of(new FetchRequest_FetchPartitionBuilder()
                                                    .partitionMaxBytes(1000)
                                                    .build()))
                                            .build())
                                    .toList())
                            .build());
            client.send();
            List<String> lines = new ArrayList<>();
            client.read(version, ProduceResponse.class)
                    .responses()
                    .forEach(topic -> lines.add(
                            "produce " + topic.partitionResponses().get(0).errorCode()));
            client.read(fetchVersion, FetchResponse.class).responses().forEach(topic -> {
                FetchResponse.PartitionData partition = topic.partitions().get(0);
                lines.add("fetch " + partition.errorCode() + " "
                        + (requireNonNull(partition.records()).sizeInBytes() > 0));
            });
            return lines.stream().sorted().toList();
        }
    }

    private static UUID id(String name) {
        Uuid id = IDS.getOrDefault(name, UNKNOWN);
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    @Test
    void anAllowedNameDoesNotVouchForADeniedId() throws Exception {
        try (RawClient client = new RawClient(proxy.address())) {
            client.add(
                            12,
                            new MetadataRequestBuilder()
                                    .topics(List.of(new MetadataRequest_MetadataRequestTopicBuilder()
                                            .name(OPEN)
                                            .topicId(id(BY_FILTER))
                                            .build()))
                                    .build())
                    .send();

            MetadataResponse response = client.read(12, MetadataResponse.class);

            assertEquals(29, response.topics().get(0).errorCode());
            assertEquals(1, response.brokers().size());
            assertFalse(response.toString().contains(BY_FILTER));
        }
    }

    @Test
    void aProducerWithAcksZeroIsDisconnectedAsByTheBroker() throws Exception {
        for (Map.Entry<String, String> side : Map.of(broker.bootstrapServers(), BY_ACL, proxy.address(), BY_FILTER)
                .entrySet()) {
            try (RawClient client = new RawClient(side.getKey())) {
                client.add(
                                12,
                                MockRequests.produce(side.getValue(), new RecordBatchBuilder(), "v")
                                        .acks((short) 0)
                                        .build())
                        .send();

                assertEquals(List.of(), client.readUntilClosed());
            }
        }
    }
}

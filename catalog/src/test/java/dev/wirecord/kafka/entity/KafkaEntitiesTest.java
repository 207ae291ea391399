package dev.wirecord.kafka.entity;

import static dev.wirecord.kafka.entity.TestFrames.ENTITIES;
import static dev.wirecord.kafka.entity.TestFrames.bytes;
import static dev.wirecord.kafka.entity.TestFrames.header;
import static dev.wirecord.kafka.entity.TestFrames.join;
import static dev.wirecord.kafka.entity.TestFrames.request;
import static dev.wirecord.kafka.entity.TestFrames.response;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.entity.Entity;
import dev.wirecord.entity.EntityMapper;
import dev.wirecord.entity.UnsupportedEntityException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.schema.EntityType;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.EnvelopeRequestData;
import org.apache.kafka.common.message.EnvelopeResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fields whose meaning depends on other fields. Frames and codes come from kafka-clients. */
class KafkaEntitiesTest {

    private static final EntityMapper PREFIX = (type, name) -> "a." + name;
    private static final EntityMapper DROP = (type, name) -> null;
    private static final Uuid ID = new Uuid(1, 2);
    private static final String ID_TEXT = new UUID(1, 2).toString();

    private static final EntityMapper DROP_IDS = new EntityMapper() {
        @Override
        public String map(EntityType type, String name) {
            return name;
        }

        @Override
        public boolean keepsTopicId(UUID id) {
            return false;
        }
    };

    @ParameterizedTest
    @CsvSource({
        "TOPIC, TOPIC_NAME \"x\"",
        "GROUP, GROUP_ID \"x\"",
        "BROKER, ''",
        "BROKER_LOGGER, ''",
        "CLIENT_METRICS, ''"
    })
    void configResourcesFollowTheirType(ConfigResource.Type type, String expected) {
        assertEquals(expected, listed(describeConfigs(type.id())));
    }

    @Test
    void unknownConfigResourceTypesAreRejected() {
        assertUnsupported(
                "DescribeConfigsRequest v4, resources.resourceName: unknown config resource type 64",
                describeConfigs((byte) 64),
                PREFIX);
    }

    @Test
    void theDeadLetterQueueConfigNamesATopic() {
        assertEquals(alterDeadLetterQueue("a.g", "a.dlq"), renamed(alterDeadLetterQueue("g", " dlq ")));
        assertEquals(alterDeadLetterQueue("a.g", " "), renamed(alterDeadLetterQueue("g", " ")));
    }

    @ParameterizedTest
    @CsvSource({
        "TOPIC, LITERAL, x, TOPIC_NAME \"x\"",
        "GROUP, LITERAL, x, GROUP_ID \"x\"",
        "TRANSACTIONAL_ID, LITERAL, x, TRANSACTIONAL_ID \"x\"",
        "TOPIC, LITERAL, *, TOPIC_NAME LITERAL pattern \"*\"",
        "GROUP, PREFIXED, x, GROUP_ID PREFIXED pattern \"x\"",
        "TOPIC, PREFIXED, '', TOPIC_NAME PREFIXED pattern \"\"",
        "UNKNOWN, LITERAL, x, UNKNOWN LITERAL pattern \"x\"",
        "CLUSTER, LITERAL, kafka-cluster, ''",
        "DELEGATION_TOKEN, LITERAL, x, ''",
        "USER, LITERAL, x, ''"
    })
    void onlyLiteralAclsAreNames(ResourceType type, PatternType pattern, String name, String expected) {
        var creation = new CreateAclsRequestData.AclCreation()
                .setResourceType(type.code())
                .setResourcePatternType(pattern.code())
                .setResourceName(name);
        assertEquals(expected, listed(request(new CreateAclsRequestData().setCreations(List.of(creation)), 3)));
    }

    @ParameterizedTest
    @CsvSource({
        "TOPIC, LITERAL, x, TOPIC_NAME LITERAL pattern \"x\"",
        "TOPIC, MATCH, x, TOPIC_NAME MATCH pattern \"x\"",
        "ANY, ANY, , UNKNOWN ANY pattern"
    })
    void aclFiltersArePatterns(ResourceType type, PatternType pattern, String name, String expected) {
        var filter = new DescribeAclsRequestData()
                .setResourceTypeFilter(type.code())
                .setPatternTypeFilter(pattern.code())
                .setResourceNameFilter(name);
        assertEquals(expected, listed(request(filter, 3)));
        assertThrows(UnsupportedEntityException.class, () -> renamed(request(filter, 3)));
    }

    @Test
    void regexesAreRejectedUnlessEmpty() {
        var heartbeat = new ConsumerGroupHeartbeatRequestData().setGroupId("g");
        assertUnsupported(
                "ConsumerGroupHeartbeatRequest v1, subscribedTopicRegex: patterns are rejected unless"
                        + " EntityMapper.mapPattern is overridden, but found TOPIC_NAME REGEX pattern \".*\"",
                request(heartbeat.setSubscribedTopicRegex(".*"), 1),
                PREFIX);
        assertEquals("GROUP_ID \"g\"", listed(request(heartbeat.setSubscribedTopicRegex(""), 1)));
    }

    @Test
    void anElectionWithoutTopicsIsAPattern() {
        for (int version = 0; version <= 2; version++) {
            ByteBuffer all = request(new ElectLeadersRequestData().setTopicPartitions(null), version);
            String field = "ElectLeadersRequest v" + version + ", topicPartitions: ";

            assertEquals("TOPIC_NAME ANY pattern", listed(all));
            assertUnsupported(
                    field + "patterns are rejected unless EntityMapper.mapPattern is overridden, but found TOPIC_NAME"
                            + " ANY pattern",
                    all,
                    PREFIX);
            assertUnsupported(
                    field + "an election of all topics cannot be limited to a pattern", all, patternsTo("acme."));
            assertEquals(all, ENTITIES.rename(all, patternsTo(""))[0]);
            assertEquals("", listed(request(new ElectLeadersRequestData(), version)));
        }
    }

    private static EntityMapper patternsTo(String text) {
        return new EntityMapper() {
            @Override
            public String map(EntityType type, String name) {
                return name;
            }

            @Override
            public String mapPattern(Entity pattern) {
                return text;
            }
        };
    }

    @Test
    void coordinatorKeysInResponsesHaveTheTypeOfTheRequest() {
        var coordinator = new FindCoordinatorResponseData.Coordinator().setKey("k");
        ByteBuffer response = response(new FindCoordinatorResponseData().setCoordinators(List.of(coordinator)), 6);

        assertEquals("GROUP_ID \"k\"", text(ENTITIES.list(findCoordinator(CoordinatorType.GROUP.id()), response)));
        assertEquals(
                "TRANSACTIONAL_ID \"k\"",
                text(ENTITIES.list(findCoordinator(CoordinatorType.TRANSACTION.id()), response)));
        assertThrows(UnsupportedEntityException.class, () -> ENTITIES.list(findCoordinator((byte) 3), response));
    }

    @Test
    void shareKeysHaveAGroupAndATopicId() {
        byte share = CoordinatorType.SHARE.id();
        ByteBuffer request = findCoordinator(share, "g:1:" + ID + ":5");

        assertEquals("GROUP_ID \"g:1\", TOPIC_NAME with id " + ID_TEXT, listed(request));
        assertEquals(findCoordinator(share, "a.g:1:" + ID + ":5"), renamed(request));
        assertEquals(findCoordinator(share), join(ENTITIES.rename(request, DROP_IDS)));
        assertThrows(UnsupportedEntityException.class, () -> listed(findCoordinator(share, "g:" + ID + ":5:")));
    }

    @Test
    void theEmptyGroupIdIsAGroupButOtherEmptyNamesAreNot() {
        assertEquals(
                request(new OffsetCommitRequestData().setGroupId("a."), 9),
                renamed(request(new OffsetCommitRequestData().setGroupId(""), 9)));
        assertEquals("", listed(request(new InitProducerIdRequestData().setTransactionalId(""), 4)));
        assertEquals("", listed(metadata("", Uuid.ZERO_UUID)));
    }

    @Test
    void aNameDoesNotVouchForTheIdBesideItInARequest() {
        assertEquals("TOPIC_NAME \"t\" with id " + ID_TEXT, listed(metadata("t", ID)));
        assertEquals("TOPIC_NAME with id " + ID_TEXT, listed(metadata("", ID)));
        assertEquals("", listed(join(ENTITIES.rename(metadata("t", ID), DROP_IDS))));

        var created = new MetadataResponseData();
        created.topics()
                .add(new MetadataResponseData.MetadataResponseTopic()
                        .setName("t")
                        .setTopicId(ID));
        ByteBuffer response = response(created, 12);
        assertEquals(response, join(ENTITIES.rename(header(ApiKeys.METADATA, 12), response, DROP_IDS)));
    }

    @Test
    void subscriptionsAreRenamedOnlyForConsumers() {
        assertEquals(
                joinGroup("a.g", "consumer", subscription("a.t")),
                renamed(joinGroup("g", "consumer", subscription("t"))));
        assertEquals(
                joinGroup("a.g", "connect", subscription("t")), renamed(joinGroup("g", "connect", subscription("t"))));
        assertThrows(
                MalformedMessageException.class,
                () -> listed(joinGroup("g", "consumer", Arrays.copyOf(subscription("t"), 8))));
    }

    @Test
    void oldJoinGroupResponsesHaveTheProtocolTypeOfTheRequest() {
        var member = new JoinGroupResponseData.JoinGroupResponseMember().setMetadata(subscription("t"));
        ByteBuffer response = response(new JoinGroupResponseData().setMembers(List.of(member)), 5);

        assertEquals("TOPIC_NAME \"t\"", text(ENTITIES.list(joinGroup("g", "consumer", new byte[0]), response)));
        assertEquals("", text(ENTITIES.list(joinGroup("g", "connect", new byte[0]), response)));
    }

    @Test
    void futureSubscriptionVersionsKeepTheirNewFields() {
        Function<String, byte[]> future = topic -> {
            byte[] known = subscription(topic);
            return ByteBuffer.allocate(known.length + 4)
                    .put(known)
                    .putInt(42)
                    .putShort(0, (short) 9)
                    .array();
        };
        assertEquals(
                joinGroup("a.g", "consumer", future.apply("a.t")),
                renamed(joinGroup("g", "consumer", future.apply("t"))));
    }

    @Test
    void assignmentsWithoutAProtocolTypeAreRenamedIfKafkaCanParseThem() {
        Function<String, byte[]> padded = topic -> bytes(
                ConsumerProtocol.serializeAssignment(new Assignment(List.of(new TopicPartition(topic, 0)))),
                ByteBuffer.allocate(3));
        byte[] json = "{\"error\":0,\"version\":1}".getBytes(UTF_8);

        assertEquals(syncGroup("a.g", padded.apply("a.t")), renamed(syncGroup("g", padded.apply("t"))));
        assertEquals(syncGroup("a.g", json), renamed(syncGroup("g", json)));
    }

    @Test
    void theMapperIsNotAskedAboutTheContentsOfADroppedGroup() {
        var member = new ConsumerGroupDescribeResponseData.Member().setSubscribedTopicRegex(".*");
        var group = new ConsumerGroupDescribeResponseData.DescribedGroup()
                .setGroupId("g")
                .setMembers(List.of(member));
        ByteBuffer response = response(new ConsumerGroupDescribeResponseData().setGroups(List.of(group)), 1);

        assertEquals(
                response(new ConsumerGroupDescribeResponseData(), 1),
                join(ENTITIES.rename(header(ApiKeys.CONSUMER_GROUP_DESCRIBE, 1), response, DROP)));
    }

    @Test
    void entitiesOutsideListsCannotBeDropped() {
        assertUnsupported(
                "JoinGroupRequest v5, groupId: cannot drop an entity that is not in a list",
                joinGroup("g", "consumer", new byte[0]),
                DROP);

        var cursor = new DescribeTopicPartitionsResponseData.Cursor().setTopicName("secret");
        ByteBuffer page = response(new DescribeTopicPartitionsResponseData().setNextCursor(cursor), 0);
        var error = assertThrows(
                UnsupportedEntityException.class,
                () -> ENTITIES.rename(header(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, 0), page, DROP));
        assertEquals(
                "DescribeTopicPartitionsResponse v0, nextCursor.topicName: cannot drop an entity that is not in a list",
                error.getMessage());
    }

    @Test
    void envelopesAreRejected() {
        ByteBuffer request = request(new EnvelopeRequestData().setRequestData(metadata("t", ID)), 0);
        ByteBuffer response = response(new EnvelopeResponseData().setResponseData(ByteBuffer.allocate(9)), 0);

        assertThrows(UnsupportedEntityException.class, () -> ENTITIES.list(request));
        assertThrows(UnsupportedEntityException.class, () -> ENTITIES.rename(request, response, PREFIX));
    }

    @Test
    void unknownApisAndVersionsAreRejected() {
        assertThrows(
                UnknownApiException.class, () -> ENTITIES.list(metadata("t", ID).putShort(4, (short) 999)));
        ByteBuffer future = metadata("t", ID).putShort(6, (short) 99);
        assertThrows(UnsupportedVersionException.class, () -> ENTITIES.list(future));
        assertThrows(UnsupportedVersionException.class, () -> ENTITIES.rename(future, future, PREFIX));
    }

    @Test
    void anApiVersionsResponseMayFallBackToVersion0() {
        ByteBuffer response = response(new ApiVersionsResponseData().setErrorCode((short) 35), 0);
        assertEquals(response, join(ENTITIES.rename(header(ApiKeys.API_VERSIONS, 4), response, PREFIX)));
    }

    private static ByteBuffer describeConfigs(byte type) {
        var resource = new DescribeConfigsRequestData.DescribeConfigsResource()
                .setResourceType(type)
                .setResourceName("x");
        return request(new DescribeConfigsRequestData().setResources(List.of(resource)), 4);
    }

    private static ByteBuffer alterDeadLetterQueue(String group, String topic) {
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(ConfigResource.Type.GROUP.id())
                .setResourceName(group);
        resource.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName("errors.deadletterqueue.topic.name")
                        .setValue(topic));
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        return request(request, 1);
    }

    private static ByteBuffer findCoordinator(byte keyType, String... keys) {
        return request(new FindCoordinatorRequestData().setKeyType(keyType).setCoordinatorKeys(List.of(keys)), 6);
    }

    private static ByteBuffer metadata(String name, Uuid id) {
        var topic = new MetadataRequestData.MetadataRequestTopic().setName(name).setTopicId(id);
        return request(new MetadataRequestData().setTopics(List.of(topic)), 12);
    }

    private static byte[] subscription(String topic) {
        return bytes(ConsumerProtocol.serializeSubscription(new Subscription(List.of(topic))));
    }

    private static ByteBuffer joinGroup(String group, String protocolType, byte[] metadata) {
        var request = new JoinGroupRequestData().setGroupId(group).setProtocolType(protocolType);
        request.protocols().add(new JoinGroupRequestData.JoinGroupRequestProtocol().setMetadata(metadata));
        return request(request, 5);
    }

    private static ByteBuffer syncGroup(String group, byte[] assignment) {
        var member = new SyncGroupRequestData.SyncGroupRequestAssignment().setAssignment(assignment);
        return request(new SyncGroupRequestData().setGroupId(group).setAssignments(List.of(member)), 3);
    }

    private static ByteBuffer renamed(ByteBuffer request) {
        return join(ENTITIES.rename(request, PREFIX));
    }

    private static String listed(ByteBuffer request) {
        return text(ENTITIES.list(request));
    }

    private static String text(List<Entity> entities) {
        return String.join(", ", entities.stream().map(Entity::toString).toList());
    }

    private static void assertUnsupported(String message, ByteBuffer request, EntityMapper mapper) {
        assertEquals(
                message,
                assertThrows(UnsupportedEntityException.class, () -> ENTITIES.rename(request, mapper))
                        .getMessage());
    }
}

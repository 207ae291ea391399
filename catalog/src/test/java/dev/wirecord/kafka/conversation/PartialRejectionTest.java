package dev.wirecord.kafka.conversation;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.entity.Entities;
import dev.wirecord.entity.Entity;
import dev.wirecord.entity.PartialRejection;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.oracle.KafkaErrorResponse;
import dev.wirecord.oracle.draw.TwoOfEach;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AddPartitionsToTxnResponse;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Test;

/** kafka-clients parses the remaining requests, responds to them, and parses the merged responses. */
class PartialRejectionTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.of(new KafkaCodecs());
    private static final Entities ENTITIES = new Entities(REGISTRY);

    /** Values that make a request valid, and that name entities instead of patterns where possible. */
    private static final Map<String, Object> VALID = Map.of(
            "KeyType", (byte) 0,
            "ResourceType", (byte) 2,
            "ResourceTypeFilter", (byte) 2,
            "ResourcePatternType", (byte) 3,
            "PatternTypeFilter", (byte) 3,
            "SessionEpoch", 0);

    @Test
    void everyDeniedEntityOfEveryApiIsReportedAndNeverForwarded() {
        Set<String> split = new TreeSet<>();
        Set<String> unchanged = new TreeSet<>();
        for (Api api : REGISTRY.apis()) {
            Versions versions = api.request().orElseThrow().versions();
            for (int version = versions.lowest(); version <= versions.highest(); version++) {
                ByteBuffer request = twoOfEach(REGISTRY.request(api.apiKey()).schema(), version);
                for (Entity denied : ENTITIES.list(request)) {
                    Optional<PartialRejection> rejection = PartialRejection.of(
                            REGISTRY,
                            request,
                            entity -> entity.equals(denied) ? KafkaError.POLICY_VIOLATION : KafkaError.NONE);
                    if (rejection.isEmpty()) {
                        unchanged.add(api.name());
                    } else if (check(request, denied, rejection.get())) {
                        split.add(api.name());
                    }
                }
            }
        }

        // These have arrays of forgotten or owned partitions.
        assertEquals(Set.of("ConsumerGroupHeartbeat", "Fetch", "ShareFetch"), unchanged);
        // The client APIs in which Kafka's authorizer fails single elements.
        Set<String> expected = new TreeSet<>(List.of(("Produce Fetch ListOffsets Metadata OffsetCommit OffsetFetch"
                        + " FindCoordinator DescribeGroups CreateTopics DeleteTopics DeleteRecords OffsetForLeaderEpoch"
                        + " AddPartitionsToTxn TxnOffsetCommit DescribeConfigs AlterConfigs CreatePartitions DeleteGroups"
                        + " IncrementalAlterConfigs OffsetDelete DescribeProducers DescribeTransactions"
                        + " ConsumerGroupDescribe DescribeTopicPartitions ShareGroupDescribe ShareFetch ShareAcknowledge"
                        + " StreamsGroupDescribe DescribeShareGroupOffsets AlterShareGroupOffsets DeleteShareGroupOffsets")
                .split(" ", -1)));
        expected.removeAll(split);
        assertEquals(Set.of(), expected);
    }

    /** Returns whether a part of the request is forwarded. */
    private static boolean check(ByteBuffer request, Entity denied, PartialRejection rejection) {
        RequestHeader header = header(request);
        String what = header.apiKey() + " v" + header.apiVersion() + " without " + denied;
        Optional<ByteBuffer> remaining = rejection.remainingRequest();
        if (remaining.isEmpty()) {
            assertTrue(errors(header, rejection.response().orElseThrow()).contains(Errors.POLICY_VIOLATION), what);
            return false;
        }
        List<Entity> forwarded = ENTITIES.list(remaining.get());
        assertFalse(forwarded.contains(denied), what);
        assertFalse(forwarded.isEmpty(), what);
        assertTrue(ENTITIES.list(request).containsAll(forwarded), what);

        ByteBuffer body = requireNonNull(KafkaErrorResponse.body(
                header.apiKey().id, header.apiVersion(), bytes(body(remaining.get())), Errors.REQUEST_TIMED_OUT));
        ByteBuffer received = response(header, body);
        ByteBuffer merged = rejection.merge(received);
        assertTrue(errors(header, merged).containsAll(errors(header, received)), what);
        assertTrue(ENTITIES.list(request, merged).containsAll(ENTITIES.list(request, received)), what);
        // Not errorCounts, which ignores the elements of some responses that have a top-level error.
        String text = parse(header, merged).toString();
        // Kafka's error responses for these have no element for the directory or transaction that the topic is in.
        boolean lacksParent = (header.apiKey() == ApiKeys.ASSIGN_REPLICAS_TO_DIRS
                        || (header.apiKey() == ApiKeys.ADD_PARTITIONS_TO_TXN && header.apiVersion() >= 4))
                && denied.type() == EntityType.TOPIC_NAME;
        assertEquals(!lacksParent, text.contains("rrorCode=" + Errors.POLICY_VIOLATION.code()), what + ": " + text);
        return true;
    }

    @Test
    void resultsWithoutKeysKeepTheirPositions() {
        CreateAclsRequestData acls = new CreateAclsRequestData();
        for (String topic : List.of("secret", "a", "secret", "b")) {
            acls.creations()
                    .add(new AclCreation()
                            .setResourceType((byte) 2)
                            .setResourcePatternType((byte) 3)
                            .setResourceName(topic));
        }
        ByteBuffer request = request(3, acls);
        CreateAclsResponseData results = new CreateAclsResponseData()
                .setResults(List.of(new AclCreationResult(), new AclCreationResult().setErrorCode((short) 7)));

        CreateAclsResponseData merged = (CreateAclsResponseData) merge(request, results);

        assertEquals(
                List.of(29, 0, 29, 7),
                merged.results().stream().map(each -> (int) each.errorCode()).toList());
    }

    @Test
    void aNestedErrorFindsItsGroupInAnyOrder() {
        OffsetFetchRequestData fetch = new OffsetFetchRequestData()
                .setGroups(List.of(group("one", "secret", "a"), group("secret", "a"), group("two", "b")));
        OffsetFetchResponseData offsets =
                new OffsetFetchResponseData().setGroups(List.of(offsets("two", "b"), offsets("one", "a")));

        OffsetFetchResponseData merged = (OffsetFetchResponseData) merge(request(9, fetch), offsets);

        List<String> lines = new ArrayList<>();
        for (OffsetFetchResponseGroup group : merged.groups()) {
            lines.add(group.groupId() + " " + group.errorCode());
            group.topics().forEach(topic -> {
                lines.add("  " + topic.name());
                topic.partitions().forEach(each -> lines.add("    " + each.partitionIndex() + " " + each.errorCode()));
            });
        }
        assertEquals(List.of("two 0", "  b", "secret 29", "one 0", "  secret", "    4 29", "  a"), lines);
    }

    private static OffsetFetchRequestGroup group(String id, String... topics) {
        OffsetFetchRequestGroup group = new OffsetFetchRequestGroup().setGroupId(id);
        for (String topic : topics) {
            group.topics().add(new OffsetFetchRequestTopics().setName(topic).setPartitionIndexes(List.of(4)));
        }
        return group;
    }

    private static OffsetFetchResponseGroup offsets(String id, String topic) {
        return new OffsetFetchResponseGroup()
                .setGroupId(id)
                .setTopics(List.of(new OffsetFetchResponseTopics().setName(topic)));
    }

    @Test
    void anEmptiedListDoesNotBecomeAllTopics() {
        ByteBuffer request =
                request(0, new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName("secret"))));
        MetadataResponseData all = new MetadataResponseData();
        all.topics().add(new MetadataResponseTopic().setName("other"));

        MetadataResponseData merged = (MetadataResponseData) merge(request, all);

        assertEquals(
                List.of("secret 29"),
                merged.topics().stream()
                        .map(topic -> topic.name() + " " + topic.errorCode())
                        .toList());
    }

    @Test
    void bytesAfterARequestAreIgnoredAsByABroker() {
        // librdkafka 2.14 leaves four bytes for the null array of a Metadata v13 request, where one is read.
        byte[] allTopics = HexFormat.of().parseHex("00000000" + "010000");
        ByteBuffer request = ByteBuffer.wrap(FrameBytes.of(REGISTRY.request(3).schema(), 13, 9, "rdkafka", allTopics));
        assertEquals(List.of(), ENTITIES.list(request));
        assertEquals(List.of(request), List.of(ENTITIES.rename(request, (type, name) -> "a." + name)));

        ByteBuffer named = request(
                12,
                new MetadataRequestData()
                        .setTopics(List.of(
                                new MetadataRequestTopic().setName("secret"),
                                new MetadataRequestTopic().setName("a"))));
        ByteBuffer padded = ByteBuffer.allocate(named.remaining() + 3)
                .put(named.duplicate())
                .rewind();
        padded.putInt(0, padded.remaining() - Integer.BYTES);
        assertEquals(denySecret(named).remainingRequest(), denySecret(padded).remainingRequest());
    }

    @Test
    void aFetchWithRejectedPartitionsHasNoSession() {
        FetchRequestData fetch = new FetchRequestData().setSessionId(77).setSessionEpoch(0);
        for (String topic : List.of("a", "secret")) {
            fetch.topics().add(new FetchTopic().setTopic(topic).setPartitions(List.of(new FetchPartition())));
        }

        ByteBuffer full = denySecret(request(12, fetch)).remainingRequest().orElseThrow();
        ByteBuffer incremental = request(12, fetch.setSessionEpoch(5));
        PartialRejection inSession = denySecret(incremental);

        FetchRequestData forwarded = new FetchRequestData(new ByteBufferAccessor(body(full)), (short) 12);
        assertEquals(77, forwarded.sessionId());
        assertEquals(FetchMetadata.FINAL_EPOCH, forwarded.sessionEpoch());
        assertEquals(
                Errors.INVALID_FETCH_SESSION_EPOCH.code(),
                ((FetchResponseData)
                                parse(header(incremental), inSession.response().orElseThrow()))
                        .errorCode());
        assertThrows(IllegalStateException.class, () -> inSession.merge(full));
    }

    @Test
    void aProducerAddsAllPartitionsToItsTransactionOrNone() {
        AddPartitionsToTxnRequestData add = new AddPartitionsToTxnRequestData().setV3AndBelowTransactionalId("x");
        for (String topic : List.of("a", "secret")) {
            add.v3AndBelowTopics()
                    .add(new AddPartitionsToTxnTopic().setName(topic).setPartitions(List.of(0)));
        }
        ByteBuffer request = request(3, add);

        PartialRejection rejection = denySecret(request);

        assertEquals(Optional.empty(), rejection.remainingRequest());
        AddPartitionsToTxnResponseData response = (AddPartitionsToTxnResponseData)
                parse(header(request), rejection.response().orElseThrow());
        // What KafkaApis returns if an ACL denies the topic.
        assertEquals(
                Map.of(
                        new TopicPartition("a", 0), Errors.OPERATION_NOT_ATTEMPTED,
                        new TopicPartition("secret", 0), Errors.TOPIC_AUTHORIZATION_FAILED),
                AddPartitionsToTxnResponse.errorsForTransaction(response.resultsByTopicV3AndBelow()));
    }

    private static PartialRejection denySecret(ByteBuffer request) {
        return PartialRejection.of(
                        REGISTRY,
                        request,
                        entity -> entity.name().equals(Optional.of("secret"))
                                ? KafkaError.TOPIC_AUTHORIZATION_FAILED
                                : KafkaError.NONE)
                .orElseThrow();
    }

    private static ApiMessage merge(ByteBuffer request, ApiMessage received) {
        RequestHeader header = header(request);
        ByteBuffer body =
                MessageUtil.toByteBufferAccessor(received, header.apiVersion()).buffer();
        return parse(header, denySecret(request).merge(response(header, body)));
    }

    private static ByteBuffer twoOfEach(MessageSchema schema, int version) {
        FieldValues values = ValueReader.read(schema, version, ByteBuffer.wrap(TwoOfEach.request(schema, version)));
        return ByteBuffer.wrap(FrameBytes.of(
                schema, version, 9, "c", ValueWriter.write(schema, version, (FieldValues) valid(values))));
    }

    private static Object valid(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(PartialRejectionTest::valid).toList();
        }
        if (!(value instanceof FieldValues struct)) {
            return value;
        }
        Map<String, Object> fields = new LinkedHashMap<>(struct.fields());
        fields.replaceAll((name, each) -> VALID.getOrDefault(name, valid(each)));
        return new FieldValues(fields, struct.unknownTags());
    }

    private static ByteBuffer request(int version, ApiMessage data) {
        byte[] body =
                bytes(MessageUtil.toByteBufferAccessor(data, (short) version).buffer());
        return ByteBuffer.wrap(FrameBytes.of(REGISTRY.request(data.apiKey()).schema(), version, 9, "c", body));
    }

    private static ByteBuffer response(RequestHeader header, ByteBuffer body) {
        MessageSchema schema = REGISTRY.response(header.apiKey().id).schema();
        return ByteBuffer.wrap(FrameBytes.of(schema, header.apiVersion(), header.correlationId(), null, bytes(body)));
    }

    private static RequestHeader header(ByteBuffer request) {
        return RequestHeader.parse(request.duplicate().position(Integer.BYTES));
    }

    private static ByteBuffer body(ByteBuffer request) {
        return request.duplicate().position(Integer.BYTES + header(request).size());
    }

    private static ApiMessage parse(RequestHeader header, ByteBuffer response) {
        return AbstractResponse.parseResponse(response.duplicate().position(Integer.BYTES), header)
                .data();
    }

    private static Set<Errors> errors(RequestHeader header, ByteBuffer response) {
        return AbstractResponse.parseResponse(response.duplicate().position(Integer.BYTES), header)
                .errorCounts()
                .keySet();
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }
}

package dev.wirecord.explorer.site;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Examples are messages that clusters could have exchanged, and tell something. */
class ExampleMessageTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();

    private final Explainer explainer = new Explainer(REGISTRY);

    private static ApiMessage read(ApiMessage message, MessageTree tree) {
        ByteBuffer body = tree.bytes().position(tree.body().orElseThrow().offset());
        message.read(new ByteBufferAccessor(body), (short) tree.version());
        assertEquals(0, body.remaining(), tree.title());
        return message;
    }

    private MessageTree request(Subject api, int version) {
        return explainer.request(ByteBuffer.wrap(ExampleMessage.request(REGISTRY, api.first(), version)));
    }

    private MessageTree response(Subject api, int version) {
        byte[] frame =
                ExampleMessage.response(REGISTRY, api.first(), api.messages().get(1), version);
        return explainer.response(ByteBuffer.wrap(frame), api.apiKey(), version);
    }

    @Test
    void produceRequestAndResponseNameTheSameTopic() {
        Subject produce = Subject.apis(REGISTRY).get(0);
        var request = (ProduceRequestData) read(new ProduceRequestData(), request(produce, 9));
        var response = (ProduceResponseData) read(new ProduceResponseData(), response(produce, 9));

        assertEquals("orders", request.topicData().iterator().next().name());
        assertEquals("orders", response.responses().iterator().next().name());
    }

    @Test
    void kafkaReadsThemAll() {
        for (Subject api : Subject.apis(REGISTRY)) {
            ApiMessageType type = ApiMessageType.fromApiKey((short) api.apiKey());
            for (int version : api.versions()) {
                MessageTree request = request(api, version);
                MessageTree response = response(api, version);

                assertEquals(List.of(), request.failures(), request.title());
                assertEquals(List.of(), response.failures(), response.title());
                read(type.newRequest(), request);
                read(type.newResponse(), response);
            }
        }
        for (Subject other : Subject.others(REGISTRY)) {
            for (int version : other.versions()) {
                byte[] body = ExampleMessage.body(REGISTRY, other.first(), version);
                assertEquals(
                        List.of(), explainer.body(other.first(), version, body).failures(), other.name());
            }
        }
    }

    @Test
    void aResponseIsAboutWhatWasAsked() {
        Subject fetch = Subject.apis(REGISTRY).stream()
                .filter(api -> api.name().equals("Fetch"))
                .findFirst()
                .orElseThrow();
        FetchRequestData request = (FetchRequestData) read(new FetchRequestData(), request(fetch, 13));
        FetchResponseData response = (FetchResponseData) read(new FetchResponseData(), response(fetch, 13));

        var asked = request.topics().get(0);
        var answered = response.responses().get(0);
        assertEquals(asked.topicId(), answered.topicId());
        assertEquals(
                asked.partitions().stream()
                        .map(partition -> partition.partition())
                        .toList(),
                answered.partitions().stream()
                        .map(partition -> partition.partitionIndex())
                        .toList());
        MemoryRecords records = (MemoryRecords) answered.partitions().get(0).records();
        Record first = records.records().iterator().next();
        assertEquals(asked.partitions().get(0).fetchOffset(), first.offset());
        assertEquals(
                Errors.NOT_LEADER_OR_FOLLOWER.code(),
                answered.partitions().get(1).errorCode());
    }

    @ParameterizedTest
    @CsvSource({
        "AddOffsetsToTxn, CONCURRENT_TRANSACTIONS",
        "Heartbeat, REBALANCE_IN_PROGRESS",
        "LeaveGroup, UNKNOWN_MEMBER_ID",
        "DeleteGroups, NOT_COORDINATOR",
        "ElectLeaders, UNKNOWN_TOPIC_OR_PARTITION"
    })
    void aResponseHasOnlyErrorsThatItsApiReturns(String name, Errors error) {
        Subject api = Subject.apis(REGISTRY).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        ByteBuffer frame = ByteBuffer.wrap(
                ExampleMessage.response(REGISTRY, api.first(), api.messages().get(1), api.latest()));

        Set<Errors> errors = new Explainer(REGISTRY)
                .response(frame, api.apiKey(), api.latest())
                .root()
                .walk()
                .filter(node -> node.name().equals("ErrorCode"))
                .map(node -> Errors.forCode((Short) node.value()))
                .filter(each -> each != Errors.NONE)
                .collect(Collectors.toSet());

        assertEquals(Set.of(error), errors);
    }

    @Test
    void ownMessagesAreFilledByNamesAndTypes() {
        StructSchema line = StructSchema.of(
                "Line", FieldSchema.of("Article", ScalarType.STRING), FieldSchema.of("Quantity", ScalarType.INT8));
        MessageSchema order = new MessageSchema(
                "Order",
                MessageType.DATA,
                MessageSchema.NO_API_KEY,
                Versions.range(0, 0),
                Versions.NONE,
                List.of(),
                false,
                StructSchema.of(
                        "Order",
                        FieldSchema.of("Feed", ScalarType.STRING).entityType(EntityType.TOPIC_NAME),
                        FieldSchema.of("Lines", line)),
                "");

        byte[] body = ExampleMessage.body(CodecRegistry.of(), order, 0);

        assertEquals("\u0000\u0006orders\u0000\u0007article\u0001", new String(body, StandardCharsets.UTF_8));
        assertArrayEquals(body, ExampleMessage.body(CodecRegistry.of(), order, 0));
    }

    @Test
    void keysAndValuesOfRecordsShowAsTextFirst() {
        Subject produce = Subject.apis(REGISTRY).get(0);
        List<String> values = MessageViews.of(REGISTRY, "request", "Request", request(produce, 9)).tree().stream()
                .filter(row -> row.name().equals("key"))
                .map(MessageView.TreeRow::value)
                .toList();

        assertTrue(values.get(0).startsWith("= \"order-17\"  0x6f726465722d3137"), values.toString());
    }
}

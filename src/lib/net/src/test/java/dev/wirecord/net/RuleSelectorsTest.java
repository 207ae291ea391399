package dev.wirecord.net;

import static dev.wirecord.conversation.KafkaError.GROUP_AUTHORIZATION_FAILED;
import static dev.wirecord.conversation.KafkaError.NONE;
import static dev.wirecord.conversation.KafkaError.NOT_LEADER_OR_FOLLOWER;
import static dev.wirecord.conversation.KafkaError.REQUEST_TIMED_OUT;
import static dev.wirecord.conversation.KafkaError.TOPIC_AUTHORIZATION_FAILED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.DeleteGroupsRequest;
import dev.wirecord.kafka.DeleteGroupsRequestBuilder;
import dev.wirecord.kafka.DeleteGroupsResponse;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.OffsetCommitRequestBuilder;
import dev.wirecord.kafka.OffsetCommitResponse;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.record.RecordBatchBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules for one topic, group or client, on raw requests. */
@ParameterizedClass
@ValueSource(strings = {"mock", "proxy", "proxy with a filter"})
class RuleSelectorsTest {
    private static final int FIRST_PRODUCE_WITH_IDS = 13;

    private final MockBroker mock = MockBroker.start();
    private final Map<String, UUID> ids = new HashMap<>();
    private ScriptedBroker broker = mock;

    @Parameter
    String kind = "";

    @BeforeEach
    void start() throws IOException {
        if (!kind.equals("mock")) {
            KafkaProxyBuilder proxy = KafkaProxy.builder(mock.address());
            broker = (kind.equals("proxy") ? proxy : proxy.filter((request, context, next) -> next.send(request)))
                    .start();
        }
        try (RawClient client = new RawClient(mock.address())) {
            client.add(12, metadata("orders", "invoices")).send();
            client.read(12, MetadataResponse.class).topics().forEach(topic -> ids.put(topic.name(), topic.topicId()));
        }
    }

    @AfterEach
    void close() {
        broker.close();
        mock.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 12, 13})
    void onlyTheSelectedTopicFails(int version) throws IOException {
        broker.on(ProduceRequest.class).forTopic("orders").onCall(2).fail(TOPIC_AUTHORIZATION_FAILED);

        assertEquals(Map.of("invoices", NONE), produce(version, "invoices"));
        assertEquals(Map.of("orders", NONE), produce(version, "orders"));
        assertEquals(
                Map.of("orders", TOPIC_AUTHORIZATION_FAILED, "invoices", NONE), produce(version, "orders", "invoices"));

        assertEquals(List.of(1, 2), counts());
        assertEquals(
                List.of(),
                broker.exchanges().of(MetadataRequest.class).stream()
                        .filter(exchange -> !exchange.request().allowAutoTopicCreation())
                        .toList());
        broker.verify();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 12, 13})
    void aTopicFailsAfterItsRecordsWereWritten(int version) throws IOException {
        broker.on(ProduceRequest.class).forTopic("orders").failAfterHandling(REQUEST_TIMED_OUT);

        assertEquals(Map.of("orders", REQUEST_TIMED_OUT, "invoices", NONE), produce(version, "orders", "invoices"));
        assertEquals(Map.of("orders", REQUEST_TIMED_OUT), produce(version, "orders"));

        assertEquals(List.of(2, 1), counts());
    }

    @Test
    void rulesForTwoTopicsBothApplyToOneRequest() throws IOException {
        broker.on(ProduceRequest.class).forTopic("orders").fail(TOPIC_AUTHORIZATION_FAILED);
        broker.on(ProduceRequest.class).forTopic("invoices").fail(NOT_LEADER_OR_FOLLOWER);

        assertEquals(
                Map.of("orders", TOPIC_AUTHORIZATION_FAILED, "invoices", NOT_LEADER_OR_FOLLOWER),
                produce(13, "orders", "invoices"));
        assertEquals(List.of(0, 0), counts());
    }

    @Test
    void twoRulesForOneTopicDoNotFailAnother() throws IOException {
        broker.on(ProduceRequest.class).forTopic("orders").fail(TOPIC_AUTHORIZATION_FAILED);
        broker.on(ProduceRequest.class).forTopic("orders").fail(NOT_LEADER_OR_FOLLOWER);

        assertEquals(Map.of("orders", NOT_LEADER_OR_FOLLOWER, "invoices", NONE), produce(13, "orders", "invoices"));
        assertEquals(List.of(0, 1), counts());
    }

    @Test
    void aWholeRequestFailsAfterItTookEffect() throws IOException {
        broker.on(ProduceRequest.class).failAfterHandling(REQUEST_TIMED_OUT);

        assertEquals(
                Map.of("orders", REQUEST_TIMED_OUT, "invoices", REQUEST_TIMED_OUT), produce(13, "orders", "invoices"));
        assertEquals(List.of(1, 1), counts());
    }

    @Test
    void withAcksZeroTheOtherTopicIsWrittenAndTheConnectionCloses() throws Exception {
        broker.on(ProduceRequest.class).forTopic("orders").fail(TOPIC_AUTHORIZATION_FAILED);

        try (RawClient client = new RawClient(broker.address())) {
            client.add(13, request(13, "orders", "invoices").acks((short) 0).build())
                    .send();
            assertEquals(List.of(), client.readUntilClosed());
        }
        mock.topic("invoices").await(1, MockRequests.TIMEOUT);
        assertEquals(List.of(0, 1), counts());
    }

    @Test
    void pipelinedResponsesKeepTheirOrderWhileAnIdIsResolved() throws IOException {
        broker.on(ProduceRequest.class).forTopic("orders").onCall(2).disconnect(Moment.BEFORE_HANDLING);

        try (RawClient client = new RawClient(broker.address())) {
            client.add(12, MockRequests.fetch("orders", 1, 50))
                    .add(13, request(13, "invoices").build())
                    .repeat(2, 13, request(13, "orders").build())
                    .send();
            assertEquals(List.of(1, 2, 3), client.readUntilClosed());
        }
    }

    @Test
    void anUnknownIdMatchesNoTopic() throws IOException {
        broker.on(ProduceRequest.class).forTopic("gone").fail(TOPIC_AUTHORIZATION_FAILED);
        ids.put("gone", UUID.randomUUID());

        assertEquals(Map.of("gone", KafkaError.UNKNOWN_TOPIC_ID), produce(13, "gone"));
        AssertionError idle = assertThrows(AssertionError.class, broker::verify);
        assertEquals(
                "Never applied: the rule for ProduceRequest, forTopic(\"gone\"), which has seen 0 requests",
                idle.getMessage());
    }

    @Test
    void metadataFailsForOneTopicAndDoesNotCreateIt() throws IOException {
        broker.on(MetadataRequest.class).forTopic("secret").fail(TOPIC_AUTHORIZATION_FAILED);

        MetadataResponse response = call(12, metadata("secret", "orders"), MetadataResponse.class);

        Map<String, KafkaError> errors = new HashMap<>();
        response.topics().forEach(topic -> errors.put(topic.name(), error(topic.errorCode())));
        assertEquals(Map.of("secret", TOPIC_AUTHORIZATION_FAILED, "orders", NONE), errors);
        assertEquals(1, response.brokers().size());
        assertFalse(mock.topic("secret").exists());
    }

    @Test
    void aGroupAndATopicMustBothMatch() throws IOException {
        broker.on(OffsetCommitRequest.class).forGroup("shop").forTopic("orders").fail(TOPIC_AUTHORIZATION_FAILED);

        assertEquals(Map.of("orders", NONE, "invoices", NONE), commit("audit"));
        assertEquals(Map.of("orders", TOPIC_AUTHORIZATION_FAILED, "invoices", NONE), commit("shop"));
        assertEquals(OptionalLong.empty(), mock.group("shop").committed("orders", 0));
        assertEquals(OptionalLong.of(7), mock.group("shop").committed("invoices", 0));
    }

    @Test
    void onlyTheSelectedGroupFails() throws IOException {
        commit("audit");
        commit("shop");
        broker.on(DeleteGroupsRequest.class).forGroup("shop").fail(GROUP_AUTHORIZATION_FAILED);
        broker.on(OffsetCommitRequest.class).forGroup("shop").fail(GROUP_AUTHORIZATION_FAILED);

        Map<String, KafkaError> errors = new HashMap<>();
        DeleteGroupsRequest delete = new DeleteGroupsRequestBuilder()
                .groupsNames(List.of("shop", "audit"))
                .build();
        call(2, delete, DeleteGroupsResponse.class)
                .results()
                .forEach(result -> errors.put(result.groupId(), error(result.errorCode())));

        assertEquals(Map.of("shop", GROUP_AUTHORIZATION_FAILED, "audit", NONE), errors);
        assertEquals(OptionalLong.of(7), mock.group("shop").committed("orders", 0));
        assertEquals(OptionalLong.empty(), mock.group("audit").committed("orders", 0));
        assertEquals(
                Map.of("orders", GROUP_AUTHORIZATION_FAILED, "invoices", GROUP_AUTHORIZATION_FAILED), commit("shop"));
    }

    @Test
    void onlyTheSelectedClientFails() throws IOException {
        broker.on(ProduceRequest.class).forClient("raw").onCall(1).fail(NOT_LEADER_OR_FOLLOWER);
        broker.on(ProduceRequest.class).forClient("other").fail(REQUEST_TIMED_OUT);

        assertEquals(Map.of("orders", NOT_LEADER_OR_FOLLOWER), produce(13, "orders"));
        assertEquals(Map.of("orders", NONE), produce(13, "orders"));
    }

    @Test
    void codeRunsBeforeTheRequestIsHandled() throws IOException {
        broker.on(ProduceRequest.class)
                .onCall(2)
                .runBefore(request -> mock.topic("orders").add("acks=" + request.acks()));

        produce(13, "orders");
        produce(13, "orders");

        assertEquals(
                List.of("sent", "acks=-1", "sent"),
                mock.topic("orders").records().stream().map(MockRecord::value).toList());
    }

    @Test
    void aRuleThatANewerOneShadowsDoesNotApply() throws IOException {
        broker.on(ProduceRequest.class)
                .runBefore(request -> mock.topic("orders").add("shadowed"));
        broker.on(ProduceRequest.class).fail(NOT_LEADER_OR_FOLLOWER);

        assertEquals(Map.of("orders", NOT_LEADER_OR_FOLLOWER), produce(13, "orders"));
        assertEquals(List.of(0, 0), counts());
        assertThrows(AssertionError.class, broker::verify);
    }

    @Test
    void aFailedAssertionInThatCodeFailsVerification() throws IOException {
        broker.on(ProduceRequest.class).runBefore(request -> assertEquals(1, 2));

        assertEquals(Map.of("orders", KafkaError.UNKNOWN_SERVER_ERROR), produce(13, "orders"));
        assertTrue(assertThrows(AssertionError.class, broker::verify).getCause() instanceof AssertionError);
    }

    private List<Integer> counts() {
        return List.of(
                mock.topic("orders").records().size(),
                mock.topic("invoices").records().size());
    }

    private static MetadataRequest metadata(String... topics) {
        return new MetadataRequestBuilder()
                .allowAutoTopicCreation(true)
                .topics(Arrays.stream(topics)
                        .map(topic -> MockRequests.autoCreate(topic).topics().get(0))
                        .toList())
                .build();
    }

    private ProduceRequestBuilder request(int version, String... topics) {
        List<ProduceRequest.TopicProduceData> data = new ArrayList<>();
        for (String topic : topics) {
            ProduceRequest.TopicProduceData named = MockRequests.produce(topic, new RecordBatchBuilder(), "sent")
                    .build()
                    .topicData()
                    .get(0);
            data.add(
                    version < FIRST_PRODUCE_WITH_IDS
                            ? named
                            : ProduceRequestBuilder.change(named)
                                    .name("")
                                    .topicId(ids.get(topic))
                                    .build());
        }
        return new ProduceRequestBuilder().acks((short) -1).topicData(data);
    }

    private Map<String, KafkaError> produce(int version, String... topics) throws IOException {
        ProduceResponse response = call(version, request(version, topics).build(), ProduceResponse.class);
        assertEquals(topics.length, response.responses().size());
        Map<String, KafkaError> errors = new HashMap<>();
        for (ProduceResponse.TopicProduceResponse topic : response.responses()) {
            assertEquals(1, topic.partitionResponses().size());
            errors.put(
                    version < FIRST_PRODUCE_WITH_IDS ? topic.name() : nameOf(topic.topicId()),
                    error(topic.partitionResponses().get(0).errorCode()));
        }
        return errors;
    }

    /** Commits in version 10, which has only topic ids. */
    private Map<String, KafkaError> commit(String group) throws IOException {
        OffsetCommitRequest request = new OffsetCommitRequestBuilder()
                .groupId(group)
                .topics(ids.entrySet().stream()
                        .map(topic -> OffsetCommitRequestBuilder.change(MockRequests.commit(group, "", 7)
                                        .topics()
                                        .get(0))
                                .topicId(topic.getValue())
                                .build())
                        .toList())
                .build();
        Map<String, KafkaError> errors = new HashMap<>();
        call(10, request, OffsetCommitResponse.class)
                .topics()
                .forEach(topic -> errors.put(
                        nameOf(topic.topicId()), error(topic.partitions().get(0).errorCode())));
        return errors;
    }

    private String nameOf(UUID id) {
        return ids.keySet().stream()
                .filter(name -> id.equals(ids.get(name)))
                .findFirst()
                .orElseThrow();
    }

    private static KafkaError error(short code) {
        return KafkaError.of(code).orElseThrow();
    }

    private <R> R call(int version, Object request, Class<R> response) throws IOException {
        try (RawClient client = new RawClient(broker.address())) {
            return client.add(version, request).send().read(version, response);
        }
    }
}

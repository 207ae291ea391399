package dev.wirecord.net;

import static dev.wirecord.conversation.KafkaError.NONE;
import static dev.wirecord.conversation.KafkaError.REQUEST_TIMED_OUT;
import static dev.wirecord.conversation.KafkaError.UNKNOWN_SERVER_ERROR;
import static dev.wirecord.conversation.KafkaError.UNKNOWN_TOPIC_ID;
import static dev.wirecord.net.TopicFilters.BY_ID;
import static dev.wirecord.net.TopicFilters.BY_NAME;
import static dev.wirecord.net.TopicFilters.named;
import static dev.wirecord.net.TopicFilters.rebuild;
import static dev.wirecord.net.TopicFilters.rebuilding;
import static dev.wirecord.net.TopicRequests.commit;
import static dev.wirecord.net.TopicRequests.committed;
import static dev.wirecord.net.TopicRequests.createTopic;
import static dev.wirecord.net.TopicRequests.delete;
import static dev.wirecord.net.TopicRequests.produce;
import static dev.wirecord.net.TopicRequests.recreate;
import static dev.wirecord.net.TopicRequests.send;
import static dev.wirecord.net.TopicRequests.storedValues;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.TopicPair;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.DeleteTopicsRequest;
import dev.wirecord.kafka.ElectLeadersRequest;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.OffsetFetchRequest;
import dev.wirecord.kafka.OffsetFetchResponse.OffsetFetchResponseTopics;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The chain adds whichever of a topic's name and id is missing, and fails the request if the two disagree. */
class NameAndIdTest extends GatewayFixture {

    private static final Filter PASSING =
            Filter.of(ProduceRequest.class, (request, context, next) -> next.apply(request));

    private final TopicPair orders = createTopic(kafka, "orders");
    private final TopicPair review = createTopic(kafka, "review");

    NameAndIdTest() throws Exception {}

    /** Kafka 4.0 has names in Produce and the offset APIs, where 4.4 has ids. */
    @ParameterizedTest
    @ValueSource(strings = {"4.0", "4.4"})
    void aTypedFilterRedirectsByNameOrById(String release) throws Exception {
        for (UnaryOperator<TopicPair> keep : List.of(BY_NAME, BY_ID)) {
            Filter redirect = rebuilding(ProduceRequest.class, _ -> keep.apply(review), _ -> keep.apply(orders));

            var response = send(connect(gateway(redirect).release(release)), produce("tea", orders))
                    .responses()
                    .get(0);

            assertEquals(0, response.partitionResponses().get(0).errorCode());
            assertTrue(response.name().equals("orders") || response.topicId().equals(orders.id()), response::toString);
        }
        assertEquals(List.of("tea", "tea"), storedValues(kafka, "review"));
        assertEquals(List.of(), storedValues(kafka, "orders"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.0", "4.4"})
    void aNameAndAnIdOfDifferentTopicsFailTheRequest(String release) throws Exception {
        UnaryOperator<TopicPair> mixed = _ -> new TopicPair("orders", review.id());
        List<Filter> filters = List.of(
                rebuilding(ProduceRequest.class, mixed),
                Filter.of(
                        ProduceRequest.class,
                        (request, context, next) -> context.send(rebuild(request, mixed), context.apiVersion())),
                withBody(mixed));
        try (CapturedLog log = new CapturedLog()) {
            for (Filter filter : filters) {
                assertEquals(
                        List.of(UNKNOWN_SERVER_ERROR),
                        produce(connect(gateway(filter).release(release)), "tea", orders));
            }

            assertEquals(
                    3,
                    log.containing("a filter has combined the name orders with the id of topic review")
                            .size());
        }
        assertEquals(List.of(), storedValues(kafka, "orders"));
        assertEquals(List.of(), storedValues(kafka, "review"));
    }

    private static Filter withBody(UnaryOperator<TopicPair> change) {
        return (request, context, next) -> next.send(
                request.apiKey() == ApiKeys.PRODUCE ? request.withBody(rebuild(request.body(), change)) : request);
    }

    @Test
    void aGeneralFilterCanSetBothButNotOnlyTheName() throws Exception {
        try (CapturedLog log = new CapturedLog()) {
            assertEquals(
                    List.of(UNKNOWN_SERVER_ERROR), produce(connect(withBody(_ -> named("review"))), "milk", orders));
            assertEquals(
                    1,
                    log.containing("version 13 of ProduceRequest needs the topicId of topic review")
                            .size());
        }
        assertEquals(List.of(NONE), produce(connect(withBody(_ -> review)), "tea", orders));
        assertEquals(List.of("tea"), storedValues(kafka, "review"));
    }

    @Test
    void aResponseThatIsBuiltFromNamesHasTheIds() throws Exception {
        send(connect(), commit(orders, 4));
        KafkaConnection client = connect(rebuilding(OffsetFetchRequest.class, BY_NAME));

        for (OffsetFetchRequest request : List.of(committed(orders), committed())) {
            OffsetFetchResponseTopics topic =
                    send(client, request).groups().get(0).topics().get(0);

            assertEquals(orders.id(), topic.topicId());
            assertEquals(4, topic.partitions().get(0).committedOffset());
        }
    }

    @Test
    void aStaleIdDoesNotReachARecreatedTopic() throws Exception {
        Filter handler =
                Filter.serve(ProduceRequest.class, (request, context) -> context.send(rebuild(request, BY_NAME), 13));
        KafkaConnection typed =
                connect(rebuilding(ProduceRequest.class, BY_NAME), rebuilding(DeleteTopicsRequest.class, BY_NAME));
        KafkaConnection served = connect(handler);
        TopicPair stale = orders;
        assertEquals(List.of(NONE), produce(typed, "tea", stale));
        assertEquals(List.of(NONE), produce(served, "tea", stale));

        recreate(kafka, "orders");

        assertEquals(List.of(UNKNOWN_TOPIC_ID), produce(typed, "milk", stale));
        assertEquals(List.of(UNKNOWN_TOPIC_ID), produce(served, "milk", stale));
        assertEquals(List.of(), storedValues(kafka, "orders"));
    }

    @Test
    void aStaleIdDoesNotDeleteARecreatedTopic() throws Exception {
        KafkaConnection client = connect(rebuilding(DeleteTopicsRequest.class, BY_NAME));
        var deleted = send(client, delete(orders)).responses().get(0);
        assertEquals(List.of(orders.id(), (short) 0), List.of(deleted.topicId(), deleted.errorCode()));
        createTopic(kafka, "orders");

        assertEquals(
                UNKNOWN_TOPIC_ID.code(),
                send(client, delete(orders)).responses().get(0).errorCode());
        assertTrue(kafka.topic("orders").exists());
    }

    @Test
    void aCopyByNameFollowsARecreatedTopic() throws Exception {
        List<String> names = new CopyOnWriteArrayList<>();
        KafkaConnection client = connect(Filter.of(
                ProduceRequest.class,
                (request, context, next) -> context.send(rebuild(request, _ -> named("review")), context.apiVersion())
                        .thenCompose(copied -> {
                            names.add(copied.responses().get(0).name());
                            return next.apply(request);
                        })));

        produce(client, "tea", orders);
        recreate(kafka, "review");
        produce(client, "milk", orders);

        assertEquals(List.of("tea", "milk"), storedValues(kafka, "orders"));
        assertEquals(List.of("milk"), storedValues(kafka, "review"));
        assertEquals(List.of("review", "review"), names);
    }

    @Test
    void aRequestForANameThatDoesNotExistIsRetriedUntilItDoes() throws Exception {
        KafkaConnection client = connect(rebuilding(ProduceRequest.class, _ -> named("later"), _ -> named("orders")));

        assertEquals(List.of(REQUEST_TIMED_OUT), produce(client, "tea", orders));
        assertFalse(kafka.topic("later").exists());

        createTopic(kafka, "later");
        assertEquals(List.of(NONE), produce(client, "tea", orders));
        assertEquals(List.of("tea"), storedValues(kafka, "later"));
    }

    @Test
    void aRenameOfOnlyProduceFailsTheTopicsThatItChanges() throws Exception {
        TopicPair frozen = createTopic(kafka, "frozen");
        Filter rename = (request, context, next) -> next.send(
                request.apiKey() != ApiKeys.PRODUCE
                        ? request
                        : request.rename((type, name) -> name.equals("frozen") ? null : "review"));
        Filter policy = Filter.authorize((type, name, context) -> NONE);

        try (CapturedLog log = new CapturedLog()) {
            for (KafkaConnection client : List.of(connect(rename), connect(policy, rename))) {
                assertEquals(
                        List.of(REQUEST_TIMED_OUT, NONE, UNKNOWN_TOPIC_ID),
                        produce(client, "tea", orders, review, frozen));
            }
            assertEquals(
                    2,
                    log.containing("rename maps the topic orders to review, but the message has only its id")
                            .size());
        }
        assertEquals(List.of(), storedValues(kafka, "orders"));
        assertEquals(List.of(), storedValues(kafka, "frozen"));
    }

    @Test
    void aRenameThatChangesMakesTheOldIdUnknown() throws Exception {
        TopicPair first = createTopic(kafka, "v1.jobs");
        TopicPair second = createTopic(kafka, "v2.jobs");
        AtomicReference<Filter> current = new AtomicReference<>(TopicFilters.prefix("v1."));
        KafkaConnection client = connect((request, context, next) ->
                Objects.requireNonNull(current.get()).filter(request, context, next));
        assertEquals(List.of(NONE), produce(client, "tea", first));

        current.set(TopicFilters.prefix("v2."));

        assertEquals(List.of(UNKNOWN_TOPIC_ID), produce(client, "milk", first));
        assertEquals(List.of(NONE), produce(client, "milk", second));
        assertEquals(List.of("tea"), storedValues(kafka, "v1.jobs"));
    }

    @Test
    void aRenameOfOnlyResponsesHidesTopicsThatHaveOnlyAnId() throws Exception {
        KafkaConnection client = connect((request, context, next) -> next.send(request)
                .thenApply(response -> response.rename((type, name) -> name.equals("review") ? null : name)));
        send(connect(), commit(orders, 4));
        send(connect(), commit(review, 5));

        assertEquals(
                List.of(orders.id()),
                send(client, committed()).groups().get(0).topics().stream()
                        .map(OffsetFetchResponseTopics::topicId)
                        .toList());
    }

    @Test
    void aLaterMetadataFilterGetsTheNamesOfALookup() throws Exception {
        List<String> names = new CopyOnWriteArrayList<>();
        KafkaConnection client = connect(PASSING, Filter.of(MetadataRequest.class, (request, context, next) -> {
            request.topics().forEach(topic -> names.add(topic.name()));
            return next.apply(rebuild(request, BY_NAME)).thenApply(response -> rebuild(response, BY_NAME));
        }));

        assertEquals(List.of(NONE), produce(client, "tea", orders));
        assertEquals(List.of(UNKNOWN_TOPIC_ID), produce(client, "tea", new TopicPair("", new UUID(7, 7))));
        assertEquals(List.of("orders", ""), names);
    }

    @Test
    void aMetadataFilterCanHideTheIdOfATopic() throws Exception {
        KafkaConnection client = connect(rebuilding(MetadataRequest.class, BY_NAME));

        assertEquals(named("orders"), TopicRequests.describe(client, "orders"));
    }

    @Test
    void aMetadataFilterDecidesTheNameOfAnIdAlsoInAVersionWithoutIds() throws Exception {
        Filter alias = rebuilding(MetadataRequest.class, topic -> topic, _ -> new TopicPair("alias", orders.id()));
        KafkaConnection client = connect(gateway(alias).release("2.7"));

        assertEquals(
                "alias",
                send(client, TopicRequests.metadata("orders")).topics().get(0).name());
    }

    @Test
    void theHandlersOfAServerGetIdsAndItsTypedFiltersNames() throws Exception {
        TopicPair own = new TopicPair("virtual", new UUID(7, 7));
        List<String> names = new CopyOnWriteArrayList<>();
        MetadataResponse listing = MetadataResponse.builder()
                .topics(List.of(MetadataResponse.MetadataResponseTopic.builder()
                        .name(own.name())
                        .topicId(own.id())
                        .build()))
                .build();
        Filter typed = Filter.of(ProduceRequest.class, (request, context, next) -> {
            names.add(request.topicData().get(0).name());
            return next.apply(request);
        });
        Filter store = Filter.serve(ProduceRequest.class, (request, context) -> {
            names.add(request.topicData().get(0).name());
            return completedFuture(ProduceResponse.builder().build());
        });
        KafkaServer server = track(KafkaServer.builder()
                .filter(Filter.serve(MetadataRequest.class, (request, context) -> completedFuture(listing)))
                .filter(typed)
                .filter(store)
                .start());

        produce(track(KafkaConnection.open(server.address())), "tea", own);
        produce(connect(store), "tea", orders);

        assertEquals(List.of("virtual", "", "orders"), names);
    }

    @Test
    void aTypedFilterWhoseRecordsCannotHoldTheNamesIsRefused() {
        FilterChain chain = FilterChain.of(Filter.of(
                RecordVariant.UnmarkedRequest.class, Object.class, (request, context, next) -> next.apply(request)));
        CodecRegistry withIds = RecordVariant.UNMARKED.registry(ApiKeys.PRODUCE);

        assertEquals(
                "a typed filter cannot get the topic names of dev.wirecord.net.RecordVariant$UnmarkedRequest, whose"
                        + " version 13 has topic ids. Declare each topic as a record in a List, with a UUID topicId and"
                        + " one String that has @KafkaField(entityType = EntityType.TOPIC_NAME), and compile it with this"
                        + " release of Wirecord",
                assertThrows(IllegalArgumentException.class, () -> chain.withRegistry(withIds))
                        .getMessage());
        assertFalse(chain.withRegistry(RecordVariant.UNMARKED.registry(ApiKeys.PRODUCE, Versions.range(3, 12)))
                .isCustom(ApiKeys.PRODUCE));
    }

    @Test
    void aTypedFilterCanHaveOwnRecordsForAnApiThatKafkaHasRetired() {
        int leaderAndIsr = 4;
        CodecRegistry registry = CodecRegistry.load()
                .with(
                        OwnCodec.of(RecordVariant.UnmarkedRequest.class, "LeaderAndIsrRequest", leaderAndIsr, "0"),
                        OwnCodec.of(RecordVariant.UnmarkedResponse.class, "LeaderAndIsrResponse", leaderAndIsr, "0"));
        FilterChain chain = FilterChain.of(Filter.of(
                RecordVariant.UnmarkedRequest.class, Object.class, (request, context, next) -> next.apply(request)));

        assertFalse(chain.withRegistry(registry).isCustom(leaderAndIsr));
    }

    @Test
    void anElectionOfAllTopicsIsAPattern() throws Exception {
        ElectLeadersRequest all =
                ElectLeadersRequest.builder().topicPartitions(null).build();

        for (Filter filter : List.of(Filter.authorize((type, name, context) -> NONE), TopicFilters.prefix("acme."))) {
            assertEquals(
                    KafkaError.POLICY_VIOLATION.code(),
                    send(connect(filter), all).errorCode());
        }
        assertEquals(List.of(), kafka.exchanges().of(ElectLeadersRequest.class));
    }
}

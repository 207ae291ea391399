package dev.wirecord.net;

import static dev.wirecord.conversation.KafkaError.NONE;
import static dev.wirecord.conversation.KafkaError.POLICY_VIOLATION;
import static dev.wirecord.conversation.KafkaError.REQUEST_TIMED_OUT;
import static dev.wirecord.conversation.KafkaError.TOPIC_AUTHORIZATION_FAILED;
import static dev.wirecord.conversation.KafkaError.UNKNOWN_SERVER_ERROR;
import static dev.wirecord.net.TopicFilters.BY_NAME;
import static dev.wirecord.net.TopicFilters.failingLookups;
import static dev.wirecord.net.TopicFilters.rebuilding;
import static dev.wirecord.net.TopicRequests.committed;
import static dev.wirecord.net.TopicRequests.createTopic;
import static dev.wirecord.net.TopicRequests.fetch;
import static dev.wirecord.net.TopicRequests.produce;
import static dev.wirecord.net.TopicRequests.send;
import static dev.wirecord.net.TopicRequests.storedValues;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.TopicPair;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.OffsetFetchRequest;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.kafka.ShareFetchResponse;
import dev.wirecord.kafka.ShareGroupHeartbeatRequest;
import dev.wirecord.kafka.ShareGroupHeartbeatResponse;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.RecordMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A failed lookup is an outage, and never an unknown topic. */
@Tag("slow")
class FailedLookupTest extends GatewayFixture {

    /** The filters that resolve topic ids. */
    enum Resolver {
        TYPED,
        POLICY,
        RENAME,
        RECORDS;

        Filter filter() {
            RecordMapper same = (topic, record, context) -> record;
            Filter produce = rebuilding(ProduceRequest.class, BY_NAME);
            Filter fetch = rebuilding(FetchRequest.class, BY_NAME);
            Filter offsets = rebuilding(OffsetFetchRequest.class, BY_NAME);
            return switch (this) {
                case TYPED ->
                    (request, context, next) -> produce.filter(
                            request,
                            context,
                            second -> fetch.filter(second, context, third -> offsets.filter(third, context, next)));
                case POLICY -> Filter.authorize((type, name, context) -> NONE);
                case RENAME -> TopicFilters.prefix("");
                case RECORDS -> Filter.records(_ -> true, same, same);
            };
        }
    }

    private static final String MEMBER = "AAAAAAAAAAcAAAAAAAAABw";

    private final TopicPair orders = createTopic(kafka, "orders");
    private final TopicPair review = createTopic(kafka, "review");
    private final AtomicBoolean isDown = new AtomicBoolean();

    FailedLookupTest() throws Exception {}

    @ParameterizedTest
    @EnumSource
    void onlyTheNewTopicsOfProduceAndFetchFail(Resolver resolver) throws Exception {
        KafkaConnection client = connect(resolver.filter(), failingLookups(isDown::get));
        produce(client, "tea", orders);
        kafka.topic("review").add("milk");
        isDown.set(true);

        assertEquals(List.of(NONE, REQUEST_TIMED_OUT), produce(client, "coffee", orders, review));
        assertEquals(
                List.of(NONE, UNKNOWN_SERVER_ERROR),
                send(client, fetch(0, orders, review)).responses().stream()
                        .map(topic ->
                                TopicRequests.error(topic.partitions().get(0).errorCode()))
                        .toList());

        isDown.set(false);
        assertEquals(List.of(NONE), produce(client, "coffee", review));
        assertEquals(List.of("milk", "coffee"), storedValues(kafka, "review"));
    }

    /** A consumer resets its offset after an error for a topic, and retries after a closed connection. */
    @ParameterizedTest
    @EnumSource(names = {"TYPED", "POLICY", "RENAME"})
    void offsetFetchClosesTheConnection(Resolver resolver) throws Exception {
        List<Filter> failures = List.of(
                failingLookups(() -> true),
                failingLookups(() -> true, context -> context.reject(REQUEST_TIMED_OUT)),
                failingLookups(() -> true, context -> context.reject(UNKNOWN_SERVER_ERROR)),
                rebuilding(MetadataRequest.class, topic -> TopicFilters.named("other"), topic -> topic));
        List<KafkaConnection> clients = failures.stream()
                .map(failure -> connect(resolver.filter(), failure))
                .toList();

        for (var response :
                clients.stream().map(client -> client.send(committed(orders))).toList()) {
            assertInstanceOf(
                    IOException.class,
                    assertThrows(ExecutionException.class, response::get).getCause());
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDeniedIdKeepsItsErrorAndFailsAlone(Resolver resolver) throws Exception {
        for (KafkaError denial : List.of(TOPIC_AUTHORIZATION_FAILED, POLICY_VIOLATION)) {
            Filter policy = Filter.authorize((type, name, context) -> name.equals("review") ? denial : NONE);

            assertEquals(List.of(NONE, denial), produce(connect(resolver.filter(), policy), "tea", orders, review));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POLICY", "RENAME", "RECORDS"})
    void aShareConsumerLosesNoDeliveryAttempt(Resolver resolver) throws Exception {
        AtomicInteger lookups = new AtomicInteger();
        // Only for ShareFetch, because a heartbeat's lookup would otherwise take the failures.
        Filter inner = resolver.filter();
        Filter onShareFetch = (request, context, next) ->
                request.body() instanceof ShareFetchRequest ? inner.filter(request, context, next) : next.send(request);
        MockBroker filtered = track(Workloads.mock()
                .filter(onShareFetch)
                .filter(failingLookups(() -> lookups.incrementAndGet() <= 3))
                .start());
        filtered.group("g").configure(Map.of("share.auto.offset.reset", "earliest"));
        filtered.topic("orders").create(1).add("tea");
        List<Short> deliveries = new ArrayList<>();

        try (var consumer = Workloads.shareConsumer(filtered)) {
            consumer.subscribe(List.of("orders"));
            Await.until("a record", () -> {
                consumer.poll(Workloads.POLL)
                        .forEach(record -> deliveries.add(record.deliveryCount().orElseThrow()));
                return !deliveries.isEmpty();
            });
        }

        assertEquals(List.of((short) 1), deliveries);
    }

    @ParameterizedTest
    @EnumSource(names = {"POLICY", "RENAME", "RECORDS"})
    void aShareSessionKeepsItsRecordsWhileTheLookupOfANewTopicFails(Resolver resolver) throws Exception {
        kafka.group("g").configure(Map.of("share.auto.offset.reset", "earliest"));
        kafka.topic("orders").add("tea");
        kafka.topic("review").add("milk");
        join();
        KafkaConnection client = connect(resolver.filter(), failingLookups(isDown::get));
        assertEquals(List.of("orders NONE [1]"), shareFetch(client, 0, orders));

        isDown.set(true);
        assertEquals(List.of("review UNKNOWN_SERVER_ERROR []"), shareFetch(client, 1, review));

        isDown.set(false);
        assertEquals(List.of("review NONE [1]"), shareFetch(client, 2));
    }

    /** Joins the share group, which gives it its start offsets. */
    private void join() throws Exception {
        KafkaConnection coordinator = connect();
        AtomicInteger epoch = new AtomicInteger();
        Await.until("an assignment of both topics", () -> {
            ShareGroupHeartbeatResponse response = send(
                    coordinator,
                    ShareGroupHeartbeatRequest.builder()
                            .groupId("g")
                            .memberId(MEMBER)
                            .memberEpoch(epoch.get())
                            .subscribedTopicNames(List.of("orders", "review"))
                            .build());
            epoch.set(response.memberEpoch());
            return response.assignment() != null
                    && response.assignment().topicPartitions().size() == 2;
        });
    }

    /** Adds topics to a session, and describes the partitions of the response with their delivery counts. */
    private List<String> shareFetch(KafkaConnection client, int epoch, TopicPair... added) throws Exception {
        List<ShareFetchRequest.FetchTopic> topics = new ArrayList<>();
        for (TopicPair topic : added) {
            topics.add(ShareFetchRequest.FetchTopic.builder()
                    .topicId(topic.id())
                    .partitions(
                            List.of(ShareFetchRequest.FetchPartition.builder().build()))
                    .build());
        }
        ShareFetchResponse response = send(
                client,
                ShareFetchRequest.builder()
                        .groupId("g")
                        .memberId(MEMBER)
                        .shareSessionEpoch(epoch)
                        .maxRecords(10)
                        .batchSize(10)
                        .topics(topics)
                        .build());
        assertEquals(0, response.errorCode());
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> partition.errorCode() != 0
                                || !partition.acquiredRecords().isEmpty())
                        .map(partition -> (topic.topicId().equals(orders.id()) ? "orders " : "review ")
                                + TopicRequests.error(partition.errorCode()) + " "
                                + partition.acquiredRecords().stream()
                                        .map(ShareFetchResponse.AcquiredRecords::deliveryCount)
                                        .toList()))
                .toList();
    }
}

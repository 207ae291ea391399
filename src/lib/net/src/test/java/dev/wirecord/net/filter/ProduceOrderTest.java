package dev.wirecord.net.filter;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_PartitionProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_TopicProduceResponseBuilder;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import dev.wirecord.type.Uuids;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of an idempotent producer's batches. Everything runs on the test's thread, which also plays the broker. */
class ProduceOrderTest {

    private static final long PRODUCER = (7L << 32) | 0x80000001L;
    private static final ErrorResponses ERRORS = new ErrorResponses(Codecs.CATALOG.registry());

    private static final List<KafkaError> ALL_ERRORS = Arrays.stream(KafkaError.values())
            .filter(error -> error != KafkaError.NONE)
            .toList();

    private record Forwarded(Request request, CompletableFuture<Response> response) {}

    private final List<Forwarded> broker = new ArrayList<>();
    private FilterConnection connection = connect(FilterChain.of());
    private int version = 13;

    @AfterEach
    void close() {
        connection.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 9, 12, 13})
    void laterBatchesWaitOnlyForTheFirstOfTheirPartition(int apiVersion) {
        version = apiVersion;
        send(batch(0, 0), 0);
        send(batch(0, 0), 1);
        FilterCall second = send(batch(0, 1), 0);
        assertEquals(2, broker.size());
        assertFalse(second.forwarded().toCompletableFuture().isDone());

        respond(0, KafkaError.NONE);
        send(batch(0, 2), 0);
        send(batch(0, 3), 0);

        assertEquals(5, broker.size());
    }

    @Test
    void anyErrorOfTheBrokerForTheFirstBatchStopsTheNext() {
        for (KafkaError error : ALL_ERRORS) {
            reconnect(FilterChain.of());
            send(batch(0, 0), 0);
            FilterCall second = send(batch(0, 1), 0);

            respond(0, error);

            assertTrue(isDisconnect(second), error::name);
            assertEquals(1, broker.size());
        }
    }

    @Test
    void anyErrorOfAFilterForTheFirstBatchStopsTheNext() {
        for (KafkaError error : ALL_ERRORS) {
            Filter rejects = (request, context, next) -> context.reject(error);
            Filter responds = (request, context, next) ->
                    completedFuture(request.respond(ERRORS.create((ProduceRequest) request.body(), version, error)
                            .orElseThrow()));
            for (Filter filter : List.of(rejects, responds)) {
                reconnect(FilterChain.of(filter));

                assertFalse(isDisconnect(send(batch(0, 0), 0)));
                assertTrue(isDisconnect(send(batch(0, 1), 0)), error::name);
            }
        }
    }

    @Test
    void theFirstPartOfASplitBatchIsItsRetry() {
        send(records(0, 0, 4), 0);
        respond(0, KafkaError.MESSAGE_TOO_LARGE);

        send(records(0, 0, 2), 0);
        send(records(0, 2, 2), 0);
        assertEquals(2, broker.size());
        respond(1, KafkaError.NONE);

        assertEquals(3, broker.size());
    }

    @Test
    void aProducerThatGivesUpContinuesInANewEpoch() {
        send(batch(0, 5), 0);
        respond(0, KafkaError.INVALID_RECORD);

        send(batch(1, 0), 0);
        respond(1, KafkaError.NONE);
        send(batch(1, 6), 0);

        assertEquals(3, broker.size());
    }

    @Test
    void sequenceNumbersWrapAround() {
        send(batch(0, Integer.MAX_VALUE), 0);
        respond(0, KafkaError.NOT_ENOUGH_REPLICAS);

        assertTrue(isDisconnect(send(batch(0, 0), 0)));
    }

    @Test
    void aBrokerThatKnowsTheProducerChecksTheOrderItself() {
        send(batch(0, 0), 0);
        respond(0, KafkaError.NONE);
        send(batch(0, 1), 0);
        respond(1, KafkaError.NOT_ENOUGH_REPLICAS);

        send(batch(0, 2), 0);

        assertEquals(3, broker.size());
    }

    @Test
    void aSuccessFromAFilterDoesNotMakeTheProducerKnown() {
        reconnect(FilterChain.of((request, context, next) ->
                context.clientId().equals("dropped") ? completedFuture(accept(request)) : next.send(request)));
        handle(request("dropped", batch(0, 0), 0));

        send(batch(0, 1), 0);
        send(batch(0, 2), 0);

        assertEquals(1, broker.size());
    }

    @Test
    void aTopicThatIsNamedAndThenIdentifiedIsNotOvertaken() {
        version = 12;
        send(batch(0, 0), 0);
        version = 13;
        FilterCall second = send(batch(0, 1), 0);

        respond(0, KafkaError.NOT_ENOUGH_REPLICAS);

        assertTrue(isDisconnect(second));
    }

    @Test
    void aWaitingBatchEndsWithTheUpstreamConnection() {
        send(batch(0, 0), 0);
        FilterCall second = send(batch(0, 1), 0);

        broker.get(0).response().complete(Response.disconnect());

        assertTrue(isDisconnect(second));
        assertEquals(1, broker.size());
    }

    @Test
    void aWaitingBatchEndsWithTheClientsConnection() {
        send(batch(0, 0), 0);
        FilterCall second = send(batch(0, 1), 0);

        connection.close();

        assertTrue(isDisconnect(second));
        assertTrue(second.released().toCompletableFuture().isDone());
        assertEquals(1, broker.size());
    }

    @Test
    void theNextBatchOfARequestAboveThePartitionLimitWaitsToo() {
        send(batch(0, 0), IntStream.rangeClosed(0, ProduceOrder.MAX_PARTITIONS).toArray());
        FilterCall second = send(batch(0, 1), ProduceOrder.MAX_PARTITIONS);

        respond(0, KafkaError.MESSAGE_TOO_LARGE);

        assertTrue(isDisconnect(second));
    }

    @Test
    void tooManyFailuresToRememberCloseTheConnection() {
        reconnect(FilterChain.of((request, context, next) -> context.reject(KafkaError.POLICY_VIOLATION)));

        assertTrue(IntStream.range(0, 5000).anyMatch(partition -> isDisconnect(send(batch(0, 0), partition))));
    }

    @Test
    void aProducerIsNoLongerKnownWhenTheBrokerMayHaveForgottenIt() {
        AtomicLong now = new AtomicLong();
        ProduceOrder order = new ProduceOrder(now::get);
        Request first = request("c", batch(0, 0), 0);
        ProduceOrder.Ticket ticket = order.ticket(first);
        assertTrue(ticket.admit());
        ticket.record(accept(first), true, false);

        assertTrue(order.ticket(request("c", batch(0, 1), 0)).admit());
        ProduceOrder.Ticket third = order.ticket(request("c", batch(0, 2), 0));
        assertNull(third.blocker());
        now.addAndGet(Duration.ofMinutes(2).toNanos());
        assertTrue(third.admit());

        assertNotNull(order.ticket(request("c", batch(0, 3), 0)).blocker());
    }

    @Test
    void waitingIsNotTheFiltersTime() throws InterruptedException {
        reconnect(FilterChain.of((request, context, next) -> new CompletableFuture<>())
                .withTimeout(Duration.ofHours(1)));
        FilterCall waited = new FilterCall(connection, request -> new CompletableFuture<>());
        // Much longer than the gaps between the clock readings below, which would otherwise hide the wait.
        Thread.sleep(100);
        long beforeStart = System.nanoTime();

        waited.start(request("c", batch(0, 1), 0));
        long spent = TimeUnit.HOURS.toNanos(1) - waited.expire(TimeUnit.HOURS.toNanos(1));

        assertTrue(spent <= System.nanoTime() - beforeStart);
    }

    @Test
    void withoutIdempotenceAnErrorOfTheBrokerStopsNothing() {
        send(new RecordBatchBuilder().append(1, null, new byte[1]).build(), 0);
        respond(0, KafkaError.NOT_ENOUGH_REPLICAS);

        send(new RecordBatchBuilder().append(2, null, new byte[2]).build(), 0);
        send(new RecordBatchBuilder().append(3, null, new byte[3]).build(), 0);

        assertEquals(3, broker.size());
    }

    private static FilterConnection connect(FilterChain chain) {
        return chain.withRegistry(Codecs.CATALOG.registry()).connect(InetSocketAddress.createUnresolved("client", 1));
    }

    private void reconnect(FilterChain chain) {
        connection.close();
        connection = connect(chain);
        broker.clear();
    }

    private static Records batch(int epoch, int sequence) {
        return records(epoch, sequence, 1);
    }

    private static Records records(int epoch, int sequence, int count) {
        RecordBatchBuilder batch = new RecordBatchBuilder().producer(PRODUCER, (short) epoch, sequence);
        for (int i = 0; i < count; i++) {
            batch.append(1, null, new byte[10]);
        }
        return batch.build();
    }

    private Request request(String clientId, Records batch, int... partitions) {
        ProduceRequest produce = new ProduceRequestBuilder()
                .acks((short) -1)
                .topicData(List.of(new ProduceRequest_TopicProduceDataBuilder()
                        .name(version < 13 ? "orders" : "")
                        .topicId(version < 13 ? Uuids.ZERO : new UUID(1, 1))
                        .partitionData(IntStream.of(partitions)
                                .mapToObj(index -> new ProduceRequest_PartitionProduceDataBuilder()
                                        .index(index)
                                        .records(batch)
                                        .build())
                                .toList())
                        .build()))
                .build();
        return Request.encode(Codecs.CATALOG, new RequestHeader(ApiKeys.PRODUCE, version, 1, clientId), produce);
    }

    private FilterCall send(Records batch, int... partitions) {
        return handle(request("c", batch, partitions));
    }

    private FilterCall handle(Request request) {
        return connection.handle(request.frame(), outgoing -> {
            Forwarded forwarded = new Forwarded(outgoing, new CompletableFuture<>());
            broker.add(forwarded);
            return forwarded.response();
        });
    }

    private void respond(int index, KafkaError error) {
        Request request = broker.get(index).request();
        broker.get(index).response().complete(error == KafkaError.NONE ? accept(request) : request.error(error));
    }

    private static Response accept(Request request) {
        ProduceRequest.TopicProduceData topic =
                ((ProduceRequest) request.body()).topicData().get(0);
        return request.respond(new ProduceResponseBuilder()
                .responses(List.of(new ProduceResponse_TopicProduceResponseBuilder()
                        .name(topic.name())
                        .topicId(topic.topicId())
                        .partitionResponses(topic.partitionData().stream()
                                .map(partition -> new ProduceResponse_PartitionProduceResponseBuilder()
                                        .index(partition.index())
                                        .build())
                                .toList())
                        .build()))
                .build());
    }

    private static boolean isDisconnect(FilterCall call) {
        CompletableFuture<Response> response = call.response().toCompletableFuture();
        assertTrue(response.isDone(), "the call has no response");
        return response.join().isDisconnect();
    }
}

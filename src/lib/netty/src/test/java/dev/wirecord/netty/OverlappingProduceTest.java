package dev.wirecord.netty;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.FetchResponseBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.filter.FilterContext;
import dev.wirecord.record.RecordBatchBuilder;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link FilterContext#allowNextRequest}, with the test as the store. */
class OverlappingProduceTest extends KafkaApiFixture {

    private static final long NO_PRODUCER = -1;
    private static final long PRODUCER = 7;

    private final BlockingQueue<CompletableFuture<ProduceResponse>> commits = new LinkedBlockingQueue<>();

    private final Filter store = Filter.serve(ProduceRequest.class, 3, 12, (request, context) -> {
        var commit = new CompletableFuture<ProduceResponse>();
        commits.add(commit);
        context.allowNextRequest();
        return commit;
    });

    @ParameterizedTest
    @EnumSource
    void requestsShareACommitAndResponsesStayInOrder(Host host) throws Exception {
        try (Socket client = connect(start(host, List.of(store)))) {
            // More than a server forwards at once.
            int count = 40;
            List<CompletableFuture<ProduceResponse>> taken = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                produce(client, NO_PRODUCER, i);
                taken.add(0, nextCommit());
            }
            taken.forEach(commit -> commit.complete(result(KafkaError.NONE)));

            for (int i = 0; i < count; i++) {
                assertEquals(i, receive(client, ApiKeys.PRODUCE, 9).header().correlationId());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theInFlightLimitApplies(Host host) throws Exception {
        InetSocketAddress server = host == Host.SERVER
                ? start(KafkaServer.service().maxInFlightRequests(2).filter(store))
                : listen(client -> client.pipeline()
                        .addLast(
                                new KafkaFrameDecoder(),
                                KafkaFilterHandler.builder(FilterChain.of(store))
                                        .maxInFlightRequests(2)
                                        .build()));
        assertTakesTwoAtATime(server);
    }

    @ParameterizedTest
    @EnumSource
    void theMemoryLimitApplies(Host host) throws Exception {
        // A server's connection has another 32 KiB, and Netty admits the request that exceeds the limit.
        InetSocketAddress server = host == Host.SERVER
                ? start(KafkaServer.service().maxTotalInFlightBytes(20_000).filter(store))
                : listen(client -> client.pipeline()
                        .addLast(
                                new KafkaFrameDecoder(),
                                KafkaFilterHandler.builder(FilterChain.of(store))
                                        .maxInFlightBytes(30_000)
                                        .build()));
        assertTakesTwoAtATime(server);
    }

    private void assertTakesTwoAtATime(InetSocketAddress server) throws Exception {
        try (Socket client = connect(server)) {
            for (int i = 0; i < 3; i++) {
                produce(client, NO_PRODUCER, i);
            }
            var first = nextCommit();
            var second = nextCommit();
            assertNull(commits.poll(200, MILLISECONDS));

            first.complete(result(KafkaError.NONE));
            second.complete(result(KafkaError.NONE));
            commit(KafkaError.NONE);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBatchDoesNotOvertakeTheFailedFirstBatchOfItsProducer(Host host) throws Exception {
        try (Socket client = connect(start(host, List.of(store)))) {
            produce(client, PRODUCER, 0);
            produce(client, PRODUCER, 1);
            var first = nextCommit();
            assertNull(commits.poll(200, MILLISECONDS));

            first.complete(result(KafkaError.KAFKA_STORAGE_ERROR));

            assertEquals(0, receive(client, ApiKeys.PRODUCE, 9).header().correlationId());
            assertEquals(-1, client.getInputStream().read());
            assertNull(commits.poll());
        }
    }

    @ParameterizedTest
    @EnumSource
    void afterAFailedCommitOnlyTheRetriesReachTheHandler(Host host) throws Exception {
        InetSocketAddress server = start(host, List.of(store));
        for (KafkaError error : List.of(KafkaError.KAFKA_STORAGE_ERROR, KafkaError.MESSAGE_TOO_LARGE)) {
            try (Socket client = connect(server)) {
                failSecondAndThirdBatch(client, error);

                produce(client, PRODUCER, 3);

                assertEquals(-1, client.getInputStream().read());
                assertNull(commits.poll());
            }
            try (Socket client = connect(server)) {
                failSecondAndThirdBatch(client, error);

                for (int sequence = 1; sequence <= 3; sequence++) {
                    produce(client, PRODUCER, sequence);
                    commit(KafkaError.NONE);
                    assertEquals(
                            result(KafkaError.NONE),
                            receive(client, ApiKeys.PRODUCE, 9).body());
                }
            }
        }
    }

    /** A producer that gets a reset drops its unread responses, and sends their batches again. */
    @Test
    void aProducerThatIsStillSendingGetsNoReset() throws Exception {
        CompletableFuture<Channel> accepted = new CompletableFuture<>();
        InetSocketAddress server = listen(channel -> {
            accepted.complete(channel);
            channel.pipeline()
                    .addLast(
                            new KafkaFrameDecoder(),
                            KafkaFilterHandler.builder(FilterChain.of(store)).build());
        });
        try (Socket client = connect(server)) {
            failSecondAndThirdBatch(client, KafkaError.KAFKA_STORAGE_ERROR);
            produce(client, PRODUCER, 3);
            assertEquals(-1, client.getInputStream().read());

            // More than the sockets can buffer, so a reset would fail a write.
            for (int sequence = 4; sequence < 1000; sequence++) {
                produce(client, PRODUCER, sequence);
            }
            assertNull(commits.poll());
        }
        assertTrue(accepted.join().closeFuture().await(FilterSession.CLOSE_TIMEOUT_SECONDS / 2, SECONDS));
    }

    private void failSecondAndThirdBatch(Socket client, KafkaError error) throws Exception {
        for (int sequence = 0; sequence < 3; sequence++) {
            produce(client, PRODUCER, sequence);
        }
        commit(KafkaError.NONE);
        // Both are taken before either has its response.
        List.of(nextCommit(), nextCommit()).forEach(commit -> commit.complete(result(error)));
        for (KafkaError expected : List.of(KafkaError.NONE, error, error)) {
            assertEquals(result(expected), receive(client, ApiKeys.PRODUCE, 9).body());
        }
    }

    @ParameterizedTest
    @EnumSource
    void requestsWithAcksZeroOverlapAndAnErrorStillClosesTheConnection(Host host) throws Exception {
        try (Socket client = connect(start(host, List.of(store)))) {
            send(client, ApiKeys.PRODUCE, 9, 1, request(0).build());
            send(client, ApiKeys.PRODUCE, 9, 2, request(0).build());
            var first = nextCommit();
            commit(KafkaError.NONE);

            first.complete(result(KafkaError.KAFKA_STORAGE_ERROR));

            assertEquals(-1, client.getInputStream().read());
        }
    }

    @ParameterizedTest
    @EnumSource
    void fetchRequestsDoNotOverlap(Host host) throws Exception {
        BlockingQueue<CompletableFuture<FetchResponse>> fetches = new LinkedBlockingQueue<>();
        Filter fetch = Filter.serve(FetchRequest.class, 4, 12, (request, context) -> {
            context.allowNextRequest();
            var response = new CompletableFuture<FetchResponse>();
            fetches.add(response);
            return response;
        });
        try (Socket client = connect(start(host, List.of(fetch)))) {
            send(client, ApiKeys.FETCH, 12, 1, new FetchRequestBuilder().build());
            send(client, ApiKeys.FETCH, 12, 2, new FetchRequestBuilder().build());
            for (int i = 0; i < 2; i++) {
                var response = fetches.poll(TIMEOUT_SECONDS, SECONDS);
                assertNotNull(response);
                assertNull(fetches.poll(100, MILLISECONDS));
                response.complete(new FetchResponseBuilder().build());
            }
        }
    }

    @Test
    void aFilterThatCouldStillForwardMustNotAllowTheNextRequest() throws Exception {
        var contexts = new CompletableFuture<FilterContext>();
        Filter forwarding = (request, context, next) -> {
            contexts.complete(context);
            return next.send(request);
        };
        try (Socket client = connect(start(Host.NETTY, List.of(forwarding, store)))) {
            produce(client, NO_PRODUCER, 0);
            commit(KafkaError.NONE);

            assertEquals(
                    "allowNextRequest must be called by a handler of Filter.serve",
                    assertThrows(IllegalStateException.class, contexts.join()::allowNextRequest)
                            .getMessage());
        }
    }

    private CompletableFuture<ProduceResponse> nextCommit() throws InterruptedException {
        var commit = commits.poll(TIMEOUT_SECONDS, SECONDS);
        assertNotNull(commit, "the handler got no request");
        return commit;
    }

    private void commit(KafkaError error) throws InterruptedException {
        nextCommit().complete(result(error));
    }

    private static void produce(Socket client, long producerId, int sequence) throws IOException {
        var batch = new RecordBatchBuilder();
        if (producerId != NO_PRODUCER) {
            batch.producer(producerId, (short) 0, sequence);
        }
        var partition = new ProduceRequest_PartitionProduceDataBuilder()
                .records(batch.append(0, null, new byte[20_000]).build());
        var topic =
                new ProduceRequest_TopicProduceDataBuilder().name("orders").partitionData(List.of(partition.build()));
        send(
                client,
                ApiKeys.PRODUCE,
                9,
                sequence,
                request(-1).topicData(List.of(topic.build())).build());
    }
}

package dev.wirecord.netty;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.FetchResponseBuilder;
import dev.wirecord.kafka.FetchResponse_FetchableTopicResponseBuilder;
import dev.wirecord.kafka.FetchResponse_PartitionDataBuilder;
import dev.wirecord.kafka.JoinGroupRequest;
import dev.wirecord.kafka.JoinGroupRequestBuilder;
import dev.wirecord.kafka.JoinGroupRequest_JoinGroupRequestProtocolBuilder;
import dev.wirecord.kafka.JoinGroupResponseBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterContext;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** How long the buffers of a handler's requests and responses are in use. */
@Tag("slow")
class HandlerBuffersTest extends KafkaApiFixture {

    /** More than the socket buffers take from a client that does not read. */
    private static final int LARGE_BYTES = 16 << 20;

    private final AtomicInteger callbacks = new AtomicInteger();

    @ParameterizedTest
    @EnumSource
    void aHandlerCanKeepTheBytesOfARequest(Host host) throws IOException {
        Queue<ByteBuffer> kept = new ConcurrentLinkedQueue<>();
        Filter join = Filter.serve(JoinGroupRequest.class, (request, context) -> {
            kept.add(request.protocols().get(0).metadata());
            return completedFuture(new JoinGroupResponseBuilder().build());
        });
        Filter produce = Filter.serve(ProduceRequest.class, (request, context) -> {
            request.topicData()
                    .get(0)
                    .partitionData()
                    .get(0)
                    .unknownTaggedFields()
                    .forEach(tag -> kept.add(tag.data()));
            return completedFuture(result(KafkaError.NONE));
        });
        List<ByteBuffer> sent = new ArrayList<>();
        try (Socket client = connect(start(host, List.of(join, produce)))) {
            for (int i = 0; i < 50; i++) {
                ByteBuffer subscription = UTF_8.encode("subscription " + i);
                var protocol =
                        new JoinGroupRequest_JoinGroupRequestProtocolBuilder().metadata(subscription.duplicate());
                call(
                        client,
                        ApiKeys.JOIN_GROUP,
                        5,
                        new JoinGroupRequestBuilder()
                                .protocols(List.of(protocol.build()))
                                .build());

                TaggedField tag = new TaggedField(99, UTF_8.encode("tag " + i));
                var partition =
                        new ProduceRequest_PartitionProduceDataBuilder().unknownTaggedFields(TaggedFields.of(tag));
                var topic = new ProduceRequest_TopicProduceDataBuilder().partitionData(List.of(partition.build()));
                call(
                        client,
                        ApiKeys.PRODUCE,
                        9,
                        request(1).topicData(List.of(topic.build())).build());
                sent.addAll(List.of(subscription, tag.data()));
            }
        }
        assertEquals(sent, List.copyOf(kept));
    }

    @Test
    void onNettyOnlyTheRecordsOfARequestAreCopied() throws IOException {
        Records batch = batch(2000);
        Queue<String> direct = new ConcurrentLinkedQueue<>();
        Filter inspect = (request, context, next) -> next.send(request).thenApply(response -> {
            for (ByteBuffer part : response.buffers()) {
                if (part.isDirect()) {
                    direct.add("response " + part.remaining());
                }
            }
            return response;
        });
        Filter produce = Filter.serve(ProduceRequest.class, (request, context) -> {
            if (request.topicData()
                    .get(0)
                    .partitionData()
                    .get(0)
                    .records()
                    .buffer()
                    .isDirect()) {
                direct.add("request");
            }
            return completedFuture(result(KafkaError.NONE));
        });
        Filter fetch =
                Filter.serve(FetchRequest.class, (request, context) -> completedFuture(fetched(directCopy(batch))));
        try (Socket client = connect(start(Host.NETTY, List.of(inspect, produce, fetch)))) {
            var partition = new ProduceRequest_PartitionProduceDataBuilder().records(batch);
            var topic = new ProduceRequest_TopicProduceDataBuilder().partitionData(List.of(partition.build()));
            call(
                    client,
                    ApiKeys.PRODUCE,
                    9,
                    request(1).topicData(List.of(topic.build())).build());
            call(client, ApiKeys.FETCH, 12, new FetchRequestBuilder().build());
        }
        assertEquals(List.of("response " + batch.sizeInBytes()), List.copyOf(direct));
    }

    @ParameterizedTest
    @EnumSource
    void aBufferIsReusedOnlyAfterItsResponseHasBeenWritten(Host host) throws Exception {
        Records stored = batch(LARGE_BYTES);
        try (Socket client = connect(start(host, List.of(lending(directCopy(stored)))))) {
            send(client, ApiKeys.FETCH, 12, 1, new FetchRequestBuilder().build());
            awaitStartOfResponse(client);
            assertEquals(0, callbacks.get());

            var response = (FetchResponse) receive(client, ApiKeys.FETCH, 12).body();

            assertEquals(stored, response.responses().get(0).partitions().get(0).records());
            await("the callback", () -> callbacks.get() > 0);
        }
        assertOneCallback();
    }

    @ParameterizedTest
    @EnumSource
    void aBufferReturnsIfItsResponseIsDropped(Host host) throws Exception {
        try (Socket client = connect(start(host, List.of(lending(directCopy(batch(LARGE_BYTES))))))) {
            send(client, ApiKeys.FETCH, 12, 1, new FetchRequestBuilder().build());
            awaitStartOfResponse(client);
        }
        assertOneCallback();
    }

    @ParameterizedTest
    @EnumSource
    void afterATimeoutTheCallbackWaitsForTheHandler(Host host) throws Exception {
        var read = new CompletableFuture<FetchResponse>();
        var contexts = new CompletableFuture<FilterContext>();
        Filter slow = Filter.serve(FetchRequest.class, (request, context) -> {
            context.afterResponse(callbacks::incrementAndGet);
            contexts.complete(context);
            return read;
        });
        FilterContext context;
        try (Socket client = connect(start(host, Duration.ofSeconds(1), List.of(slow)))) {
            send(client, ApiKeys.FETCH, 12, 1, new FetchRequestBuilder().build());
            context = contexts.get(TIMEOUT_SECONDS, SECONDS);
            assertEquals(-1, client.getInputStream().read());
        }
        Thread.sleep(100);
        assertEquals(0, callbacks.get());

        read.complete(new FetchResponseBuilder().build());

        assertOneCallback();
        context.afterResponse(callbacks::incrementAndGet);
        assertEquals(2, callbacks.get());
    }

    @ParameterizedTest
    @CsvSource({"SERVER, 0", "SERVER, 1", "NETTY, 0", "NETTY, 1"})
    void theCallbackRunsAfterFailuresAndWithoutAResponse(Host host, int acks) throws Exception {
        Filter failing = Filter.serve(ProduceRequest.class, (request, context) -> {
            context.afterResponse(() -> {
                throw new IllegalStateException("another callback fails");
            });
            context.afterResponse(callbacks::incrementAndGet);
            if (request.acks() == 0) {
                return completedFuture(result(KafkaError.NONE));
            }
            throw new IllegalStateException("the store fails");
        });
        try (Socket client = connect(start(host, List.of(failing)))) {
            send(client, ApiKeys.PRODUCE, 9, 1, request(acks).build());
            await("the callback", () -> callbacks.get() > 0);
        }
        assertOneCallback();
    }

    private Filter lending(ByteBuffer pooled) {
        return Filter.serve(FetchRequest.class, (request, context) -> {
            context.afterResponse(() -> {
                pooled.put(pooled.limit() - 100, "records of another topic".getBytes(UTF_8));
                callbacks.incrementAndGet();
            });
            return completedFuture(fetched(pooled));
        });
    }

    private static void awaitStartOfResponse(Socket client) throws InterruptedException {
        await(
                "the response",
                () -> assertDoesNotThrow(() -> client.getInputStream().available()) > 0);
    }

    /** Closes the servers first, which must not repeat the callback. */
    private void assertOneCallback() throws InterruptedException {
        await("the callback", () -> callbacks.get() > 0);
        closeServers();
        stop();
        assertEquals(1, callbacks.get());
    }

    private static Records batch(int valueBytes) {
        return new RecordBatchBuilder().append(0, null, new byte[valueBytes]).build();
    }

    private static ByteBuffer directCopy(Records records) {
        return ByteBuffer.allocateDirect(records.sizeInBytes())
                .put(records.buffer())
                .flip();
    }

    private static FetchResponse fetched(ByteBuffer records) {
        var partition = new FetchResponse_PartitionDataBuilder().records(Records.viewOf(records));
        var topic = new FetchResponse_FetchableTopicResponseBuilder()
                .topic("orders")
                .partitions(List.of(partition.build()));
        return new FetchResponseBuilder().responses(List.of(topic.build())).build();
    }
}

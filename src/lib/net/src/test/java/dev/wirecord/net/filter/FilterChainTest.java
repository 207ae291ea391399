package dev.wirecord.net.filter;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.entity.EntityMapper;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import dev.wirecord.kafka.ApiVersionsResponse_ApiVersionBuilder;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequestBuilder;
import dev.wirecord.kafka.ConsumerGroupHeartbeatResponse;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.ListGroupsRequestBuilder;
import dev.wirecord.kafka.ListGroupsResponseBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.RequestMetrics.Outcome;
import dev.wirecord.record.Records;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The chain alone, without sockets. */
class FilterChainTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();
    private static final Frames FRAMES = new Frames(REGISTRY);
    private static final InetSocketAddress CLIENT = InetSocketAddress.createUnresolved("client", 1);
    private static final HeartbeatRequest HEARTBEAT =
            new HeartbeatRequestBuilder().groupId("g").build();
    private static final HeartbeatResponse ALIVE = new HeartbeatResponseBuilder().build();
    private static final Filter PASS = (request, context, next) -> next.send(request);
    private static final Duration SHORT = Duration.ofMillis(40);

    private final List<Request> forwarded = new CopyOnWriteArrayList<>();

    private CompletionStage<Response> broker(Request request) {
        forwarded.add(request);
        if (request.apiKey() == ApiKeys.LIST_GROUPS) {
            return completedFuture(request.respond(
                    new ListGroupsResponseBuilder().throttleTimeMs(5).build()));
        }
        return completedFuture(request.expectsResponse() ? request.respond(ALIVE) : Response.none());
    }

    @Test
    void filtersSeeRequestsInOrderAndResponsesInReverse() throws Exception {
        FilterCall call = handle(frame(4, HEARTBEAT), append("1"), append("2"));

        assertEquals("g12", ((HeartbeatRequest) forwarded.get(0).body()).groupId());
        assertEquals(21, ((HeartbeatResponse) await(call.response()).body()).throttleTimeMs());
        assertEquals(Outcome.RESPONDED, call.outcome());
        await(call.released());
    }

    private static Filter append(String digit) {
        return Filter.of(
                HeartbeatRequest.class,
                (request, context, next) -> next.apply(HeartbeatRequestBuilder.from(request)
                                .groupId(request.groupId() + digit)
                                .build())
                        .thenApply(response -> HeartbeatResponseBuilder.from(response)
                                .throttleTimeMs(response.throttleTimeMs() * 10 + Integer.parseInt(digit))
                                .build()));
    }

    @Test
    void aRejectionReachesEarlierFiltersAsAResponse() throws Exception {
        Filter rejecting = Filter.of(
                HeartbeatRequest.class, (request, context, next) -> context.reject(KafkaError.FENCED_INSTANCE_ID));

        HeartbeatResponse response = (HeartbeatResponse)
                await(handle(frame(4, HEARTBEAT), append("1"), rejecting).response())
                        .body();

        assertEquals(82, response.errorCode());
        assertEquals(1, response.throttleTimeMs());
        assertEquals(List.of(), forwarded);
    }

    @Test
    void recordsStayInTheDirectBuffer() {
        ByteBuffer heap = frame(12, produce(0));
        ByteBuffer direct =
                ByteBuffer.allocateDirect(heap.remaining()).put(heap).flip();
        Filter retyping = Filter.of(
                ProduceRequest.class,
                (request, context, next) -> next.apply(
                        ProduceRequestBuilder.from(request).timeoutMs(1).build()));
        Filter renaming = (request, context, next) -> next.send(request.rename((type, name) -> "a." + name));

        handle(direct, retyping);
        handle(direct, renaming);
        direct.put(direct.limit() - 100, (byte) 42);

        for (Request request : forwarded) {
            ByteBuffer records = Arrays.stream(request.buffers())
                    .filter(ByteBuffer::isDirect)
                    .findFirst()
                    .orElseThrow();
            assertTrue(StandardCharsets.ISO_8859_1.decode(records).toString().contains("*"));
        }
        assertEquals(2, forwarded.size());
    }

    @Test
    void aTypedFilterGetsAnEmptyResponseForAcksZero() throws Exception {
        List<ProduceResponse> seen = new ArrayList<>();
        Filter filter = Filter.of(
                ProduceRequest.class,
                (request, context, next) -> next.apply(request).whenComplete((response, error) -> seen.add(response)));
        ByteBuffer frame = frame(12, produce(0));

        FilterCall call = handle(frame, filter);

        assertEquals(Response.none(), await(call.response()));
        assertEquals(Outcome.NO_RESPONSE, call.outcome());
        assertEquals(List.of(), seen.get(0).responses());
        assertArrayEquals(new ByteBuffer[] {frame}, forwarded.get(0).buffers());
    }

    @Test
    void ownRequestsPassLaterFiltersOnlyAndHoldTheConnection() throws Exception {
        List<String> seen = new ArrayList<>();
        CompletableFuture<Void> gate = new CompletableFuture<>();
        Filter asking = (request, context, next) -> context.send(new ListGroupsRequestBuilder().build(), 3)
                .thenAccept(groups -> seen.add("throttled " + groups.throttleTimeMs()))
                .thenCompose(done -> gate)
                .thenCompose(done -> next.send(request));
        FilterConnection connection =
                FilterChain.of(note("first", seen), asking, note("last", seen)).connect(CLIENT);

        FilterCall call = connection.handle(frame(4, HEARTBEAT), this::broker);

        assertFalse(call.forwarded().toCompletableFuture().isDone());
        assertThrows(IllegalStateException.class, () -> connection.handle(frame(4, HEARTBEAT), this::broker));
        gate.complete(null);
        await(call.forwarded());
        assertEquals(List.of("first 12 v4 app", "last 16 v3 app", "throttled 5", "last 12 v4 app"), seen);
        assertEquals(
                List.of(-1, 7), forwarded.stream().map(Request::correlationId).toList());
    }

    private static Filter note(String name, List<String> seen) {
        return (request, context, next) -> {
            seen.add(name + " " + request.apiKey() + " v" + context.apiVersion() + " " + context.clientId());
            return next.send(request);
        };
    }

    @SuppressWarnings("NullAway") // returning null is one of the bugs
    static Stream<Filter> brokenFilters() {
        return Stream.of(
                (request, context, next) -> {
                    throw new IllegalStateException("bug");
                },
                (request, context, next) -> {
                    throw new AssertionError("bug");
                },
                (request, context, next) -> null,
                (request, context, next) -> completedFuture(null),
                (request, context, next) -> completedFuture(Response.none()),
                (request, context, next) -> CompletableFuture.failedFuture(new Exception("bug")),
                (request, context, next) -> next.send(request.withBody("not a request")),
                (request, context, next) -> context.reject(KafkaError.NONE),
                Filter.of(HeartbeatRequest.class, (request, context, next) -> completedFuture(null)),
                Filter.authorize((type, name, context) -> null));
    }

    @ParameterizedTest
    @MethodSource("brokenFilters")
    void aBrokenFilterForwardsNothing(Filter broken) throws Exception {
        FilterCall call = handle(frame(4, HEARTBEAT), broken);

        assertEquals(-1, ((HeartbeatResponse) await(call.response()).body()).errorCode());
        assertEquals(Outcome.FAILED, call.outcome());
        assertEquals(List.of(), forwarded);
        await(call.released());
    }

    @Test
    void aFailureAfterForwardingHidesTheBrokersResponse() throws Exception {
        Filter broken = (request, context, next) -> next.send(request).thenApply(response -> {
            throw new IllegalStateException("bug");
        });

        assertEquals(
                -1,
                ((HeartbeatResponse) await(handle(frame(4, HEARTBEAT), broken).response())
                                .body())
                        .errorCode());
    }

    @Test
    void aCachedResponseIsNotSentForAnotherRequest() throws Exception {
        Response cached = await(handle(frame(3, HEARTBEAT), PASS).response());

        FilterCall call = handle(frame(4, HEARTBEAT), (request, context, next) -> completedFuture(cached));

        assertEquals(Outcome.FAILED, call.outcome());
    }

    static Stream<ByteBuffer> uninspectableFrames() {
        byte[] token = "\0alice\0secret-password".getBytes(StandardCharsets.UTF_8);
        ByteBuffer truncated = frame(4, HEARTBEAT);
        return Stream.of(
                frame(4, HEARTBEAT).putShort(4, (short) 999),
                frame(4, HEARTBEAT).putShort(6, (short) 30),
                frame(4, HEARTBEAT).putShort(6, (short) -1),
                frame(4, HEARTBEAT).putShort(12, (short) 3000),
                truncated.limit(truncated.limit() - 3).putInt(0, truncated.limit() - 4),
                ByteBuffer.allocate(6).putInt(0, 2),
                ByteBuffer.allocate(4 + token.length)
                        .putInt(token.length)
                        .put(token)
                        .flip());
    }

    @ParameterizedTest
    @MethodSource("uninspectableFrames")
    void whatAFilterCannotReadClosesTheConnection(ByteBuffer frame) throws Exception {
        for (Filter filter : List.of(append("1"), Filter.authorize((type, name, context) -> KafkaError.NONE))) {
            FilterCall call = handle(frame, filter);

            assertTrue(await(call.response()).isDisconnect());
            assertEquals(Outcome.FAILED, call.outcome());
            await(call.released());
        }
        assertEquals(List.of(), forwarded);
    }

    @Test
    void aNameThatOnlyTheEntityWalkRejectsClosesTheConnection() throws Exception {
        // Kafka reads invalid UTF-8 as U+FFFD.
        ByteBuffer frame = frame(0, HEARTBEAT);
        frame.put(
                StandardCharsets.ISO_8859_1.decode(frame.duplicate()).toString().indexOf('g'), (byte) 0xff);

        FilterCall call = handle(frame, Filter.authorize((type, name, context) -> KafkaError.NONE));

        assertTrue(await(call.response()).isDisconnect());
        assertEquals(Outcome.FAILED, call.outcome());
        assertEquals(List.of(), forwarded);
    }

    @Test
    void aSecondFrameCannotHideBehindTheFirst() {
        ByteBuffer two = ByteBuffer.allocate(100)
                .put(frame(4, HEARTBEAT))
                .put(frame(4, HEARTBEAT))
                .flip();

        assertThrows(IllegalArgumentException.class, () -> handle(two, PASS));
    }

    @Test
    void aRegexIsRejectedUnlessTheMapperHandlesIt() throws Exception {
        ByteBuffer frame = frame(
                1,
                new ConsumerGroupHeartbeatRequestBuilder()
                        .groupId("g")
                        .subscribedTopicRegex(".*")
                        .build());
        EntityMapper prefix = (type, name) -> "a." + name;

        for (Filter filter : List.<Filter>of(
                (request, context, next) -> next.send(request.rename(prefix)),
                Filter.authorize((type, name, context) -> KafkaError.NONE))) {
            Object response = await(handle(frame, filter).response()).body();

            assertEquals(44, ((ConsumerGroupHeartbeatResponse) response).errorCode());
        }
        assertEquals(List.of(), forwarded);
    }

    @Test
    void onlyKnownApisAndVersionsAreAdvertised() throws Exception {
        ApiVersionsResponse offer = new ApiVersionsResponseBuilder()
                .apiKeys(List.of(api(0, 0, 99), api(1, 0, 12), api(12, 50, 60), api(999, 0, 1)))
                .build();

        FilterCall call = FilterChain.of(PASS)
                .connect(CLIENT)
                .handle(
                        frame(3, new ApiVersionsRequestBuilder().build()),
                        request -> completedFuture(request.respond(offer)));

        // Kafka 4.4 has Produce up to v13, and Fetch from v4.
        assertEquals(
                List.of(api(0, 0, 13), api(1, 4, 12)),
                ((ApiVersionsResponse) await(call.response()).body()).apiKeys());
    }

    private static ApiVersionsResponse.ApiVersion api(int key, int min, int max) {
        return new ApiVersionsResponse_ApiVersionBuilder()
                .apiKey((short) key)
                .minVersion((short) min)
                .maxVersion((short) max)
                .build();
    }

    @Test
    void aNewerApiVersionsRequestIsToldWhichVersionToUse() throws Exception {
        ByteBuffer frame = frame(3, new ApiVersionsRequestBuilder().build()).putShort(6, (short) 20);

        ByteBuffer response = await(handle(frame, PASS).response()).buffers()[0];

        // KIP-511: correlation id, UNSUPPORTED_VERSION and one API in the layout of v0.
        assertEquals(
                List.of(16, 7, 35, 1, 18),
                List.of(response.getInt(), response.getInt(), (int) response.getShort(), response.getInt(), (int)
                        response.getShort()));
        assertEquals(List.of(), forwarded);
    }

    @Test
    void afterATimeoutTheRequestIsNeverForwarded() throws Exception {
        CompletableFuture<Void> gate = new CompletableFuture<>();
        List<CompletionStage<Response>> late = new ArrayList<>();
        Filter slow = (request, context, next) -> {
            late.add(gate.thenCompose(open -> next.send(request)));
            return late.get(late.size() - 1);
        };
        FilterConnection connection =
                FilterChain.of(slow, PASS).withTimeout(SHORT).connect(CLIENT);

        // Twice, because the timer stops while a connection has no calls.
        for (int i = 0; i < 2; i++) {
            FilterCall call = connection.handle(frame(4, HEARTBEAT), this::broker);

            assertEquals(7, ((HeartbeatResponse) await(call.response()).body()).errorCode());
            assertEquals(Outcome.TIMED_OUT, call.outcome());
            await(call.forwarded());
            assertFalse(call.released().toCompletableFuture().isDone());
            if (i == 1) {
                gate.complete(null);
                await(call.released());
            }
        }
        assertThrows(ExecutionException.class, () -> await(late.get(1)));
        assertEquals(List.of(), forwarded);
    }

    @Test
    void theBrokersTimeDoesNotCountButTheResponseSideDoes() throws Exception {
        Filter stuck = (request, context, next) ->
                next.send(request).thenCompose(response -> new CompletableFuture<Response>());
        CompletableFuture<Void> longPoll = new CompletableFuture<>();
        FilterConnection connection =
                FilterChain.of(stuck).withTimeout(Duration.ofMillis(500)).connect(CLIENT);
        await(handle(frame(4, HEARTBEAT), PASS).response());

        FilterCall waiting =
                connection.handle(frame(4, HEARTBEAT), request -> longPoll.thenCompose(done -> broker(request)));
        FilterCall later = connection.handle(frame(4, HEARTBEAT), this::broker);

        await(later.response());
        assertEquals(Outcome.TIMED_OUT, later.outcome());
        assertFalse(waiting.response().toCompletableFuture().isDone());
        longPoll.complete(null);
        await(waiting.response());
        assertEquals(Outcome.TIMED_OUT, waiting.outcome());
    }

    @Test
    void closingEndsCallsAndALostStageReleasesItsBuffers() throws Exception {
        FilterConnection connection = FilterChain.of((request, context, next) -> new CompletableFuture<>())
                .connect(CLIENT);
        FilterCall call = connection.handle(frame(4, HEARTBEAT), this::broker);

        connection.close();

        assertTrue(await(call.response()).isDisconnect());
        assertTrue(await(connection.handle(frame(4, HEARTBEAT), this::broker).response())
                .isDisconnect());
        Await.until("the buffers are released", () -> {
            System.gc();
            return call.released().toCompletableFuture().isDone();
        });
    }

    @Test
    void aLaterFilterKeepsItsBuffersWhenAnEarlierOneStopsWaiting() throws Exception {
        CompletableFuture<Response> slow = new CompletableFuture<>();
        Filter impatient = (request, context, next) -> {
            // What completeOnTimeout does.
            CompletableFuture<Response> response = next.send(request).toCompletableFuture();
            response.complete(request.respond(ALIVE));
            return response;
        };

        FilterCall call = handle(frame(4, HEARTBEAT), impatient, (request, context, next) -> slow);

        assertEquals(ALIVE, await(call.response()).body());
        assertFalse(call.released().toCompletableFuture().isDone());
        slow.complete(Response.disconnect());
        await(call.released());
    }

    @Test
    void invalidConfigsAreRejected() {
        assertEquals(
                "timeout must be positive, but was PT0S",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> FilterChain.of().withTimeout(Duration.ZERO))
                        .getMessage());
        Filter unknown = Filter.of(String.class, String.class, (request, context, next) -> next.apply(request));
        assertThrows(UnknownApiException.class, () -> FilterChain.of(unknown).withRegistry(REGISTRY));
        Filter mismatched = Filter.of(
                HeartbeatRequest.class, ProduceResponse.class, (request, context, next) -> next.apply(request));
        assertEquals(
                "responseType must be dev.wirecord.kafka.HeartbeatResponse, but was dev.wirecord.kafka.ProduceResponse",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> FilterChain.of(mismatched).withRegistry(REGISTRY))
                        .getMessage());
    }

    private FilterCall handle(ByteBuffer frame, Filter... filters) {
        return FilterChain.of(filters).withRegistry(REGISTRY).connect(CLIENT).handle(frame, this::broker);
    }

    private static ProduceRequest produce(int acks) {
        return new ProduceRequestBuilder()
                .acks((short) acks)
                .topicData(List.of(new ProduceRequest_TopicProduceDataBuilder()
                        .name("t")
                        .partitionData(List.of(new ProduceRequest_PartitionProduceDataBuilder()
                                .records(Records.of(new byte[100_000]))
                                .build()))
                        .build()))
                .build();
    }

    private static ByteBuffer frame(int version, Object request) {
        int apiKey = REGISTRY.codec(request.getClass()).apiKey();
        return ByteBuffer.wrap(FRAMES.encodeRequest(new RequestHeader(apiKey, version, 7, "app"), request));
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(20, SECONDS);
    }
}

package dev.wirecord.net.filter;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseTopicBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Also without idempotence, no batch overtakes one with a retriable error that does not come from the broker. */
class ProduceRetryTest {

    private static final UUID KNOWN = new UUID(1, 1);
    private static final UUID UNKNOWN = new UUID(2, 2);
    private static final Records HEALTHY =
            new RecordBatchBuilder().append(1, null, new byte[100]).build();
    private static final Records LATER =
            new RecordBatchBuilder().append(2, null, new byte[100]).build();

    private final List<Integer> forwarded = new CopyOnWriteArrayList<>();

    static Stream<Named<Filter>> retriableFailures() {
        RecordMapper same = (topic, record, context) -> record;
        Filter corrupt = (request, context, next) -> {
            Records.of(new byte[100]).forEach(RecordBatch::requireValid);
            return next.send(request);
        };
        return Stream.of(
                Named.of("a timeout", (request, context, next) -> new CompletableFuture<>()),
                Named.of("a rejection", (request, context, next) -> context.reject(KafkaError.NOT_LEADER_OR_FOLLOWER)),
                Named.of("a corrupt batch", corrupt),
                Named.of(
                        "a typed filter's response",
                        Filter.of(
                                ProduceRequest.class,
                                (request, context, next) -> completedFuture(new ErrorResponses(CodecRegistry.load())
                                        .create(request, 13, KafkaError.REQUEST_TIMED_OUT)
                                        .orElseThrow()))),
                Named.of(
                        "a failed lookup",
                        (request, context, next) ->
                                context.topicNames(List.of(new UUID(3, 3))).thenCompose(names -> next.send(request))),
                Named.of(
                        "an id that a policy cannot resolve",
                        Filter.authorize((type, name, context) -> KafkaError.NONE)),
                Named.of("an id that a record filter cannot resolve", Filter.records(topic -> true, same, same)));
    }

    @ParameterizedTest
    @MethodSource("retriableFailures")
    @Tag("slow")
    void anotherBatchAfterARetriableErrorClosesTheConnection(Filter failing) throws Exception {
        List<Response> responses = pipeline(failing, produce(2, LATER, UNKNOWN), produce(3, HEALTHY, KNOWN));

        List<KafkaError> errors = ((ProduceResponse) responses.get(0).body())
                .responses().stream()
                        .map(topic -> KafkaError.of(
                                        topic.partitionResponses().get(0).errorCode())
                                .orElseThrow())
                        .toList();
        assertTrue(errors.stream().anyMatch(KafkaError::isRetriable), errors::toString);
        assertTrue(responses.get(1).isDisconnect() && responses.get(2).isDisconnect());
        assertFalse(forwarded.contains(2) || forwarded.contains(3));
    }

    @Test
    void theRetryAndWhatFollowsItPass() throws Exception {
        pipeline(
                (request, context, next) -> context.reject(KafkaError.NOT_LEADER_OR_FOLLOWER),
                produce(2, HEALTHY, KNOWN),
                produce(3, LATER, KNOWN));

        assertEquals(List.of(2, 3), forwarded);
    }

    @Test
    void otherTopicsPassAndLeaveTheRetryPending() throws Exception {
        List<Response> responses = pipeline(
                (request, context, next) -> context.reject(KafkaError.NOT_LEADER_OR_FOLLOWER),
                produce(2, LATER, new UUID(4, 4)),
                produce(3, LATER, KNOWN));

        assertEquals(List.of(2), forwarded);
        assertTrue(responses.get(2).isDisconnect());
    }

    @Test
    void aFinalErrorLeavesTheConnectionOpen() throws Exception {
        List<Response> responses = pipeline(
                (request, context, next) -> context.reject(KafkaError.POLICY_VIOLATION), produce(2, LATER, KNOWN));

        assertFalse(responses.get(0).closesConnection());
        assertEquals(List.of(2), forwarded);
    }

    /** Hands in a request that meets the filter, and the next one before the broker has responded. */
    private List<Response> pipeline(Filter failing, ByteBuffer... later) throws Exception {
        Filter first = (request, context, next) ->
                request.correlationId() == 1 ? failing.filter(request, context, next) : next.send(request);
        CompletableFuture<Boolean> gate = new CompletableFuture<>();
        Next broker = request -> request.apiKey() == ApiKeys.METADATA
                ? lookUp(request)
                : store(request).thenCombine(gate, (response, open) -> response);
        try (FilterConnection connection = FilterChain.of(first)
                .withTimeout(Duration.ofSeconds(2))
                .connect(InetSocketAddress.createUnresolved("client", 1))) {
            List<FilterCall> calls =
                    new ArrayList<>(List.of(connection.handle(produce(1, HEALTHY, KNOWN, UNKNOWN), broker)));
            for (ByteBuffer frame : later) {
                await(calls.get(calls.size() - 1).forwarded());
                calls.add(connection.handle(frame, broker));
                gate.complete(true);
            }
            List<Response> responses = new ArrayList<>();
            for (FilterCall call : calls) {
                responses.add(await(call.response()));
            }
            return responses;
        }
    }

    private static CompletionStage<Response> lookUp(Request request) {
        if (!Objects.requireNonNull(((MetadataRequest) request.body()).topics()).stream()
                .anyMatch(topic -> topic.topicId().equals(KNOWN))) {
            return CompletableFuture.failedFuture(new IllegalStateException("no metadata"));
        }
        return completedFuture(request.respond(new MetadataResponseBuilder()
                .topics(List.of(new MetadataResponse_MetadataResponseTopicBuilder()
                        .topicId(KNOWN)
                        .name("orders")
                        .build()))
                .build()));
    }

    private CompletionStage<Response> store(Request request) {
        forwarded.add(request.correlationId());
        return completedFuture(request.respond(new ProduceResponseBuilder().build()));
    }

    private static ByteBuffer produce(int correlationId, Records batch, UUID... topics) {
        ProduceRequest request = new ProduceRequestBuilder()
                .acks((short) -1)
                .topicData(Stream.of(topics)
                        .map(id -> new ProduceRequest_TopicProduceDataBuilder()
                                .topicId(id)
                                .partitionData(List.of(new ProduceRequest_PartitionProduceDataBuilder()
                                        .records(batch)
                                        .build()))
                                .build())
                        .toList())
                .build();
        return ByteBuffer.wrap(
                new Frames(CodecRegistry.load()).encodeRequest(new RequestHeader(0, 13, correlationId, "c"), request));
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}

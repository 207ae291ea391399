package dev.wirecord.net.filter;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import dev.wirecord.kafka.EndTxnRequestBuilder;
import dev.wirecord.kafka.EndTxnResponseBuilder;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.LeaveGroupRequest;
import dev.wirecord.kafka.ListGroupsRequest;
import dev.wirecord.kafka.ListGroupsRequestBuilder;
import dev.wirecord.kafka.ListGroupsResponseBuilder;
import dev.wirecord.support.Allocation;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A request skips the handlers of other APIs, and no other filter. */
class OtherHandlersTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();
    private static final Frames FRAMES = new Frames(REGISTRY);
    private static final HeartbeatRequest HEARTBEAT = new HeartbeatRequestBuilder().build();
    private static final HeartbeatResponse ALIVE = new HeartbeatResponseBuilder().build();

    private static final Filter HEARTBEATS =
            Filter.serve(HeartbeatRequest.class, (request, context) -> completedFuture(ALIVE));
    private static final Filter LISTS = Filter.serve(
            ListGroupsRequest.class,
            (request, context) -> completedFuture(
                    new ListGroupsResponseBuilder().throttleTimeMs(5).build()));
    private static final Filter LEAVES =
            Filter.serve(LeaveGroupRequest.class, (request, context) -> context.reject(KafkaError.NOT_COORDINATOR));

    private final List<String> seenBy = new ArrayList<>();

    @Test
    void theHandlersBeforeItsOwnAllocateNothingForACall() {
        List<Filter> many = new ArrayList<>();
        for (int apiKey = ApiKeys.DESCRIBE_ACLS; apiKey < ApiKeys.SASL_AUTHENTICATE; apiKey++) {
            many.add(Filter.serve(
                    REGISTRY.request(apiKey).recordType(),
                    REGISTRY.response(apiKey).recordType(),
                    (request, context) -> context.reject(KafkaError.POLICY_VIOLATION)));
        }
        many.add(HEARTBEATS);

        long alone = bytesPerHeartbeat(List.of(HEARTBEATS));
        long behindOthers = bytesPerHeartbeat(many);

        // The margin covers what the JIT compiles in between. One more step of the chain allocates more.
        assertTrue(behindOthers < alone + 300, behindOthers + " bytes instead of " + alone);
    }

    @Test
    void filtersBetweenHandlersSeeEveryRequestThatNoEarlierHandlerTakes() {
        try (FilterConnection client =
                connect(List.of(LEAVES, observer("a"), LISTS, observer("b"), HEARTBEATS, observer("c")))) {
            assertEquals(ALIVE, call(client, HEARTBEAT));
            assertEquals(List.of("a", "b"), seenBy);

            seenBy.clear();
            call(client, new EndTxnRequestBuilder().build());
            assertEquals(List.of("a", "b", "c", "upstream"), seenBy);
        }
    }

    @Test
    void aRequestWithoutAHandlerGoesUpstream() {
        try (FilterConnection client = connect(List.of(LEAVES, LISTS, HEARTBEATS))) {
            assertEquals(new EndTxnResponseBuilder().build(), call(client, new EndTxnRequestBuilder().build()));
            assertEquals(List.of("upstream"), seenBy);
        }
    }

    @Test
    void theOwnRequestOfAFilterReachesTheHandlerOfItsApi() {
        Filter listsFirst = Filter.of(
                HeartbeatRequest.class,
                (request, context, next) -> context.send(new ListGroupsRequestBuilder().build(), 2)
                        .thenCompose(groups -> {
                            seenBy.add("throttled for " + groups.throttleTimeMs());
                            return next.apply(request);
                        }));
        try (FilterConnection client = connect(List.of(listsFirst, LEAVES, HEARTBEATS, LISTS))) {
            assertEquals(ALIVE, call(client, HEARTBEAT));
            assertEquals(List.of("throttled for 5"), seenBy);
        }
    }

    @Test
    void everyHandlerAdvertisesItsApi() {
        try (FilterConnection client = connect(List.of(LEAVES, LISTS, HEARTBEATS))) {
            var offer = (ApiVersionsResponse) call(client, new ApiVersionsRequestBuilder().build());

            assertEquals(
                    List.of(ApiKeys.HEARTBEAT, ApiKeys.LEAVE_GROUP, ApiKeys.LIST_GROUPS),
                    offer.apiKeys().stream()
                            .map(api -> (int) api.apiKey())
                            .sorted()
                            .toList());
        }
    }

    private long bytesPerHeartbeat(List<Filter> filters) {
        try (FilterConnection client = connect(filters)) {
            int calls = 100;
            return Allocation.of(() -> {
                        for (int i = 0; i < calls; i++) {
                            assertEquals(ALIVE, call(client, HEARTBEAT));
                        }
                    })
                    / calls;
        }
    }

    private Filter observer(String name) {
        return (request, context, next) -> {
            seenBy.add(name);
            return next.send(request);
        };
    }

    private static FilterConnection connect(List<Filter> filters) {
        return FilterChain.of(filters).withRegistry(REGISTRY).connect(InetSocketAddress.createUnresolved("client", 1));
    }

    private Object call(FilterConnection client, Object request) {
        RequestHeader header =
                new RequestHeader(REGISTRY.codec(request.getClass()).apiKey(), 2, 7, "app");
        return client.handle(ByteBuffer.wrap(FRAMES.encodeRequest(header, request)), this::upstream)
                .response()
                .toCompletableFuture()
                .orTimeout(20, TimeUnit.SECONDS)
                .join()
                .body();
    }

    private CompletionStage<Response> upstream(Request request) {
        seenBy.add("upstream");
        return completedFuture(request.respond(
                request.apiKey() == ApiKeys.API_VERSIONS
                        ? new ApiVersionsResponseBuilder().build()
                        : new EndTxnResponseBuilder().build()));
    }
}

package dev.wirecord.net.filter;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequest.FetchTopic;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.FetchRequest_FetchTopicBuilder;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.FetchResponse.FetchableTopicResponse;
import dev.wirecord.kafka.FetchResponse.PartitionData;
import dev.wirecord.kafka.FetchResponseBuilder;
import dev.wirecord.kafka.FetchResponse_FetchableTopicResponseBuilder;
import dev.wirecord.kafka.FetchResponse_PartitionDataBuilder;
import dev.wirecord.record.Records;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** How the record filter sizes Fetch requests, without sockets. {@code RecordFilterBacklogTest} uses a real broker. */
class FetchSizeTest {

    private static final Frames FRAMES = new Frames(CodecRegistry.load());
    private static final int CLIENT_MAX_BYTES = 50 << 20;

    private static final SimpleRecord RECORD = new SimpleRecord(0, new byte[1000]);
    private static final Records PLAIN = batch(Compression.NONE);
    private static final Records COMPRESSED = batch(Compression.gzip().build());

    /** Exactly four batches fit. */
    private static final int LIMIT = 4 * PLAIN.sizeInBytes();

    private static final FetchTopic ORDERS = topic("orders", 10);

    private final List<FetchRequest> forwarded = new ArrayList<>();

    private boolean mapperFails;
    private Records stored = COMPRESSED;
    private @Nullable FetchResponse nextResponse;
    private UnaryOperator<Response> laterFilter = UnaryOperator.identity();

    private final RecordFilter filter = Filter.records(
                    topic -> topic.startsWith("orders"), RecordMapper.unchanged(), (topic, record, context) -> {
                        if (mapperFails) {
                            throw new RecordRejectedException("unreadable");
                        }
                        return record;
                    })
            .withMaxUncompressedBytes(LIMIT);

    private FilterConnection connection = connect(filter);

    @Test
    void lowersFetchesToTheCompressedSizeThatFitted() throws Exception {
        for (int i = 0; i < 3; i++) {
            assertEquals(4, withRecords(fetch(request(ORDERS))).size());
        }

        int fitted = 4 * COMPRESSED.sizeInBytes();
        assertEquals(List.of(CLIENT_MAX_BYTES, fitted, fitted), forwardedMaxBytes());
    }

    @Test
    void doesNotChangeRequestsWhileResponsesFit() throws Exception {
        FetchRequestBuilder request = request(topic("orders", 3));

        fetch(request);
        fetch(request);

        assertEquals(List.of(request.build(), request.build()), forwarded);
    }

    @Test
    void scalesUpAfterAResponseThatUsedPartOfTheLimit() throws Exception {
        fetch(request(ORDERS));
        fetch(request(topic("orders", 2)));
        fetch(request(ORDERS));

        assertEquals(4 * COMPRESSED.sizeInBytes(), lastForwarded().maxBytes());
    }

    @Test
    void stopsLoweringOnceTheConsumerHasCaughtUp() throws Exception {
        fetch(request(ORDERS));
        stored = Records.EMPTY;
        fetch(request(ORDERS));
        fetch(request(ORDERS));

        assertEquals(request(ORDERS).build(), lastForwarded());
    }

    @Test
    void staysLoweredAfterThrottledResponses() throws Exception {
        fetch(request(ORDERS));
        fetchAndGet(new FetchResponseBuilder().throttleTimeMs(100));
        fetchAndGet(new FetchResponseBuilder().throttleTimeMs(100));
        fetch(request(ORDERS));

        int fitted = 4 * COMPRESSED.sizeInBytes();
        assertEquals(List.of(CLIENT_MAX_BYTES, fitted, fitted, fitted), forwardedMaxBytes());
    }

    @Test
    void staysLoweredAfterTheBrokerHasEvictedTheFetchSession() throws Exception {
        fetch(request(ORDERS));
        fetchAndGet(new FetchResponseBuilder().errorCode(Errors.FETCH_SESSION_ID_NOT_FOUND.code()));
        fetch(request(ORDERS));

        assertEquals(4 * COMPRESSED.sizeInBytes(), lastForwarded().maxBytes());
    }

    @Test
    void staysBetweenTheMinBytesAndMaxBytesOfTheClient() throws Exception {
        int threeBatches = 3 * COMPRESSED.sizeInBytes();

        fetch(request(ORDERS));
        fetch(request(ORDERS).minBytes(LIMIT));
        fetch(request(ORDERS).maxBytes(threeBatches));

        assertEquals(List.of(CLIENT_MAX_BYTES, LIMIT, threeBatches), forwardedMaxBytes());
    }

    @Test
    void keepsTheSizeForEachConnection() throws Exception {
        FilterChain chain = FilterChain.of(filter);
        connection = chain.connect(InetSocketAddress.createUnresolved("first", 1));
        fetch(request(ORDERS));
        connection = chain.connect(InetSocketAddress.createUnresolved("second", 1));
        fetch(request(ORDERS));

        assertEquals(CLIENT_MAX_BYTES, lastForwarded().maxBytes());
    }

    @Test
    void servesEveryPartitionWithoutASessionAndKeepsTheOrderOfTheResponse() throws Exception {
        FetchRequestBuilder request = request(topic("orders-b", 5), topic("orders-a", 5));
        List<String> requested = partitions(fetch(request));

        // The probability that a given partition is missed 200 times is 0.6 to the power of 200.
        Set<String> served = new HashSet<>();
        for (int i = 0; i < 200; i++) {
            FetchResponse response = fetch(request);
            assertEquals(requested, partitions(response));
            served.addAll(withRecords(response));
        }

        assertEquals(Set.copyOf(requested), served);
    }

    @Test
    void keepsTheOrderOfAnIncrementalFetch() throws Exception {
        FetchRequestBuilder incremental = request(ORDERS).sessionId(7).sessionEpoch(1);

        fetch(request(ORDERS));
        fetch(incremental);

        assertEquals(incremental.maxBytes(4 * COMPRESSED.sizeInBytes()).build(), lastForwarded());
    }

    @Test
    void deliversAnUnselectedTopicInEveryResponse() throws Exception {
        for (int i = 0; i < 20; i++) {
            assertTrue(withRecords(fetch(request(ORDERS, topic("live", 1)))).contains("live-0"));
        }
    }

    @Test
    void remembersAnUnselectedTopicThatLaterResponsesOmit() throws Exception {
        fetch(request(topic("live", 1)));
        fetch(request(ORDERS));
        fetch(request(ORDERS));

        assertEquals(CLIENT_MAX_BYTES, lastForwarded().maxBytes());
    }

    @Test
    void aFailedPartitionEndsTheLoweringWithoutDelayingTheOthers() throws Exception {
        fetch(request(ORDERS));
        mapperFails = true;

        // A backoff would complete the response later, on a timer.
        assertTrue(send(request(ORDERS).maxWaitMs(500)).isDone());
        mapperFails = false;
        fetch(request(ORDERS));

        assertEquals(CLIENT_MAX_BYTES, lastForwarded().maxBytes());
    }

    @Test
    void aLoweredFetchStillClosesTheConnection() throws Exception {
        fetch(request(ORDERS));
        laterFilter = Response::thenDisconnect;
        assertTrue(await(send(request(ORDERS))).closesConnection());

        laterFilter = response -> Response.disconnect();
        assertTrue(await(send(request(ORDERS))).isDisconnect());
    }

    @Test
    void acceptsACustomContextForUnselectedTopics() throws Exception {
        connection = connect((request, context, next) -> filter.filter(request, delegate(context), next));

        FetchResponse response = fetch(request(topic("live", 1)));

        assertEquals(Errors.NONE.code(), response.errorCode());
        assertFalse(withRecords(response).isEmpty());
    }

    private static FilterContext delegate(FilterContext context) {
        return (FilterContext) Proxy.newProxyInstance(
                FilterContext.class.getClassLoader(),
                new Class<?>[] {FilterContext.class},
                (proxy, method, arguments) -> method.invoke(context, arguments));
    }

    private static FilterConnection connect(Filter filter) {
        return FilterChain.of(filter).connect(InetSocketAddress.createUnresolved("client", 1));
    }

    private FetchResponse fetch(FetchRequestBuilder request) throws Exception {
        return (FetchResponse) await(send(request)).body();
    }

    /** Sends a fetch to which the broker returns the given response instead of its records. */
    private void fetchAndGet(FetchResponseBuilder response) throws Exception {
        nextResponse = response.build();
        fetch(request(ORDERS));
    }

    private static Response await(CompletableFuture<Response> response) throws Exception {
        return response.get(60, TimeUnit.SECONDS);
    }

    private CompletableFuture<Response> send(FetchRequestBuilder request) {
        byte[] frame = FRAMES.encodeRequest(new RequestHeader(ApiKeys.FETCH, 12, 1, "billing"), request.build());
        return connection
                .handle(ByteBuffer.wrap(frame), this::broker)
                .response()
                .toCompletableFuture();
    }

    /** Returns one batch for each partition in the order of the request, until MaxBytes is reached (KIP-74). */
    private CompletionStage<Response> broker(Request request) {
        FetchRequest fetch = (FetchRequest) request.body();
        forwarded.add(fetch);
        FetchResponse replacement = nextResponse;
        if (replacement != null) {
            nextResponse = null;
            return completedFuture(request.respond(replacement));
        }
        int remaining = Math.max(fetch.maxBytes(), stored.sizeInBytes());
        List<FetchableTopicResponse> topics = new ArrayList<>();
        for (FetchTopic topic : fetch.topics()) {
            List<PartitionData> partitions = new ArrayList<>();
            for (FetchRequest.FetchPartition partition : topic.partitions()) {
                remaining -= stored.sizeInBytes();
                partitions.add(new FetchResponse_PartitionDataBuilder()
                        .partitionIndex(partition.partition())
                        .records(remaining >= 0 ? stored : Records.EMPTY)
                        .build());
            }
            topics.add(new FetchResponse_FetchableTopicResponseBuilder()
                    .topic(topic.topic())
                    .partitions(partitions)
                    .build());
        }
        return completedFuture(laterFilter.apply(
                request.respond(new FetchResponseBuilder().responses(topics).build())));
    }

    private FetchRequest lastForwarded() {
        return forwarded.get(forwarded.size() - 1);
    }

    private List<Integer> forwardedMaxBytes() {
        return forwarded.stream().map(FetchRequest::maxBytes).toList();
    }

    private static FetchRequestBuilder request(FetchTopic... topics) {
        return new FetchRequestBuilder().minBytes(1).maxBytes(CLIENT_MAX_BYTES).topics(List.of(topics));
    }

    /** Lists the partitions in descending order, which sorting by index would not restore. */
    private static FetchTopic topic(String name, int partitions) {
        return new FetchRequest_FetchTopicBuilder()
                .topic(name)
                .partitions(IntStream.range(0, partitions)
                        .mapToObj(i -> new FetchRequest_FetchPartitionBuilder()
                                .partition(partitions - 1 - i)
                                .build())
                        .toList())
                .build();
    }

    private static List<String> partitions(FetchResponse response) {
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream().map(partition -> name(topic, partition)))
                .toList();
    }

    private static List<String> withRecords(FetchResponse response) {
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> !Records.EMPTY.equals(partition.records()))
                        .map(partition -> name(topic, partition)))
                .toList();
    }

    private static String name(FetchableTopicResponse topic, PartitionData partition) {
        return topic.topic() + "-" + partition.partitionIndex();
    }

    private static Records batch(Compression compression) {
        return Records.of(MemoryRecords.withRecords(compression, RECORD).buffer());
    }
}

package dev.wirecord.net.filter;

import static java.util.Collections.nCopies;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.DescribeGroupsRequestBuilder;
import dev.wirecord.kafka.DescribeGroupsResponse;
import dev.wirecord.kafka.DescribeTransactionsRequestBuilder;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseTopicBuilder;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.OffsetCommitRequestBuilder;
import dev.wirecord.kafka.OffsetCommitRequest_OffsetCommitRequestPartitionBuilder;
import dev.wirecord.kafka.OffsetCommitRequest_OffsetCommitRequestTopicBuilder;
import dev.wirecord.kafka.OffsetCommitResponse;
import dev.wirecord.kafka.OffsetCommitResponseBuilder;
import dev.wirecord.kafka.OffsetCommitResponse_OffsetCommitResponseTopicBuilder;
import dev.wirecord.kafka.ShareFetchRequestBuilder;
import dev.wirecord.kafka.ShareFetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.ShareFetchRequest_FetchTopicBuilder;
import dev.wirecord.kafka.ShareFetchResponse;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What one request of a client can make the chain allocate. */
class FilterMemoryTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();
    private static final Frames FRAMES = new Frames(REGISTRY);
    private static final Filter PASS = (request, context, next) -> next.send(request);
    private static final Filter REJECT = (request, context, next) -> context.reject(KafkaError.POLICY_VIOLATION);
    private static final Filter DENY_SECRET = Filter.authorize(
            (type, name, context) -> name.equals("secret") ? KafkaError.TOPIC_AUTHORIZATION_FAILED : KafkaError.NONE);
    private static final Filter TYPED =
            Filter.of(OffsetCommitRequest.class, (request, context, next) -> next.apply(request));

    private static final Next BROKER = request -> completedFuture(request.respond(new OffsetCommitResponseBuilder()
            .topics(List.of(new OffsetCommitResponse_OffsetCommitResponseTopicBuilder()
                    .name("open")
                    .build()))
            .build()));

    static Stream<Filter> rejectingFilters() {
        return Stream.of(REJECT, DENY_SECRET);
    }

    @ParameterizedTest
    @MethodSource("rejectingFilters")
    void aRejectionAllocatesASmallMultipleOfTheRequest(Filter filter) {
        handle(filter, commit(1), BROKER);
        byte[] frame = commit(30_000);

        long before = allocatedBytes();
        Response response = handle(filter, frame, BROKER);
        long allocated = allocatedBytes() - before;

        assertTrue(allocated < 10L * frame.length, allocated + " bytes for a frame of " + frame.length);
        var secret = ((OffsetCommitResponse) response.body()).topics().get(1);
        assertEquals("secret", secret.name());
        assertEquals(
                30_000,
                secret.partitions().stream()
                        .filter(each -> each.errorCode() != 0)
                        .count());
    }

    @Test
    void theErrorAfterAnExceptionAllocatesASmallMultipleOfTheRequest() {
        Filter failing = (request, context, next) -> CompletableFuture.failedFuture(new IllegalStateException("bug"));
        byte[] frame = frame(
                5,
                new DescribeGroupsRequestBuilder()
                        .groups(nCopies(30_000, "a-group-of-consumers"))
                        .build());
        handle(failing, frame, BROKER);

        long before = allocatedBytes();
        Response response = handle(failing, frame, BROKER);
        long allocated = allocatedBytes() - before;

        assertTrue(allocated < 20L * frame.length, allocated + " bytes for a frame of " + frame.length);
        assertEquals(
                -1,
                ((DescribeGroupsResponse) response.body()).groups().get(29_999).errorCode());
    }

    @Test
    void onlyDecodingLimitsThePartitions() {
        // With the two topics and the one partition of the first.
        assertTrue(handle(TYPED, commit(250_000 - 3), BROKER).hasBody());
        byte[] tooMany = commit(250_000 - 2);
        assertTrue(handle(DENY_SECRET, tooMany, BROKER).hasBody());

        long before = allocatedBytes();
        Response response = handle(TYPED, tooMany, BROKER);

        assertTrue(allocatedBytes() - before < tooMany.length);
        assertTrue(response.isDisconnect());
    }

    @Test
    void tooManyEntitiesAreAPolicyViolation() {
        byte[] frame = frame(
                5,
                new DescribeGroupsRequestBuilder().groups(nCopies(250_001, "")).build());
        Filter rename = (request, context, next) -> next.send(request.rename((type, name) -> "blue." + name));

        for (Filter filter : List.of(DENY_SECRET, rename)) {
            var groups = ((DescribeGroupsResponse) handle(filter, frame, BROKER).body()).groups();
            assertEquals(250_001, groups.size());
            assertEquals(KafkaError.POLICY_VIOLATION.code(), groups.get(0).errorCode());
        }
    }

    @Test
    void anErrorResponseFarLargerThanItsRequestClosesTheConnection() {
        byte[] frame = frame(
                0,
                new DescribeTransactionsRequestBuilder()
                        .transactionalIds(nCopies(400_000, ""))
                        .build());

        assertTrue(handle(REJECT, frame, BROKER).isDisconnect());
    }

    /** Of all of Kafka's APIs, ShareFetch has the largest errors for a partition. */
    @Test
    void anErrorResponseHasRoomFor200000Partitions() {
        var topic = new ShareFetchRequest_FetchTopicBuilder()
                .partitions(nCopies(200_000, new ShareFetchRequest_FetchPartitionBuilder().build()))
                .build();
        byte[] frame =
                frame(1, new ShareFetchRequestBuilder().topics(List.of(topic)).build());

        var response = (ShareFetchResponse) handle(REJECT, frame, BROKER).body();

        assertEquals(200_000, response.responses().get(0).partitions().size());
    }

    @Test
    void aHeaderHasAtMost100TaggedFields() {
        Next broker = request -> completedFuture(request.respond(new HeartbeatResponseBuilder().build()));

        assertTrue(handle(PASS, heartbeatWithHeaderTags(100), broker).hasBody());
        assertTrue(handle(PASS, heartbeatWithHeaderTags(101), broker).isDisconnect());
    }

    private static byte[] heartbeatWithHeaderTags(int count) {
        TaggedFields tags = TaggedFields.of(
                IntStream.range(0, count).mapToObj(tag -> TaggedField.of(tag)).toArray(TaggedField[]::new));
        return FRAMES.encodeRequest(
                new RequestHeader((short) 12, (short) 4, 1, "c", tags), new HeartbeatRequestBuilder().build());
    }

    @Test
    void topicIdsAreLookedUpInBatches() {
        List<UUID> ids =
                IntStream.range(0, 10_001).mapToObj(i -> new UUID(1, i)).toList();
        AtomicReference<Map<UUID, String>> names = new AtomicReference<>(Map.of());
        Filter resolving = (request, context, next) -> context.topicNames(ids).thenApply(resolved -> {
            names.set(resolved);
            return Response.disconnect();
        });
        List<Integer> sizes = new ArrayList<>();

        handle(resolving, commit(1), request -> {
            var topics = Objects.requireNonNull(((MetadataRequest) request.body()).topics());
            sizes.add(topics.size());
            return completedFuture(request.respond(new MetadataResponseBuilder()
                    .topics(List.of(new MetadataResponse_MetadataResponseTopicBuilder()
                            .topicId(topics.get(0).topicId())
                            .name("t" + sizes.size())
                            .build()))
                    .build()));
        });

        assertEquals(List.of(10_000, 1), sizes);
        assertEquals(Map.of(ids.get(0), "t1", ids.get(10_000), "t2"), names.get());
    }

    private static byte[] commit(int secretPartitions) {
        return frame(
                9,
                new OffsetCommitRequestBuilder()
                        .groupId("g")
                        .topics(List.of(topic("open", 1), topic("secret", secretPartitions)))
                        .build());
    }

    private static OffsetCommitRequest.OffsetCommitRequestTopic topic(String name, int partitions) {
        return new OffsetCommitRequest_OffsetCommitRequestTopicBuilder()
                .name(name)
                .partitions(nCopies(partitions, new OffsetCommitRequest_OffsetCommitRequestPartitionBuilder().build()))
                .build();
    }

    private static byte[] frame(int version, Object body) {
        return FRAMES.encodeRequest(
                new RequestHeader(REGISTRY.codec(body.getClass()).apiKey(), version, 1, "c"), body);
    }

    private static Response handle(Filter filter, byte[] frame, Next broker) {
        try (FilterConnection connection = FilterChain.of(filter)
                .withRegistry(REGISTRY)
                .connect(InetSocketAddress.createUnresolved("client", 1))) {
            // This thread creates the response, even if a timer delivers it.
            return connection
                    .handle(ByteBuffer.wrap(frame), broker)
                    .response()
                    .toCompletableFuture()
                    .orTimeout(60, TimeUnit.SECONDS)
                    .join();
        }
    }

    private static long allocatedBytes() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }
}

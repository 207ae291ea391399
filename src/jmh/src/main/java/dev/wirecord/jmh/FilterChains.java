package dev.wirecord.jmh;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.filter.FilterConnection;
import dev.wirecord.net.filter.Next;
import dev.wirecord.net.filter.Response;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * One request and its response through a filter chain, without sockets. Ours is version 13, whose topic ids the chain resolves
 * from its cache. The baseline is version 12, which has the names.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 40)
@State(Scope.Thread)
public class FilterChains {

    private static final String PREFIX = "acme.";
    private static final CodecRegistry REGISTRY = CodecRegistry.of(new KafkaCodecs());
    private static final Frames FRAMES = new Frames(REGISTRY);
    private static final Records BATCH =
            new RecordBatchBuilder().append(1, null, new byte[100]).build();

    /** The filters, and the API of the request. */
    public enum Chain {
        /** A typed filter that changes {@code acks}. */
        TYPED_PRODUCE,
        /** A typed filter that only decodes the request and the response. */
        TYPED_FETCH,
        /** A policy, and a prefix for each name. */
        TENANT_PRODUCE,
        TENANT_FETCH;

        List<Filter> filters() {
            return switch (this) {
                case TYPED_PRODUCE ->
                    List.of(Filter.of(
                            ProduceRequest.class,
                            (request, context, next) -> next.apply(
                                    request.toBuilder().acks((short) -1).build())));
                case TYPED_FETCH ->
                    List.of(Filter.of(FetchRequest.class, (request, context, next) -> next.apply(request)));
                case TENANT_PRODUCE, TENANT_FETCH ->
                    List.of(
                            Filter.authorize((type, name, context) -> KafkaError.NONE),
                            (request, context, next) -> next.send(request.rename((type, name) -> PREFIX + name))
                                    .thenApply(response -> response.rename((type, name) ->
                                            name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : null)));
            };
        }
    }

    private record Exchange(ByteBuffer request, Next broker) {}

    @Param
    public Chain chain;

    @Param({"1", "100"})
    public int topics;

    private FilterConnection connection;
    private Exchange byId;
    private Exchange byName;

    @Setup
    public void setUp() {
        connection = FilterChain.of(chain.filters())
                .withRegistry(REGISTRY)
                .connect(InetSocketAddress.createUnresolved("client", 1));
        byId = exchange(13);
        byName = exchange(12);
        for (Exchange exchange : List.of(byId, byName)) {
            List<Short> errors = switch (handle(exchange).body()) {
                case ProduceResponse produce ->
                    produce.responses().stream()
                            .map(topic -> topic.partitionResponses().get(0).errorCode())
                            .toList();
                case FetchResponse fetch ->
                    fetch.responses().stream()
                            .map(topic -> topic.partitions().get(0).errorCode())
                            .toList();
                default -> List.of();
            };
            if (!errors.equals(each(_ -> (short) 0))) {
                throw new IllegalStateException("every topic must succeed, but the errors were " + errors);
            }
        }
    }

    @TearDown
    public void tearDown() {
        connection.close();
    }

    private Exchange exchange(int version) {
        boolean isProduce = chain == Chain.TYPED_PRODUCE || chain == Chain.TENANT_PRODUCE;
        int apiKey = isProduce ? ApiKeys.PRODUCE : ApiKeys.FETCH;
        ByteBuffer request = ByteBuffer.wrap(
                FRAMES.encodeRequest(new RequestHeader(apiKey, version, 1, "client"), isProduce ? produce() : fetch()));
        ByteBuffer response = ByteBuffer.wrap(
                FRAMES.encodeResponse(apiKey, version, new ResponseHeader(1), isProduce ? produced() : fetched()));
        MetadataResponse metadata = MetadataResponse.builder()
                .topics(each(i -> MetadataResponse.MetadataResponseTopic.builder()
                        .name(PREFIX + name(i))
                        .topicId(id(i))
                        .build()))
                .build();
        return new Exchange(
                request,
                sent -> completedFuture(
                        sent.apiKey() == ApiKeys.METADATA ? sent.respond(metadata) : sent.responseFrom(response)));
    }

    private ProduceRequest produce() {
        var partition =
                ProduceRequest.PartitionProduceData.builder().records(BATCH).build();
        return ProduceRequest.builder()
                .acks((short) 1)
                .topicData(each(i -> ProduceRequest.TopicProduceData.builder()
                        .name(name(i))
                        .topicId(id(i))
                        .partitionData(List.of(partition))
                        .build()))
                .build();
    }

    private ProduceResponse produced() {
        var partition = ProduceResponse.PartitionProduceResponse.builder().build();
        return ProduceResponse.builder()
                .responses(each(i -> ProduceResponse.TopicProduceResponse.builder()
                        .name(PREFIX + name(i))
                        .topicId(id(i))
                        .partitionResponses(List.of(partition))
                        .build()))
                .build();
    }

    private FetchRequest fetch() {
        var partition = FetchRequest.FetchPartition.builder().build();
        return FetchRequest.builder()
                .topics(each(i -> FetchRequest.FetchTopic.builder()
                        .topic(name(i))
                        .topicId(id(i))
                        .partitions(List.of(partition))
                        .build()))
                .build();
    }

    private FetchResponse fetched() {
        var partition = FetchResponse.PartitionData.builder().records(BATCH).build();
        return FetchResponse.builder()
                .responses(each(i -> FetchResponse.FetchableTopicResponse.builder()
                        .topic(PREFIX + name(i))
                        .topicId(id(i))
                        .partitions(List.of(partition))
                        .build()))
                .build();
    }

    private <T> List<T> each(IntFunction<T> topic) {
        return IntStream.range(0, topics).mapToObj(topic).toList();
    }

    private static String name(int topic) {
        return "orders-" + topic;
    }

    private static UUID id(int topic) {
        return UUID.nameUUIDFromBytes(new byte[] {(byte) topic});
    }

    private Response handle(Exchange exchange) {
        return connection
                .handle(exchange.request(), exchange.broker())
                .response()
                .toCompletableFuture()
                .join();
    }

    @Benchmark
    public Response callOurs() {
        return handle(byId);
    }

    @Benchmark
    public Response callBaseline() {
        return handle(byName);
    }
}

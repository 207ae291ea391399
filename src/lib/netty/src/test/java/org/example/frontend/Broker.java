package org.example.frontend;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.kafka.*;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.record.*;
import java.net.InetSocketAddress;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.function.*;

/** A single broker whose topics have one partition in memory. It has no consumer groups and no transactions. */
public final class Broker {
    private static final short UNKNOWN_PARTITION = KafkaError.UNKNOWN_TOPIC_OR_PARTITION.code();

    private final Map<String, Log> logs = new TreeMap<>();
    private final Supplier<InetSocketAddress> address;
    private final AtomicLong producerIds = new AtomicLong();
    private final Set<CompletableFuture<Boolean>> waitingFetches = ConcurrentHashMap.newKeySet();

    public Broker(List<String> topics, Supplier<InetSocketAddress> advertisedAddress) {
        topics.forEach(topic -> logs.put(topic, new Log()));
        address = advertisedAddress;
    }

    /** Returns the handlers. Later versions have topic ids, epoch bumps or other special timestamps. */
    public List<Filter> handlers() {
        return List.of(
                Filter.serve(MetadataRequest.class, 1, 9, (request, context) -> completedFuture(metadata(request))),
                Filter.serve(InitProducerIdRequest.class, 0, 2, (request, context) -> completedFuture(newProducer())),
                Filter.serve(ProduceRequest.class, 3, 12, (request, context) -> completedFuture(produce(request))),
                Filter.serve(ListOffsetsRequest.class, 1, 6, (request, context) -> completedFuture(offsets(request))),
                Filter.serve(FetchRequest.class, 4, 12, (request, context) -> poll(request, System.nanoTime())),
                // librdkafka uses lz4 only if this API is advertised.
                Filter.serve(FindCoordinatorRequest.class, 0, 3, (request, context) -> {
                    return context.reject(KafkaError.INVALID_REQUEST, "groups and transactions are not supported");
                }));
    }

    private MetadataResponse metadata(MetadataRequest request) {
        var self = new MetadataResponse_MetadataResponseBrokerBuilder().nodeId(0);
        self.host(address.get().getHostString()).port(address.get().getPort());
        var partition = new MetadataResponse_MetadataResponsePartitionBuilder()
                .leaderId(0)
                .leaderEpoch(0);
        partition.replicaNodes(List.of(0)).isrNodes(List.of(0));
        var names = request.topics() == null ? logs.keySet() : map(request.topics(), topic -> topic.name());
        var topics = map(names, name -> {
            var topic = new MetadataResponse_MetadataResponseTopicBuilder().name(name);
            return (logs.containsKey(name)
                            ? topic.partitions(List.of(partition.build()))
                            : topic.errorCode(UNKNOWN_PARTITION))
                    .build();
        });
        return new MetadataResponseBuilder()
                .brokers(List.of(self.build()))
                .topics(topics)
                .build();
    }

    private InitProducerIdResponse newProducer() {
        return new InitProducerIdResponseBuilder()
                .producerId(producerIds.getAndIncrement())
                .build();
    }

    private ProduceResponse produce(ProduceRequest request) {
        var topics = map(
                request.topicData(),
                topic -> new ProduceResponse_TopicProduceResponseBuilder()
                        .name(topic.name())
                        .partitionResponses(map(topic.partitionData(), data -> append(topic.name(), data)))
                        .build());
        List.copyOf(waitingFetches).forEach(fetch -> fetch.complete(true));
        return new ProduceResponseBuilder().responses(topics).build();
    }

    private ProduceResponse.PartitionProduceResponse append(String topic, ProduceRequest.PartitionProduceData data) {
        var result = new ProduceResponse_PartitionProduceResponseBuilder().index(data.index());
        result.errorCode(UNKNOWN_PARTITION).baseOffset(-1);
        try {
            RecordBatch batch = onlyBatch(Objects.requireNonNullElse(data.records(), Records.EMPTY));
            withLog(topic, data.index(), log -> {
                long offset = log.endOffset;
                KafkaError error = log.append(batch);
                result.errorCode(error.code()).baseOffset(error == KafkaError.NONE ? offset : -1);
            });
        } catch (CorruptBatchException | IllegalArgumentException e) {
            result.errorCode(KafkaError.INVALID_RECORD.code()).errorMessage(e.getMessage());
        }
        return result.build();
    }

    /** Checks the header and the checksum. The records stay compressed. */
    private static RecordBatch onlyBatch(Records records) {
        for (RecordBatch batch : records) {
            boolean isOnly = batch.sizeInBytes() == records.sizeInBytes() && batch.magic() == 2 && !batch.isControl();
            if (isOnly
                    && batch.recordCount() > 0
                    && batch.lastOffset() - batch.baseOffset() == batch.recordCount() - 1) {
                return batch.requireValid();
            }
        }
        throw new IllegalArgumentException("records must be one data batch of magic 2 without offset gaps");
    }

    private ListOffsetsResponse offsets(ListOffsetsRequest request) {
        var topics = map(
                request.topics(),
                topic -> new ListOffsetsResponse_ListOffsetsTopicResponseBuilder()
                        .name(topic.name())
                        .partitions(map(
                                topic.partitions(),
                                query -> offset(topic.name(), query.partitionIndex(), query.timestamp())))
                        .build());
        return new ListOffsetsResponseBuilder().topics(topics).build();
    }

    private ListOffsetsResponse.ListOffsetsPartitionResponse offset(String topic, int index, long time) {
        var result = new ListOffsetsResponse_ListOffsetsPartitionResponseBuilder().partitionIndex(index);
        result.errorCode(UNKNOWN_PARTITION);
        withLog(topic, index, log -> {
            result.errorCode(KafkaError.NONE.code());
            if (time < 0) { // -2 means the earliest offset, and -1 the latest.
                result.offset(time == -2 ? log.startOffset : log.endOffset);
            } else {
                log.find(time)
                        .ifPresent(record -> result.offset(record.offset()).timestamp(record.timestamp()));
            }
        });
        return result.build();
    }

    /** Reads until there are minBytes or an error, or maxWaitMs has passed. The session id 0 declines a fetch session. */
    @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
    private CompletionStage<FetchResponse> poll(FetchRequest request, long startNanos) {
        // Registered before the read, so that no append is missed.
        var wakeUp = new CompletableFuture<Boolean>();
        waitingFetches.add(wakeUp);
        var bytes = new AtomicInteger();
        var topics = map(
                request.topics(),
                topic -> new FetchResponse_FetchableTopicResponseBuilder()
                        .topic(topic.topic())
                        .partitions(
                                map(topic.partitions(), query -> read(topic.topic(), query, request.maxBytes(), bytes)))
                        .build());
        var partitions = topics.stream().flatMap(topic -> topic.partitions().stream());
        long leftNanos = request.maxWaitMs() * 1_000_000L - (System.nanoTime() - startNanos);
        if (bytes.get() >= request.minBytes() || leftNanos <= 0 || partitions.anyMatch(p -> p.errorCode() != 0)) {
            waitingFetches.remove(wakeUp);
            return completedFuture(new FetchResponseBuilder().responses(topics).build());
        }
        return wakeUp.completeOnTimeout(false, leftNanos, NANOSECONDS).thenCompose(isAppended -> {
            waitingFetches.remove(wakeUp);
            return poll(request, startNanos);
        });
    }

    private FetchResponse.PartitionData read(
            String topic, FetchRequest.FetchPartition query, int maxBytes, AtomicInteger bytes) {
        var result = new FetchResponse_PartitionDataBuilder().partitionIndex(query.partition());
        result.errorCode(UNKNOWN_PARTITION).records(Records.EMPTY);
        withLog(topic, query.partition(), log -> {
            boolean isInRange = query.fetchOffset() >= log.startOffset && query.fetchOffset() <= log.endOffset;
            result.errorCode((isInRange ? KafkaError.NONE : KafkaError.OFFSET_OUT_OF_RANGE).code());
            result.highWatermark(log.endOffset).lastStableOffset(log.endOffset).logStartOffset(log.startOffset);
            if (isInRange && (bytes.get() == 0 || bytes.get() < maxBytes)) {
                Records records =
                        log.read(query.fetchOffset(), Math.min(query.partitionMaxBytes(), maxBytes - bytes.get()));
                bytes.addAndGet(records.sizeInBytes());
                result.records(records);
            }
        });
        return result.build();
    }

    /** Runs an action under the lock of a partition's log, if the partition exists. */
    private void withLog(String topic, int partition, Consumer<Log> action) {
        Log log = logs.get(topic);
        if (log != null && partition == 0) {
            synchronized (log) {
                action.accept(log);
            }
        }
    }

    private static <T, R> List<R> map(Collection<T> elements, Function<T, R> function) {
        return elements.stream().map(function).toList();
    }
}

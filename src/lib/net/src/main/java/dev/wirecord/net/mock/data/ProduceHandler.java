package dev.wirecord.net.mock.data;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequest.PartitionProduceData;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.kafka.ProduceResponse.NodeEndpoint;
import dev.wirecord.kafka.ProduceResponse.PartitionProduceResponse;
import dev.wirecord.kafka.ProduceResponse.TopicProduceResponse;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_BatchIndexAndErrorMessageBuilder;
import dev.wirecord.kafka.ProduceResponse_LeaderIdAndEpochBuilder;
import dev.wirecord.kafka.ProduceResponse_NodeEndpointBuilder;
import dev.wirecord.kafka.ProduceResponse_PartitionProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_TopicProduceResponseBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Clock;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.Duplicates;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.VersionedErrors;
import dev.wirecord.net.mock.log.Append;
import dev.wirecord.net.mock.log.BatchCheck;
import dev.wirecord.net.mock.log.InvalidRecords;
import dev.wirecord.net.mock.topic.Partition;
import dev.wirecord.net.mock.topic.Topic;
import dev.wirecord.net.mock.topic.Topics;
import dev.wirecord.net.mock.transaction.Transactions;
import dev.wirecord.record.Compression;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Handles Produce. In-sync replicas have a record at once, so no response waits for them. */
public final class ProduceHandler implements ApiHandler {

    /** The value of {@code acks=all}. */
    private static final int ALL = -1;

    private static final int FIRST_WITH_TOPIC_IDS = 13;
    private static final int FIRST_WITH_ZSTD = 7;

    /** The first version whose responses include the current leader (KIP-951). */
    private static final int FIRST_WITH_LEADERS = 10;

    private static final int FIRST_WITH_ABORTABLE = 11;
    private static final int FIRST_THAT_ADDS_PARTITIONS = 12;

    /** The producer of a request. The transactional id is null unless it is transactional. */
    private record Writer(
            MockRequestContext context, int acks, @Nullable String transactionalId) {}

    /** A topic in a request, which has either its name or its id. */
    private record TopicKey(String name, UUID id) {}

    private final Cluster cluster;
    private final Topics topics;
    private final Clock clock;
    private final Transactions transactions;

    /** Creates the handler for a cluster. */
    public ProduceHandler(Cluster cluster, Topics topics, Clock clock, Transactions transactions) {
        this.transactions = transactions;
        this.cluster = cluster;
        this.topics = topics;
        this.clock = clock;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(ProduceRequest.class, this::produce);
    }

    @Override
    public void reset() {}

    private ProduceResponse produce(ProduceRequest request, MockRequestContext context) {
        Writer writer = new Writer(context, request.acks(), request.transactionalId());
        List<TopicProduceResponse> responses = Duplicates.mergeTopics(
                        request.topicData(),
                        topic -> new TopicKey(topic.name(), topic.topicId()),
                        topic -> topic.partitionData())
                .entrySet()
                .stream()
                .map(topic -> produce(topic.getKey(), topic.getValue(), writer))
                .toList();
        Optional<PartitionProduceResponse> failed = responses.stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .filter(partition -> partition.errorCode() != KafkaError.NONE.code())
                .findFirst();
        if (request.acks() == 0 && failed.isPresent()) {
            throw new ApiErrorException(
                    KafkaError.of(failed.get().errorCode()).orElseThrow(),
                    "a Produce request with acks=0 failed, so the connection is closed");
        }
        return new ProduceResponseBuilder()
                .responses(responses)
                .nodeEndpoints(failed.isPresent() ? endpoints(responses) : List.of())
                .build();
    }

    /** Returns the addresses of the leaders that the responses redirect to. */
    private List<NodeEndpoint> endpoints(List<TopicProduceResponse> responses) {
        return responses.stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .map(partition -> partition.currentLeader().leaderId())
                .distinct()
                .flatMap(leader -> cluster.running(leader).stream())
                .map(node -> new ProduceResponse_NodeEndpointBuilder()
                        .nodeId(node.id())
                        .host(node.host())
                        .port(node.port())
                        .build())
                .toList();
    }

    private TopicProduceResponse produce(TopicKey key, List<PartitionProduceData> partitions, Writer writer) {
        boolean isById = writer.context().version() >= FIRST_WITH_TOPIC_IDS;
        Optional<Topic> topic = isById ? topics.find(key.id()) : topics.find(key.name());
        KafkaError missing = isById
                ? KafkaError.UNKNOWN_TOPIC_ID
                : Topic.isInternal(key.name())
                        ? KafkaError.INVALID_TOPIC_EXCEPTION
                        : KafkaError.UNKNOWN_TOPIC_OR_PARTITION;
        return new ProduceResponse_TopicProduceResponseBuilder()
                .name(key.name())
                .topicId(key.id())
                .partitionResponses(Duplicates.keepLast(partitions, PartitionProduceData::index).stream()
                        .map(partition -> topic.map(known -> produce(known, partition, writer))
                                .orElseGet(() ->
                                        failure(partition.index(), missing).build()))
                        .toList())
                .build();
    }

    private PartitionProduceResponse produce(Topic topic, PartitionProduceData data, Writer writer) {
        Optional<Partition> found = topic.partition(data.index());
        if (found.isEmpty()) {
            return failure(data.index(), KafkaError.UNKNOWN_TOPIC_OR_PARTITION).build();
        }
        Partition partition = found.get();
        Records records = data.records() == null ? Records.EMPTY : data.records();
        RecordBatch batch;
        try {
            batch = BatchCheck.only(records);
            requireKnownCompression(batch, writer.context().version());
            requireWritable(topic, writer.acks());
            KafkaError error = partition.check(writer.context().broker(), -1);
            if (error != KafkaError.NONE) {
                return moved(partition, error, writer.context().version());
            }
            requireTransaction(batch, writer, topic.name(), data.index());
        } catch (ApiErrorException e) {
            return failure(data.index(), e.error()).errorMessage(e.getMessage()).build();
        } catch (CorruptBatchException e) {
            return failure(data.index(), KafkaError.CORRUPT_MESSAGE)
                    .errorMessage(e.getMessage())
                    .build();
        }
        return append(topic, partition, records, batch, writer.acks());
    }

    private PartitionProduceResponse append(
            Topic topic, Partition partition, Records records, RecordBatch batch, int acks) {
        try {
            requireReplicas(topic, partition, acks);
            BatchCheck.requireNew(batch);
            Append append = partition.log().append(records, topic.settings(partition), clock.millis());
            partition.changed();
            return new ProduceResponse_PartitionProduceResponseBuilder()
                    .index(partition.index())
                    .baseOffset(append.baseOffset())
                    .logAppendTimeMs(append.appendTime())
                    .logStartOffset(append.logStart())
                    .build();
        } catch (ApiErrorException e) {
            return rejected(partition, e);
        } catch (CorruptBatchException e) {
            return rejected(
                    partition, new ApiErrorException(KafkaError.CORRUPT_MESSAGE, String.valueOf(e.getMessage())));
        }
    }

    private static PartitionProduceResponse rejected(Partition partition, ApiErrorException rejection) {
        KafkaError error = rejection.error();
        boolean hasLogStart = error != KafkaError.CORRUPT_MESSAGE && error != KafkaError.MESSAGE_TOO_LARGE;
        var response = failure(partition.index(), error)
                .errorMessage(rejection.getMessage())
                .logStartOffset(hasLogStart ? partition.log().startOffset() : -1);
        if (rejection instanceof InvalidRecords invalid) {
            response.recordErrors(invalid.errors().stream()
                    .map(record -> new ProduceResponse_BatchIndexAndErrorMessageBuilder()
                            .batchIndex(record.index())
                            .batchIndexErrorMessage(record.message())
                            .build())
                    .toList());
        }
        return response.build();
    }

    private static void requireWritable(Topic topic, int acks) {
        if (acks < ALL || acks > 1) {
            throw new ApiErrorException(KafkaError.INVALID_REQUIRED_ACKS, "acks must be -1, 0 or 1, but was " + acks);
        }
        if (Topic.isInternal(topic.name())) {
            throw new ApiErrorException(
                    KafkaError.INVALID_TOPIC_EXCEPTION, "cannot produce to the internal topic " + topic.name());
        }
    }

    private static PartitionProduceResponse moved(Partition partition, KafkaError error, int version) {
        ProduceResponse_PartitionProduceResponseBuilder response = failure(partition.index(), error);
        Partition.Leader leader = partition.leader();
        return version < FIRST_WITH_LEADERS
                ? response.build()
                : response.currentLeader(new ProduceResponse_LeaderIdAndEpochBuilder()
                                .leaderId(leader.broker())
                                .leaderEpoch(leader.epoch())
                                .build())
                        .build();
    }

    private static void requireReplicas(Topic topic, Partition partition, int acks) {
        if (acks == ALL && partition.replication().isUnderMinIsr()) {
            throw new ApiErrorException(
                    KafkaError.NOT_ENOUGH_REPLICAS,
                    "the partition has " + partition.replication().inSync().size()
                            + " in-sync replicas, but min.insync.replicas is "
                            + topic.settings().minInSync());
        }
    }

    private static void requireKnownCompression(RecordBatch batch, int version) {
        if (version < FIRST_WITH_ZSTD && batch.compression() == Compression.ZSTD) {
            throw new ApiErrorException(
                    KafkaError.UNSUPPORTED_COMPRESSION_TYPE,
                    "zstd compression requires Produce v" + FIRST_WITH_ZSTD + " or later");
        }
    }

    private void requireTransaction(RecordBatch batch, Writer writer, String topic, int partition) {
        if (!batch.isTransactional()) {
            return;
        }
        if (writer.transactionalId() == null) {
            throw new ApiErrorException(
                    KafkaError.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                    "a transactional batch requires a transactional id in the request");
        }
        boolean adds = writer.context().version() >= FIRST_THAT_ADDS_PARTITIONS;
        KafkaError error = transactions.admit(
                writer.transactionalId(), batch.producerId(), batch.producerEpoch(), topic, partition, adds);
        if (error == KafkaError.COORDINATOR_NOT_AVAILABLE) {
            // Kafka substitutes an error that every producer retries.
            throw new ApiErrorException(
                    KafkaError.NOT_ENOUGH_REPLICAS,
                    "the transaction coordinator of \"" + writer.transactionalId() + "\" is not available");
        }
        if (error == KafkaError.CONCURRENT_TRANSACTIONS) {
            // Producers that add partitions themselves would not retry after CONCURRENT_TRANSACTIONS.
            throw new ApiErrorException(
                    adds ? error : KafkaError.NOT_ENOUGH_REPLICAS,
                    "the previous transaction of \"" + writer.transactionalId()
                            + "\" is waiting for a partition with too few in-sync replicas");
        }
        if (error != KafkaError.NONE) {
            throw new ApiErrorException(
                    VersionedErrors.ofVerification(error, writer.context().version() >= FIRST_WITH_ABORTABLE),
                    error == KafkaError.PRODUCER_FENCED
                            ? "the producer is fenced: a newer producer uses the transactional id \""
                                    + writer.transactionalId() + "\", or the transaction timed out"
                            : "the batch is not part of the ongoing transaction of \"" + writer.transactionalId()
                                    + "\"");
        }
    }

    private static ProduceResponse_PartitionProduceResponseBuilder failure(int index, KafkaError error) {
        return new ProduceResponse_PartitionProduceResponseBuilder()
                .index(index)
                .errorCode(error.code())
                .baseOffset(-1);
    }
}

package dev.wirecord.net.mock.data;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.DeleteRecordsRequest;
import dev.wirecord.kafka.DeleteRecordsRequest.DeleteRecordsPartition;
import dev.wirecord.kafka.DeleteRecordsRequest.DeleteRecordsTopic;
import dev.wirecord.kafka.DeleteRecordsResponse;
import dev.wirecord.kafka.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import dev.wirecord.kafka.DeleteRecordsResponseBuilder;
import dev.wirecord.kafka.DeleteRecordsResponse_DeleteRecordsPartitionResultBuilder;
import dev.wirecord.kafka.DeleteRecordsResponse_DeleteRecordsTopicResultBuilder;
import dev.wirecord.kafka.ListOffsetsRequest;
import dev.wirecord.kafka.ListOffsetsRequest.ListOffsetsPartition;
import dev.wirecord.kafka.ListOffsetsRequest.ListOffsetsTopic;
import dev.wirecord.kafka.ListOffsetsResponse;
import dev.wirecord.kafka.ListOffsetsResponse.ListOffsetsPartitionResponse;
import dev.wirecord.kafka.ListOffsetsResponseBuilder;
import dev.wirecord.kafka.ListOffsetsResponse_ListOffsetsPartitionResponseBuilder;
import dev.wirecord.kafka.ListOffsetsResponse_ListOffsetsTopicResponseBuilder;
import dev.wirecord.kafka.OffsetForLeaderEpochRequest;
import dev.wirecord.kafka.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import dev.wirecord.kafka.OffsetForLeaderEpochResponse;
import dev.wirecord.kafka.OffsetForLeaderEpochResponse.EpochEndOffset;
import dev.wirecord.kafka.OffsetForLeaderEpochResponseBuilder;
import dev.wirecord.kafka.OffsetForLeaderEpochResponse_EpochEndOffsetBuilder;
import dev.wirecord.kafka.OffsetForLeaderEpochResponse_OffsetForLeaderTopicResultBuilder;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Duplicates;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.log.FoundOffset;
import dev.wirecord.net.mock.log.PartitionLog;
import dev.wirecord.net.mock.topic.Partition;
import dev.wirecord.net.mock.topic.Topic;
import dev.wirecord.net.mock.topic.Topics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Handles ListOffsets, OffsetForLeaderEpoch and DeleteRecords. */
public final class OffsetLookup implements ApiHandler {

    private static final int FIRST_WITH_EPOCHS = 4;
    private static final int FIRST_WITH_OFFSET_NOT_AVAILABLE = 5;

    /** The replica id of clients. With any other, ListOffsets also covers the records after the high watermark. */
    private static final int CONSUMER = -1;

    /** The replica id with which followers respond to ListOffsets too. */
    private static final int DEBUGGING_REPLICA = -2;

    private static final int LATEST = -1;
    private static final int EARLIEST = -2;
    private static final int MAX_TIMESTAMP = -3;
    private static final int EARLIEST_LOCAL = -4;

    /** The first API version that supports each special timestamp. */
    private static final Map<Long, Integer> FIRST_VERSIONS = Map.of(-3L, 7, -4L, 8, -5L, 9, -6L, 11);

    private final Topics topics;

    /** Creates the handler for a cluster's topics. */
    public OffsetLookup(Topics topics) {
        this.topics = topics;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(ListOffsetsRequest.class, this::list)
                .register(OffsetForLeaderEpochRequest.class, this::endOfEpochs)
                .register(DeleteRecordsRequest.class, this::delete);
    }

    @Override
    public void reset() {}

    private Optional<Partition> find(String topic, int partition) {
        return topics.find(topic).flatMap(found -> found.partition(partition));
    }

    private KafkaError check(Optional<Partition> partition, MockRequestContext context, int leaderEpoch) {
        return partition
                .map(found -> found.check(context.broker(), leaderEpoch))
                .orElse(KafkaError.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private ListOffsetsResponse list(ListOffsetsRequest request, MockRequestContext context) {
        return new ListOffsetsResponseBuilder()
                .topics(
                        Duplicates.mergeTopics(request.topics(), ListOffsetsTopic::name, ListOffsetsTopic::partitions)
                                .entrySet()
                                .stream()
                                .map(topic -> new ListOffsetsResponse_ListOffsetsTopicResponseBuilder()
                                        .name(topic.getKey())
                                        .partitions(list(topic.getKey(), topic.getValue(), request, context))
                                        .build())
                                .toList())
                .build();
    }

    private List<ListOffsetsPartitionResponse> list(
            String topic,
            List<ListOffsetsPartition> partitions,
            ListOffsetsRequest request,
            MockRequestContext context) {
        Set<Integer> duplicates = Duplicates.keys(partitions, ListOffsetsPartition::partitionIndex);
        return Duplicates.keepLast(partitions, ListOffsetsPartition::partitionIndex).stream()
                .map(requested -> duplicates.contains(requested.partitionIndex())
                        ? failure(requested, KafkaError.INVALID_REQUEST)
                        : list(topic, requested, request, context))
                .toList();
    }

    private ListOffsetsPartitionResponse list(
            String topic, ListOffsetsPartition requested, ListOffsetsRequest request, MockRequestContext context) {
        if (isTooNew(requested.timestamp(), context.version())) {
            return failure(requested, KafkaError.UNSUPPORTED_VERSION);
        }
        Optional<Partition> partition = find(topic, requested.partitionIndex());
        KafkaError error = partition
                .filter(any -> request.replicaId() == DEBUGGING_REPLICA)
                .map(found -> found.checkReplica(context.broker(), requested.currentLeaderEpoch()))
                .orElseGet(() -> check(partition, context, requested.currentLeaderEpoch()));
        return error == KafkaError.NONE
                ? list(partition.orElseThrow(), requested, request, context)
                : failure(requested, error);
    }

    private static ListOffsetsPartitionResponse list(
            Partition partition,
            ListOffsetsPartition requested,
            ListOffsetsRequest request,
            MockRequestContext context) {
        PartitionLog log = partition.log(context.broker());
        boolean isConsumer = request.replicaId() == CONSUMER;
        long end = isConsumer ? log.visibleEnd(request.isolationLevel() == 1) : log.endOffset();
        FoundOffset found = requested.timestamp() == LATEST
                ? new FoundOffset(end, -1, partition.leader().epoch())
                : find(log, requested.timestamp(), end);
        if (isConsumer && log.isHighWatermarkStale() && (requested.timestamp() == LATEST || found.offset() < 0)) {
            return failure(
                    requested,
                    context.version() < FIRST_WITH_OFFSET_NOT_AVAILABLE
                            ? KafkaError.LEADER_NOT_AVAILABLE
                            : KafkaError.OFFSET_NOT_AVAILABLE);
        }
        return new ListOffsetsResponse_ListOffsetsPartitionResponseBuilder()
                .partitionIndex(requested.partitionIndex())
                .offset(found.offset())
                .timestamp(found.timestamp())
                .leaderEpoch(context.version() < FIRST_WITH_EPOCHS ? -1 : found.leaderEpoch())
                .build();
    }

    private static ListOffsetsPartitionResponse failure(ListOffsetsPartition requested, KafkaError error) {
        return new ListOffsetsResponse_ListOffsetsPartitionResponseBuilder()
                .partitionIndex(requested.partitionIndex())
                .errorCode(error.code())
                .build();
    }

    private static boolean isTooNew(long timestamp, int version) {
        return timestamp < EARLIEST && FIRST_VERSIONS.getOrDefault(timestamp, Integer.MAX_VALUE) > version;
    }

    private static FoundOffset find(PartitionLog log, long timestamp, long end) {
        if (timestamp == EARLIEST || timestamp == EARLIEST_LOCAL) {
            return log.earliest();
        }
        if (timestamp < MAX_TIMESTAMP) {
            // The mock has no tiered storage.
            return FoundOffset.NONE;
        }
        FoundOffset found = timestamp == MAX_TIMESTAMP ? log.newest() : log.atTime(timestamp);
        return found.offset() >= end ? FoundOffset.NONE : found;
    }

    private OffsetForLeaderEpochResponse endOfEpochs(OffsetForLeaderEpochRequest request, MockRequestContext context) {
        return new OffsetForLeaderEpochResponseBuilder()
                .topics(request.topics().stream()
                        .map(topic -> new OffsetForLeaderEpochResponse_OffsetForLeaderTopicResultBuilder()
                                .topic(topic.topic())
                                .partitions(topic.partitions().stream()
                                        .map(partition -> endOfEpoch(topic.topic(), partition, context))
                                        .toList())
                                .build())
                        .toList())
                .build();
    }

    private EpochEndOffset endOfEpoch(String topic, OffsetForLeaderPartition requested, MockRequestContext context) {
        Optional<Partition> partition = find(topic, requested.partition());
        KafkaError error = check(partition, context, requested.currentLeaderEpoch());
        FoundOffset end = error == KafkaError.NONE
                ? partition.orElseThrow().log().endOfEpoch(requested.leaderEpoch())
                : FoundOffset.NONE;
        return new OffsetForLeaderEpochResponse_EpochEndOffsetBuilder()
                .partition(requested.partition())
                .errorCode(error.code())
                .leaderEpoch(end.leaderEpoch())
                .endOffset(end.offset())
                .build();
    }

    private DeleteRecordsResponse delete(DeleteRecordsRequest request, MockRequestContext context) {
        return new DeleteRecordsResponseBuilder()
                .topics(Duplicates.mergeTopics(
                                request.topics(), DeleteRecordsTopic::name, DeleteRecordsTopic::partitions)
                        .entrySet()
                        .stream()
                        .map(topic -> new DeleteRecordsResponse_DeleteRecordsTopicResultBuilder()
                                .name(topic.getKey())
                                .partitions(
                                        Duplicates.keepLast(topic.getValue(), DeleteRecordsPartition::partitionIndex)
                                                .stream()
                                                .map(partition -> delete(topic.getKey(), partition, context))
                                                .toList())
                                .build())
                        .toList())
                .build();
    }

    private DeleteRecordsPartitionResult delete(
            String topic, DeleteRecordsPartition requested, MockRequestContext context) {
        Optional<Partition> partition = find(topic, requested.partitionIndex());
        KafkaError error = Topic.isInternal(topic) ? KafkaError.INVALID_TOPIC_EXCEPTION : check(partition, context, -1);
        if (error == KafkaError.NONE && topics.find(topic).orElseThrow().isOnlyCompacted(context.broker())) {
            error = KafkaError.POLICY_VIOLATION;
        }
        OptionalLong start = error == KafkaError.NONE
                ? partition.orElseThrow().log().deleteBefore(requested.offset())
                : OptionalLong.of(-1);
        partition.ifPresent(Partition::changed);
        return new DeleteRecordsResponse_DeleteRecordsPartitionResultBuilder()
                .partitionIndex(requested.partitionIndex())
                .errorCode((start.isPresent() ? error : KafkaError.OFFSET_OUT_OF_RANGE).code())
                .lowWatermark(start.orElse(-1))
                .build();
    }
}

package dev.wirecord.net.mock.data;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchResponse.PartitionData;
import dev.wirecord.kafka.FetchResponse_AbortedTransactionBuilder;
import dev.wirecord.kafka.FetchResponse_EpochEndOffsetBuilder;
import dev.wirecord.kafka.FetchResponse_LeaderIdAndEpochBuilder;
import dev.wirecord.kafka.FetchResponse_PartitionDataBuilder;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.log.FoundOffset;
import dev.wirecord.net.mock.log.PartitionLog;
import dev.wirecord.net.mock.log.Slice;
import dev.wirecord.net.mock.topic.Partition;
import dev.wirecord.net.mock.topic.Topics;
import dev.wirecord.record.Records;
import dev.wirecord.type.Uuids;
import java.util.List;
import java.util.Optional;

/** Reads the partitions of one Fetch request on one broker. */
final class PartitionReader {

    /** The first version whose responses include the current leader (KIP-951). */
    private static final int FIRST_WITH_LEADERS = 16;

    /** The first version that consumers may send to followers (KIP-392). */
    private static final int FIRST_FOR_FOLLOWERS = 11;

    private final Topics topics;
    private final boolean readsFollowers;
    private final MockRequestContext context;
    private final boolean isCommitted;

    /**
     * Creates a reader.
     *
     * @param isCommitted whether the isolation level is read_committed
     */
    PartitionReader(Cluster cluster, Topics topics, MockRequestContext context, boolean isCommitted) {
        // Outside strict mode, MockTopic.moveLeader promises an error from the previous leader.
        this.readsFollowers = cluster.isStrict() && context.version() >= FIRST_FOR_FOLLOWERS;
        this.topics = topics;
        this.context = context;
        this.isCommitted = isCommitted;
    }

    Optional<Partition> find(FetchTarget target) {
        return (Uuids.ZERO.equals(target.topicId()) ? topics.find(target.topic()) : topics.find(target.topicId()))
                .flatMap(topic -> topic.partition(target.partition().partition()));
    }

    /** Returns the number of readable bytes, or -1 if the partition has an error. */
    long available(FetchTarget target) {
        Optional<Partition> partition = find(target);
        if (partition.isEmpty()
                || check(partition.get(), target) != KafkaError.NONE
                || divergence(partition.get(), target).isPresent()) {
            return -1;
        }
        long offset = target.partition().fetchOffset();
        boolean isInside = offset >= log(partition.get()).startOffset()
                && offset <= log(partition.get()).endOffset();
        return isInside ? log(partition.get()).bytesFrom(offset, isCommitted) : -1;
    }

    private KafkaError check(Partition partition, FetchTarget target) {
        int epoch = target.partition().currentLeaderEpoch();
        return readsFollowers
                ? partition.checkReplica(context.broker(), epoch)
                : partition.check(context.broker(), epoch);
    }

    private PartitionLog log(Partition partition) {
        return partition.log(context.broker());
    }

    /**
     * Reads a partition.
     *
     * @param remainingBytes the remaining capacity of the response, in bytes
     * @param needsOne whether to return the first batch even if it exceeds the limit
     */
    PartitionData read(FetchTarget target, int remainingBytes, boolean needsOne) {
        Optional<Partition> partition = find(target);
        if (partition.isEmpty()) {
            boolean isById = !Uuids.ZERO.equals(target.topicId())
                    && topics.find(target.topicId()).isEmpty();
            return failure(target, isById ? KafkaError.UNKNOWN_TOPIC_ID : KafkaError.UNKNOWN_TOPIC_OR_PARTITION)
                    .abortedTransactions(List.of())
                    .build();
        }
        KafkaError error = check(partition.get(), target);
        if (error != KafkaError.NONE) {
            return moved(target, partition.get().leader(), error);
        }
        Optional<PartitionData> divergence = divergence(partition.get(), target);
        if (divergence.isPresent()) {
            return divergence.get();
        }
        int most = Math.min(remainingBytes, target.partition().partitionMaxBytes());
        return log(partition.get())
                .read(target.partition().fetchOffset(), most, needsOne, isCommitted)
                .map(slice -> toResponse(target, slice))
                .orElseGet(() -> failure(target, KafkaError.OFFSET_OUT_OF_RANGE).build());
    }

    /** Returns the response for a client whose last fetched epoch does not match the log (KIP-595). */
    private Optional<PartitionData> divergence(Partition partition, FetchTarget target) {
        int epoch = target.partition().lastFetchedEpoch();
        if (epoch < 0) {
            return Optional.empty();
        }
        long offset = target.partition().fetchOffset();
        PartitionLog log = log(partition);
        FoundOffset end = log.endOfEpoch(epoch);
        // A follower learns of an epoch only from its records.
        boolean isUnknownToFollower = partition.leader().broker() != context.broker() && epoch > log.lastRecordEpoch();
        if (end.offset() < 0 || isUnknownToFollower || offset < log.startOffset()) {
            return Optional.of(failure(target, KafkaError.OFFSET_OUT_OF_RANGE).build());
        }
        if (end.leaderEpoch() >= epoch && end.offset() >= offset) {
            return Optional.empty();
        }
        return Optional.of(failure(target, KafkaError.NONE)
                .highWatermark(log.highWatermark())
                .lastStableOffset(log.stableEnd())
                .logStartOffset(log.startOffset())
                .divergingEpoch(new FetchResponse_EpochEndOffsetBuilder()
                        .epoch(end.leaderEpoch())
                        .endOffset(end.offset())
                        .build())
                .build());
    }

    private PartitionData moved(FetchTarget target, Partition.Leader leader, KafkaError error) {
        FetchResponse_PartitionDataBuilder response = failure(target, error);
        return context.version() < FIRST_WITH_LEADERS || error == KafkaError.UNKNOWN_LEADER_EPOCH
                ? response.build()
                : response.currentLeader(new FetchResponse_LeaderIdAndEpochBuilder()
                                .leaderId(leader.broker())
                                .leaderEpoch(leader.epoch())
                                .build())
                        .build();
    }

    private PartitionData toResponse(FetchTarget target, Slice slice) {
        return new FetchResponse_PartitionDataBuilder()
                .partitionIndex(target.partition().partition())
                .highWatermark(slice.highWatermark())
                .lastStableOffset(slice.stableEnd())
                .logStartOffset(slice.logStart())
                .abortedTransactions(
                        isCommitted
                                ? slice.aborted().stream()
                                        .map(transaction -> new FetchResponse_AbortedTransactionBuilder()
                                                .producerId(transaction.producerId())
                                                .firstOffset(transaction.firstOffset())
                                                .build())
                                        .toList()
                                : null)
                .records(slice.records())
                .build();
    }

    private static FetchResponse_PartitionDataBuilder failure(FetchTarget target, KafkaError error) {
        return new FetchResponse_PartitionDataBuilder()
                .partitionIndex(target.partition().partition())
                .errorCode(error.code())
                .highWatermark(-1)
                .abortedTransactions(null)
                .records(Records.EMPTY);
    }
}

package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.OffsetCommitRequest.OffsetCommitRequestTopic;
import dev.wirecord.kafka.OffsetCommitRequestBuilder;
import dev.wirecord.kafka.OffsetCommitRequest_OffsetCommitRequestPartitionBuilder;
import dev.wirecord.kafka.OffsetCommitRequest_OffsetCommitRequestTopicBuilder;
import dev.wirecord.kafka.OffsetCommitResponse.OffsetCommitResponseTopic;
import dev.wirecord.kafka.TxnOffsetCommitRequest;
import dev.wirecord.kafka.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import dev.wirecord.kafka.TxnOffsetCommitResponse;
import dev.wirecord.kafka.TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic;
import dev.wirecord.kafka.TxnOffsetCommitResponseBuilder;
import dev.wirecord.kafka.TxnOffsetCommitResponse_TxnOffsetCommitResponsePartitionBuilder;
import dev.wirecord.kafka.TxnOffsetCommitResponse_TxnOffsetCommitResponseTopicBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.OffsetTransactions;
import dev.wirecord.net.mock.VersionedErrors;
import dev.wirecord.net.mock.group.Groups;
import java.util.List;

/** Handles TxnOffsetCommit. */
final class TransactionalCommits implements Handlers {

    private static final int FIRST_WITH_TOPIC_IDS = 6;
    private static final int FIRST_THAT_ADDS_GROUPS = 5;
    private static final int FIRST_WITH_ABORTABLE = 4;

    private final Access access;
    private final OffsetStore store;
    private final OffsetTransactions transactions;

    TransactionalCommits(Access access, OffsetStore store, OffsetTransactions transactions) {
        this.access = access;
        this.store = store;
        this.transactions = transactions;
        transactions.onEnd(access.groups()::endTransaction);
    }

    @Override
    public void serve(Apis apis) {
        apis.register(TxnOffsetCommitRequest.class, this::commit);
    }

    private Groups requireTransaction(TxnOffsetCommitRequest request, MockRequestContext context) {
        Groups groups = access.requireNamed(context, request.groupId());
        KafkaError error = transactions.admit(
                request.transactionalId(),
                request.producerId(),
                request.producerEpoch(),
                request.groupId(),
                context.version() >= FIRST_THAT_ADDS_GROUPS);
        if (error != KafkaError.NONE) {
            throw new ApiErrorException(
                    VersionedErrors.ofVerification(error, context.version() >= FIRST_WITH_ABORTABLE),
                    "the offsets are not part of an ongoing transaction of the producer");
        }
        return groups;
    }

    private TxnOffsetCommitResponse commit(TxnOffsetCommitRequest request, MockRequestContext context) {
        boolean hasTopicIds = context.version() >= FIRST_WITH_TOPIC_IDS;
        KafkaError unknownGroup = hasTopicIds ? KafkaError.GROUP_ID_NOT_FOUND : KafkaError.ILLEGAL_GENERATION;
        List<OffsetCommitResponseTopic> results = store.commit(
                () -> requireTransaction(request, context),
                plain(request),
                new OffsetStore.Terms(context.version(), true, hasTopicIds, unknownGroup),
                (partition, offset) -> access.groups()
                        .offsets(request.groupId())
                        .commitLater(request.producerId(), partition, offset));
        return new TxnOffsetCommitResponseBuilder()
                .topics(results.stream().map(TransactionalCommits::response).toList())
                .build();
    }

    /** Converts the request to a non-transactional commit of the same offsets. */
    private static OffsetCommitRequest plain(TxnOffsetCommitRequest request) {
        return new OffsetCommitRequestBuilder()
                .groupId(request.groupId())
                .memberId(request.memberId())
                .groupInstanceId(request.groupInstanceId())
                .generationIdOrMemberEpoch(request.generationIdOrMemberEpoch())
                .topics(request.topics().stream()
                        .map(TransactionalCommits::plain)
                        .toList())
                .build();
    }

    private static OffsetCommitRequestTopic plain(TxnOffsetCommitRequestTopic topic) {
        return new OffsetCommitRequest_OffsetCommitRequestTopicBuilder()
                .name(topic.name())
                .topicId(topic.topicId())
                .partitions(topic.partitions().stream()
                        .map(partition -> new OffsetCommitRequest_OffsetCommitRequestPartitionBuilder()
                                .partitionIndex(partition.partitionIndex())
                                .committedOffset(partition.committedOffset())
                                .committedLeaderEpoch(partition.committedLeaderEpoch())
                                .committedMetadata(partition.committedMetadata())
                                .build())
                        .toList())
                .build();
    }

    private static TxnOffsetCommitResponseTopic response(OffsetCommitResponseTopic topic) {
        return new TxnOffsetCommitResponse_TxnOffsetCommitResponseTopicBuilder()
                .name(topic.name())
                .topicId(topic.topicId())
                .partitions(topic.partitions().stream()
                        .map(partition -> new TxnOffsetCommitResponse_TxnOffsetCommitResponsePartitionBuilder()
                                .partitionIndex(partition.partitionIndex())
                                .errorCode(partition.errorCode())
                                .build())
                        .toList())
                .build();
    }
}

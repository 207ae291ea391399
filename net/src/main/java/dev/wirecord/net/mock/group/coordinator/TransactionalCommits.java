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
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.OffsetTransactions;
import dev.wirecord.net.mock.Refusal;
import dev.wirecord.net.mock.group.GroupOffsets;
import dev.wirecord.net.mock.group.Groups;
import java.util.List;

/** Takes the offsets that producers commit in their transactions. */
final class TransactionalCommits implements Handlers {

    private static final int FIRST_WITH_TOPIC_IDS = 6;
    private static final int FIRST_THAT_ADDS_GROUPS = 5;

    private final Access access;
    private final OffsetStore store;
    private final OffsetTransactions transactions;

    TransactionalCommits(Access access, OffsetStore store, OffsetTransactions transactions) {
        this.access = access;
        this.store = store;
        this.transactions = transactions;
        transactions.onEnd(this::end);
    }

    private void end(String groupId, long producerId, boolean isCommitted) {
        access.groups().offsets(groupId).end(producerId, isCommitted);
    }

    @Override
    public void serve(Apis apis) {
        apis.answer(TxnOffsetCommitRequest.class, this::commit);
    }

    private TxnOffsetCommitResponse commit(TxnOffsetCommitRequest request, Caller caller) {
        Groups groups = access.requireNamed(caller, request.groupId());
        KafkaError error = transactions.admit(
                request.transactionalId(),
                request.producerId(),
                request.producerEpoch(),
                request.groupId(),
                caller.version() >= FIRST_THAT_ADDS_GROUPS);
        if (error != KafkaError.NONE) {
            throw new Refusal(error, "The producer has no such transaction.");
        }
        return new TxnOffsetCommitResponseBuilder()
                .topics(commit(groups, request, caller.version()).stream()
                        .map(TransactionalCommits::response)
                        .toList())
                .build();
    }

    private List<OffsetCommitResponseTopic> commit(Groups groups, TxnOffsetCommitRequest request, int version) {
        boolean hasTopicIds = version >= FIRST_WITH_TOPIC_IDS;
        KafkaError unknownGroup = hasTopicIds ? KafkaError.GROUP_ID_NOT_FOUND : KafkaError.ILLEGAL_GENERATION;
        GroupOffsets offsets = groups.offsets(request.groupId());
        try {
            return store.commit(
                    groups,
                    plain(request),
                    new OffsetStore.Terms(version, true, hasTopicIds, unknownGroup),
                    (partition, offset) -> offsets.commitLater(request.producerId(), partition, offset));
        } catch (Refusal e) {
            throw e.error() == KafkaError.STALE_MEMBER_EPOCH && !hasTopicIds
                    ? new Refusal(KafkaError.ILLEGAL_GENERATION, "The member's epoch is over.")
                    : e;
        }
    }

    /** The same offsets, as if they were committed without a transaction. */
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

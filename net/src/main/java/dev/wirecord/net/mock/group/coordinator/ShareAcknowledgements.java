package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ShareAcknowledgeRequest;
import dev.wirecord.kafka.ShareAcknowledgeRequest.AcknowledgePartition;
import dev.wirecord.kafka.ShareAcknowledgeResponse;
import dev.wirecord.kafka.ShareAcknowledgeResponseBuilder;
import dev.wirecord.kafka.ShareAcknowledgeResponse_PartitionDataBuilder;
import dev.wirecord.kafka.ShareAcknowledgeResponse_ShareAcknowledgeTopicResponseBuilder;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.group.consumer.TopicIdPartition;
import dev.wirecord.net.mock.group.share.ShareGroup;
import dev.wirecord.net.mock.group.share.ShareSessions;
import java.util.UUID;

/** Hears what members of share groups have done with their records. */
final class ShareAcknowledgements implements Handlers {

    private final ShareAccess shares;

    ShareAcknowledgements(ShareAccess shares) {
        this.shares = shares;
    }

    @Override
    public void serve(Apis apis) {
        apis.answer(ShareAcknowledgeRequest.class, this::acknowledge);
    }

    private ShareAcknowledgeResponse acknowledge(ShareAcknowledgeRequest request, Caller caller) {
        ShareGroup group = shares.find(request.groupId());
        shares.proceed(caller, request.groupId(), request.memberId(), request.shareSessionEpoch());
        ShareAcknowledgeResponse response = new ShareAcknowledgeResponseBuilder()
                .acquisitionLockTimeoutMs((int) group.settings().recordLock().toMillis())
                .responses(request.topics().stream()
                        .map(topic -> new ShareAcknowledgeResponse_ShareAcknowledgeTopicResponseBuilder()
                                .topicId(topic.topicId())
                                .partitions(topic.partitions().stream()
                                        .map(partition -> new ShareAcknowledgeResponse_PartitionDataBuilder()
                                                .partitionIndex(partition.partitionIndex())
                                                .errorCode(acknowledge(
                                                                group, request.memberId(), topic.topicId(), partition)
                                                        .code())
                                                .build())
                                        .toList())
                                .build())
                        .toList())
                .build();
        if (request.shareSessionEpoch() == ShareSessions.LAST) {
            group.release(request.memberId());
        }
        return response;
    }

    private KafkaError acknowledge(ShareGroup group, String memberId, UUID topicId, AcknowledgePartition partition) {
        return shares.acknowledge(
                group,
                new TopicIdPartition(topicId, partition.partitionIndex()),
                partition.acknowledgementBatches(),
                (records, batch) -> records.acknowledge(
                        memberId, batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
    }
}

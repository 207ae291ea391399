package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ShareAcknowledgeRequest;
import dev.wirecord.kafka.ShareAcknowledgeRequest.AcknowledgePartition;
import dev.wirecord.kafka.ShareAcknowledgeResponse;
import dev.wirecord.kafka.ShareAcknowledgeResponse.PartitionData;
import dev.wirecord.kafka.ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse;
import dev.wirecord.kafka.ShareAcknowledgeResponseBuilder;
import dev.wirecord.kafka.ShareAcknowledgeResponse_PartitionDataBuilder;
import dev.wirecord.kafka.ShareAcknowledgeResponse_ShareAcknowledgeTopicResponseBuilder;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.consumer.TopicIdPartition;
import dev.wirecord.net.mock.group.share.Acknowledgement;
import dev.wirecord.net.mock.group.share.ShareSession;
import dev.wirecord.net.mock.group.share.ShareSessions;
import java.util.List;
import java.util.UUID;

/** Handles ShareAcknowledge. */
final class ShareAcknowledgements implements Handlers {

    private final ShareAccess shares;

    ShareAcknowledgements(ShareAccess shares) {
        this.shares = shares;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(ShareAcknowledgeRequest.class, this::acknowledge);
    }

    private ShareAcknowledgeResponse acknowledge(ShareAcknowledgeRequest request, MockRequestContext context) {
        ShareSession session = shares.sessions()
                .resume(
                        ShareSessions.Owner.of(context, request.groupId(), request.memberId()),
                        request.shareSessionEpoch());
        List<ShareAcknowledgeTopicResponse> topics = request.topics().stream()
                .map(topic -> new ShareAcknowledgeResponse_ShareAcknowledgeTopicResponseBuilder()
                        .topicId(topic.topicId())
                        .partitions(topic.partitions().stream()
                                .filter(partition ->
                                        !partition.acknowledgementBatches().isEmpty())
                                .map(partition ->
                                        acknowledge(session, topic.topicId(), partition, request.isRenewAck()))
                                .toList())
                        .build())
                .filter(topic -> !topic.partitions().isEmpty())
                .toList();
        if (request.shareSessionEpoch() == ShareSession.FINAL_EPOCH) {
            shares.sessions().close(session);
        }
        return new ShareAcknowledgeResponseBuilder()
                .acquisitionLockTimeoutMs(shares.lockTimeoutMs(session))
                .responses(topics)
                .build();
    }

    private PartitionData acknowledge(
            ShareSession session, UUID topicId, AcknowledgePartition partition, boolean allowsRenew) {
        List<Acknowledgement> batches = partition.acknowledgementBatches().stream()
                .map(batch -> new Acknowledgement(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()))
                .toList();
        KafkaError error = shares.acknowledge(
                session, new TopicIdPartition(topicId, partition.partitionIndex()), batches, allowsRenew);
        return new ShareAcknowledgeResponse_PartitionDataBuilder()
                .partitionIndex(partition.partitionIndex())
                .errorCode(error.code())
                .build();
    }
}

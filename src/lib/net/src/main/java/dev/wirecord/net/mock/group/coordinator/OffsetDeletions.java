package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.OffsetDeleteRequest;
import dev.wirecord.kafka.OffsetDeleteRequest.OffsetDeleteRequestTopic;
import dev.wirecord.kafka.OffsetDeleteResponse;
import dev.wirecord.kafka.OffsetDeleteResponse.OffsetDeleteResponseTopic;
import dev.wirecord.kafka.OffsetDeleteResponseBuilder;
import dev.wirecord.kafka.OffsetDeleteResponse_OffsetDeleteResponsePartitionBuilder;
import dev.wirecord.kafka.OffsetDeleteResponse_OffsetDeleteResponseTopicBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.Group;
import dev.wirecord.net.mock.group.GroupOffsets;
import dev.wirecord.net.mock.group.Groups;
import dev.wirecord.net.mock.group.TopicPartition;
import dev.wirecord.net.mock.topic.Topics;

/** Handles OffsetDelete, for topics that a group no longer subscribes to. */
final class OffsetDeletions implements Handlers {

    private final Access access;
    private final Topics topics;

    OffsetDeletions(Access access, Topics topics) {
        this.access = access;
        this.topics = topics;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(OffsetDeleteRequest.class, this::delete);
    }

    private OffsetDeleteResponse delete(OffsetDeleteRequest request, MockRequestContext context) {
        Groups groups = access.requireNamed(context, request.groupId());
        Group group = groups.find(request.groupId())
                .orElseThrow(() -> new ApiErrorException(
                        KafkaError.GROUP_ID_NOT_FOUND, "group \"" + request.groupId() + "\" does not exist"));
        group.admitOffsetDeletion();
        GroupOffsets offsets = groups.offsets(request.groupId());
        return new OffsetDeleteResponseBuilder()
                .topics(request.topics().stream()
                        .map(topic -> delete(topic, group, offsets))
                        .toList())
                .build();
    }

    private OffsetDeleteResponseTopic delete(OffsetDeleteRequestTopic requested, Group group, GroupOffsets offsets) {
        return new OffsetDeleteResponse_OffsetDeleteResponseTopicBuilder()
                .name(requested.name())
                .partitions(requested.partitions().stream()
                        .map(partition -> new OffsetDeleteResponse_OffsetDeleteResponsePartitionBuilder()
                                .partitionIndex(partition.partitionIndex())
                                .errorCode(delete(
                                                new TopicPartition(requested.name(), partition.partitionIndex()),
                                                group,
                                                offsets)
                                        .code())
                                .build())
                        .toList())
                .build();
    }

    private KafkaError delete(TopicPartition partition, Group group, GroupOffsets offsets) {
        if (topics.find(partition.topic())
                .flatMap(topic -> topic.partition(partition.partition()))
                .isEmpty()) {
            return KafkaError.UNKNOWN_TOPIC_OR_PARTITION;
        }
        if (group.isSubscribedTo(partition.topic())) {
            return KafkaError.GROUP_SUBSCRIBED_TO_TOPIC;
        }
        offsets.remove(partition::equals);
        return KafkaError.NONE;
    }
}

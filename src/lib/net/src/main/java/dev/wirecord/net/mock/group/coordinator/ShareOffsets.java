package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.AlterShareGroupOffsetsRequest;
import dev.wirecord.kafka.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import dev.wirecord.kafka.AlterShareGroupOffsetsResponse;
import dev.wirecord.kafka.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic;
import dev.wirecord.kafka.AlterShareGroupOffsetsResponseBuilder;
import dev.wirecord.kafka.AlterShareGroupOffsetsResponse_AlterShareGroupOffsetsResponsePartitionBuilder;
import dev.wirecord.kafka.AlterShareGroupOffsetsResponse_AlterShareGroupOffsetsResponseTopicBuilder;
import dev.wirecord.kafka.DeleteShareGroupOffsetsRequest;
import dev.wirecord.kafka.DeleteShareGroupOffsetsResponse;
import dev.wirecord.kafka.DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic;
import dev.wirecord.kafka.DeleteShareGroupOffsetsResponseBuilder;
import dev.wirecord.kafka.DeleteShareGroupOffsetsResponse_DeleteShareGroupOffsetsResponseTopicBuilder;
import dev.wirecord.kafka.DescribeShareGroupOffsetsRequest;
import dev.wirecord.kafka.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import dev.wirecord.kafka.DescribeShareGroupOffsetsResponse;
import dev.wirecord.kafka.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import dev.wirecord.kafka.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import dev.wirecord.kafka.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import dev.wirecord.kafka.DescribeShareGroupOffsetsResponseBuilder;
import dev.wirecord.kafka.DescribeShareGroupOffsetsResponse_DescribeShareGroupOffsetsResponseGroupBuilder;
import dev.wirecord.kafka.DescribeShareGroupOffsetsResponse_DescribeShareGroupOffsetsResponsePartitionBuilder;
import dev.wirecord.kafka.DescribeShareGroupOffsetsResponse_DescribeShareGroupOffsetsResponseTopicBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.Groups;
import dev.wirecord.net.mock.group.consumer.TopicIdPartition;
import dev.wirecord.net.mock.group.share.ShareGroup;
import dev.wirecord.net.mock.topic.Topic;
import dev.wirecord.net.mock.topic.Topics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Describes share group offsets, and alters or deletes those of empty groups. */
final class ShareOffsets implements Handlers {

    private final Access access;
    private final Topics topics;
    private final ShareAccess shares;

    ShareOffsets(Access access, Topics topics, ShareAccess shares) {
        this.access = access;
        this.topics = topics;
        this.shares = shares;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(DescribeShareGroupOffsetsRequest.class, this::describe)
                .register(AlterShareGroupOffsetsRequest.class, this::alter)
                .register(DeleteShareGroupOffsetsRequest.class, this::delete);
    }

    private DescribeShareGroupOffsetsResponse describe(
            DescribeShareGroupOffsetsRequest request, MockRequestContext context) {
        return new DescribeShareGroupOffsetsResponseBuilder()
                .groups(request.groups().stream()
                        .map(group -> describe(group, context))
                        .toList())
                .build();
    }

    private DescribeShareGroupOffsetsResponseGroup describe(
            DescribeShareGroupOffsetsRequestGroup requested, MockRequestContext context) {
        DescribeShareGroupOffsetsResponse_DescribeShareGroupOffsetsResponseGroupBuilder result =
                new DescribeShareGroupOffsetsResponse_DescribeShareGroupOffsetsResponseGroupBuilder()
                        .groupId(requested.groupId());
        try {
            access.requireNamed(context, requested.groupId());
            // Kafka reads the share state without looking for the group.
            Optional<ShareGroup> group = shares.lookUp(requested.groupId());
            return result.topics(requested.topics() == null ? all(group) : some(group, requested))
                    .build();
        } catch (ApiErrorException e) {
            return result.errorCode(e.error().code())
                    .errorMessage(e.getMessage())
                    .build();
        }
    }

    private List<DescribeShareGroupOffsetsResponseTopic> all(Optional<ShareGroup> group) {
        return topics.all().stream()
                .map(topic -> describe(
                        group,
                        topic,
                        IntStream.range(0, topic.partitions().size())
                                .boxed()
                                .filter(partition -> group.flatMap(
                                                found -> found.find(new TopicIdPartition(topic.id(), partition)))
                                        .isPresent())
                                .toList()))
                .filter(topic -> !topic.partitions().isEmpty())
                .toList();
    }

    private List<DescribeShareGroupOffsetsResponseTopic> some(
            Optional<ShareGroup> group, DescribeShareGroupOffsetsRequestGroup requested) {
        return requested.topics().stream()
                .map(wanted -> topics.find(wanted.topicName())
                        .map(topic -> describe(group, topic, wanted.partitions()))
                        .orElseGet(() ->
                                new DescribeShareGroupOffsetsResponse_DescribeShareGroupOffsetsResponseTopicBuilder()
                                        .topicName(wanted.topicName())
                                        .partitions(wanted.partitions().stream()
                                                .map(ShareOffsets::missing)
                                                .toList())
                                        .build()))
                .toList();
    }

    private static DescribeShareGroupOffsetsResponsePartition missing(int partition) {
        return new DescribeShareGroupOffsetsResponse_DescribeShareGroupOffsetsResponsePartitionBuilder()
                .partitionIndex(partition)
                .startOffset(-1)
                .build();
    }

    private static DescribeShareGroupOffsetsResponseTopic describe(
            Optional<ShareGroup> group, Topic topic, List<Integer> partitions) {
        return new DescribeShareGroupOffsetsResponse_DescribeShareGroupOffsetsResponseTopicBuilder()
                .topicName(topic.name())
                .topicId(topic.id())
                .partitions(partitions.stream()
                        .map(partition -> describe(group, topic, partition))
                        .toList())
                .build();
    }

    private static DescribeShareGroupOffsetsResponsePartition describe(
            Optional<ShareGroup> group, Topic topic, int index) {
        return topic.partition(index)
                .flatMap(partition -> group.flatMap(found -> found.find(new TopicIdPartition(topic.id(), index)))
                        .map(records ->
                                new DescribeShareGroupOffsetsResponse_DescribeShareGroupOffsetsResponsePartitionBuilder()
                                        .partitionIndex(index)
                                        .startOffset(records.start())
                                        .leaderEpoch(partition.leader().epoch())
                                        .lag(records.left(partition.log().highWatermark()))
                                        .build()))
                .orElseGet(() -> missing(index));
    }

    private AlterShareGroupOffsetsResponse alter(AlterShareGroupOffsetsRequest request, MockRequestContext context) {
        Groups groups = access.requireNamed(context, request.groupId());
        ShareGroup group = groups.find(request.groupId()).isEmpty()
                ? shares.create(request.groupId())
                : requireEmpty(request.groupId());
        return new AlterShareGroupOffsetsResponseBuilder()
                .responses(request.topics().stream()
                        .map(topic -> alter(group, topic))
                        .toList())
                .build();
    }

    private ShareGroup requireEmpty(String groupId) {
        ShareGroup group = shares.find(groupId);
        if (!group.isEmpty()) {
            throw new ApiErrorException(KafkaError.NON_EMPTY_GROUP, "group \"" + groupId + "\" is not empty");
        }
        return group;
    }

    private AlterShareGroupOffsetsResponseTopic alter(ShareGroup group, AlterShareGroupOffsetsRequestTopic requested) {
        Optional<Topic> topic = topics.find(requested.topicName());
        AlterShareGroupOffsetsResponse_AlterShareGroupOffsetsResponseTopicBuilder result =
                new AlterShareGroupOffsetsResponse_AlterShareGroupOffsetsResponseTopicBuilder()
                        .topicName(requested.topicName());
        topic.ifPresent(known -> result.topicId(known.id()));
        return result.partitions(requested.partitions().stream()
                        .map(partition -> {
                            boolean exists = topic.flatMap(known -> known.partition(partition.partitionIndex()))
                                    .isPresent();
                            if (exists) {
                                group.move(
                                        new TopicIdPartition(topic.orElseThrow().id(), partition.partitionIndex()),
                                        partition.startOffset());
                            }
                            return new AlterShareGroupOffsetsResponse_AlterShareGroupOffsetsResponsePartitionBuilder()
                                    .partitionIndex(partition.partitionIndex())
                                    .errorCode(
                                            (exists ? KafkaError.NONE : KafkaError.UNKNOWN_TOPIC_OR_PARTITION).code())
                                    .build();
                        })
                        .toList())
                .build();
    }

    private DeleteShareGroupOffsetsResponse delete(DeleteShareGroupOffsetsRequest request, MockRequestContext context) {
        access.requireNamed(context, request.groupId());
        ShareGroup group = requireEmpty(request.groupId());
        return new DeleteShareGroupOffsetsResponseBuilder()
                .responses(request.topics().stream()
                        .map(topic -> delete(group, topic.topicName()))
                        .toList())
                .build();
    }

    private DeleteShareGroupOffsetsResponseTopic delete(ShareGroup group, String name) {
        DeleteShareGroupOffsetsResponse_DeleteShareGroupOffsetsResponseTopicBuilder result =
                new DeleteShareGroupOffsetsResponse_DeleteShareGroupOffsetsResponseTopicBuilder().topicName(name);
        return topics.find(name)
                .map(topic -> {
                    group.forget(topic.id());
                    return result.topicId(topic.id()).build();
                })
                .orElseGet(() -> result.errorCode(KafkaError.UNKNOWN_TOPIC_OR_PARTITION.code())
                        .errorMessage("the topic does not exist")
                        .build());
    }
}

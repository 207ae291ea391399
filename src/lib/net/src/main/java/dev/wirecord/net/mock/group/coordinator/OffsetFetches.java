package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.OffsetFetchRequest;
import dev.wirecord.kafka.OffsetFetchRequest.OffsetFetchRequestGroup;
import dev.wirecord.kafka.OffsetFetchRequest.OffsetFetchRequestTopic;
import dev.wirecord.kafka.OffsetFetchRequest.OffsetFetchRequestTopics;
import dev.wirecord.kafka.OffsetFetchRequest_OffsetFetchRequestGroupBuilder;
import dev.wirecord.kafka.OffsetFetchRequest_OffsetFetchRequestTopicsBuilder;
import dev.wirecord.kafka.OffsetFetchResponse;
import dev.wirecord.kafka.OffsetFetchResponse.OffsetFetchResponseGroup;
import dev.wirecord.kafka.OffsetFetchResponse.OffsetFetchResponsePartitions;
import dev.wirecord.kafka.OffsetFetchResponse.OffsetFetchResponseTopic;
import dev.wirecord.kafka.OffsetFetchResponse.OffsetFetchResponseTopics;
import dev.wirecord.kafka.OffsetFetchResponseBuilder;
import dev.wirecord.kafka.OffsetFetchResponse_OffsetFetchResponseGroupBuilder;
import dev.wirecord.kafka.OffsetFetchResponse_OffsetFetchResponsePartitionBuilder;
import dev.wirecord.kafka.OffsetFetchResponse_OffsetFetchResponsePartitionsBuilder;
import dev.wirecord.kafka.OffsetFetchResponse_OffsetFetchResponseTopicBuilder;
import dev.wirecord.kafka.OffsetFetchResponse_OffsetFetchResponseTopicsBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.CommittedOffset;
import dev.wirecord.net.mock.group.GroupOffsets;
import dev.wirecord.net.mock.group.Groups;
import dev.wirecord.net.mock.group.Identity;
import dev.wirecord.net.mock.group.TopicPartition;
import dev.wirecord.net.mock.topic.Topic;
import dev.wirecord.net.mock.topic.Topics;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Handles OffsetFetch. */
final class OffsetFetches implements Handlers {

    private static final int FIRST_WITH_GROUPS = 8;
    private static final int FIRST_WITH_TOPIC_IDS = 10;

    /** The result for a partition without a committed offset. */
    private static final CommittedOffset NONE = new CommittedOffset(-1, -1, "");

    /** The parameters for reading the offsets of one group. */
    private record Reading(GroupOffsets offsets, boolean isById, boolean requiresStable) {}

    private final Access access;
    private final Topics topics;

    OffsetFetches(Access access, Topics topics) {
        this.access = access;
        this.topics = topics;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(OffsetFetchRequest.class, this::fetch);
    }

    private OffsetFetchResponse fetch(OffsetFetchRequest request, MockRequestContext context) {
        if (context.version() >= FIRST_WITH_GROUPS) {
            return new OffsetFetchResponseBuilder()
                    .groups(request.groups().stream()
                            .map(group -> fetchOrFail(group, request.requireStable(), context))
                            .toList())
                    .build();
        }
        OffsetFetchRequestGroup only = new OffsetFetchRequest_OffsetFetchRequestGroupBuilder()
                .groupId(request.groupId())
                .topics(request.topics() == null ? null : later(request.topics()))
                .build();
        return new OffsetFetchResponseBuilder()
                .topics(fetch(only, request.requireStable(), context).stream()
                        .map(OffsetFetches::earlier)
                        .toList())
                .build();
    }

    /** Converts the topics of a single-group request to the form of later versions. */
    private static List<OffsetFetchRequestTopics> later(List<OffsetFetchRequestTopic> requested) {
        return requested.stream()
                .map(topic -> new OffsetFetchRequest_OffsetFetchRequestTopicsBuilder()
                        .name(topic.name())
                        .partitionIndexes(topic.partitionIndexes())
                        .build())
                .toList();
    }

    /** Converts a topic's result to the form of the single-group versions. */
    private static OffsetFetchResponseTopic earlier(OffsetFetchResponseTopics found) {
        return new OffsetFetchResponse_OffsetFetchResponseTopicBuilder()
                .name(found.name())
                .partitions(found.partitions().stream()
                        .map(partition -> new OffsetFetchResponse_OffsetFetchResponsePartitionBuilder()
                                .partitionIndex(partition.partitionIndex())
                                .committedOffset(partition.committedOffset())
                                .committedLeaderEpoch(partition.committedLeaderEpoch())
                                .metadata(partition.metadata())
                                .errorCode(partition.errorCode())
                                .build())
                        .toList())
                .build();
    }

    private OffsetFetchResponseGroup fetchOrFail(
            OffsetFetchRequestGroup requested, boolean requiresStable, MockRequestContext context) {
        OffsetFetchResponse_OffsetFetchResponseGroupBuilder response =
                new OffsetFetchResponse_OffsetFetchResponseGroupBuilder().groupId(requested.groupId());
        try {
            return response.topics(fetch(requested, requiresStable, context)).build();
        } catch (ApiErrorException e) {
            return response.errorCode(e.error().code()).build();
        }
    }

    private List<OffsetFetchResponseTopics> fetch(
            OffsetFetchRequestGroup requested, boolean requiresStable, MockRequestContext context) {
        String memberId = requested.memberId() == null ? "" : requested.memberId();
        Groups groups = access.require(context, requested.groupId());
        // Only a null member id means "not a member"; an empty one is checked like any other.
        int epoch = "".equals(requested.memberId()) ? Math.max(0, requested.memberEpoch()) : requested.memberEpoch();
        groups.find(requested.groupId()).ifPresent(group -> group.admitFetch(new Identity(memberId, null, epoch)));
        Reading reading = new Reading(
                requiresStable ? groups.offsets(requested.groupId()) : groups.replicatedOffsets(requested.groupId()),
                context.version() >= FIRST_WITH_TOPIC_IDS,
                requiresStable);
        return requested.topics() == null
                ? all(reading)
                : requested.topics().stream()
                        .map(topic -> fetch(topic, reading))
                        .toList();
    }

    private List<OffsetFetchResponseTopics> all(Reading reading) {
        Map<String, List<Integer>> byTopic = reading.offsets().all().keySet().stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic, Collectors.mapping(TopicPartition::partition, Collectors.toList())));
        return byTopic.entrySet().stream()
                .flatMap(entry ->
                        topics.find(entry.getKey()).stream().map(topic -> describe(topic, entry.getValue(), reading)))
                .toList();
    }

    private OffsetFetchResponseTopics fetch(OffsetFetchRequestTopics requested, Reading reading) {
        Optional<Topic> topic = reading.isById() ? topics.find(requested.topicId()) : topics.find(requested.name());
        return topic.map(known -> describe(known, requested.partitionIndexes(), reading))
                .orElseGet(() -> new OffsetFetchResponse_OffsetFetchResponseTopicsBuilder()
                        .name(requested.name())
                        .topicId(requested.topicId())
                        .partitions(requested.partitionIndexes().stream()
                                .map(partition -> toResponse(
                                        partition,
                                        NONE,
                                        reading.isById() ? KafkaError.UNKNOWN_TOPIC_ID : KafkaError.NONE))
                                .toList())
                        .build());
    }

    private static OffsetFetchResponseTopics describe(Topic topic, Collection<Integer> partitions, Reading reading) {
        Stream<OffsetFetchResponsePartitions> found = partitions.stream().map(index -> {
            TopicPartition partition = new TopicPartition(topic.name(), index);
            return reading.requiresStable() && reading.offsets().isUnstable(partition)
                    ? toResponse(index, NONE, KafkaError.UNSTABLE_OFFSET_COMMIT)
                    : toResponse(index, reading.offsets().find(partition).orElse(NONE), KafkaError.NONE);
        });
        return new OffsetFetchResponse_OffsetFetchResponseTopicsBuilder()
                .name(topic.name())
                .topicId(topic.id())
                .partitions(found.toList())
                .build();
    }

    private static OffsetFetchResponsePartitions toResponse(int partition, CommittedOffset offset, KafkaError error) {
        return new OffsetFetchResponse_OffsetFetchResponsePartitionsBuilder()
                .partitionIndex(partition)
                .committedOffset(offset.offset())
                .committedLeaderEpoch(offset.leaderEpoch())
                .metadata(offset.metadata())
                .errorCode(error.code())
                .build();
    }
}

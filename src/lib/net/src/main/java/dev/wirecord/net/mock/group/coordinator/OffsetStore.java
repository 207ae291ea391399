package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.OffsetCommitRequest.OffsetCommitRequestPartition;
import dev.wirecord.kafka.OffsetCommitRequest.OffsetCommitRequestTopic;
import dev.wirecord.kafka.OffsetCommitResponse.OffsetCommitResponseTopic;
import dev.wirecord.kafka.OffsetCommitResponse_OffsetCommitResponsePartitionBuilder;
import dev.wirecord.kafka.OffsetCommitResponse_OffsetCommitResponseTopicBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.group.CommittedOffset;
import dev.wirecord.net.mock.group.Group;
import dev.wirecord.net.mock.group.Groups;
import dev.wirecord.net.mock.group.Identity;
import dev.wirecord.net.mock.group.TopicPartition;
import dev.wirecord.net.mock.topic.Topic;
import dev.wirecord.net.mock.topic.Topics;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Validates and stores offset commits, transactional or not. */
final class OffsetStore {

    /** The brokers' default of offset.metadata.max.bytes. */
    private static final int LONGEST_METADATA = 4096;

    /**
     * The version-dependent semantics of a commit request.
     *
     * @param version the API version
     * @param isTransactional whether the offsets are pending until a transaction ends
     * @param hasTopicIds whether topics are identified by id
     * @param unknownGroup the error for members of a group that does not exist
     */
    record Terms(int version, boolean isTransactional, boolean hasTopicIds, KafkaError unknownGroup) {}

    private final Topics topics;
    private final Function<String, Group> emptyGroup;

    OffsetStore(Topics topics, Function<String, Group> emptyGroup) {
        this.topics = topics;
        this.emptyGroup = emptyGroup;
    }

    /**
     * Stores offsets, and returns the errors of all partitions. An unknown partition has its own error.
     *
     * @param coordinator returns the groups, or throws a {@link ApiErrorException} if the client may not commit
     * @param destination where the offsets of the group go
     */
    List<OffsetCommitResponseTopic> commit(
            Supplier<Groups> coordinator,
            OffsetCommitRequest request,
            Terms terms,
            BiConsumer<TopicPartition, CommittedOffset> destination) {
        List<TopicPartition> partitions = request.topics().stream()
                .flatMap(requested -> find(requested, terms).stream()
                        .flatMap(topic -> requested.partitions().stream()
                                .filter(partition -> topic.partition(partition.partitionIndex())
                                        .isPresent())
                                .map(partition -> new TopicPartition(topic.name(), partition.partitionIndex()))))
                .toList();
        boolean hasSession = terms.isTransactional() || request.generationIdOrMemberEpoch() >= 0;
        KafkaError error =
                partitions.isEmpty() && !hasSession ? KafkaError.NONE : admit(coordinator, request, terms, partitions);
        if (partitions.isEmpty() && error != KafkaError.NONE) {
            // Kafka reports only the unknown topics. A client that outlives reset() would retry that until its timeout.
            throw new ApiErrorException(error, "the coordinator rejects the member or producer");
        }
        return request.topics().stream()
                .filter(topic -> !topic.partitions().isEmpty())
                .map(topic -> commit(topic, terms, error, destination))
                .toList();
    }

    private KafkaError admit(
            Supplier<Groups> coordinator, OffsetCommitRequest request, Terms terms, List<TopicPartition> partitions) {
        Identity client =
                new Identity(request.memberId(), request.groupInstanceId(), request.generationIdOrMemberEpoch());
        try {
            Group group = find(coordinator.get(), request.groupId(), client, terms);
            group.admitCommit(client, terms.isTransactional(), terms.version(), partitions);
            group.renewSession(request.memberId());
            return KafkaError.NONE;
        } catch (ApiErrorException e) {
            // TxnOffsetCommit has STALE_MEMBER_EPOCH only in the versions with topic ids.
            boolean isDowngraded =
                    e.error() == KafkaError.STALE_MEMBER_EPOCH && terms.isTransactional() && !terms.hasTopicIds();
            return isDowngraded ? KafkaError.ILLEGAL_GENERATION : e.error();
        }
    }

    /** Finds the group. Clients with manual assignment commit to a group that they do not join. */
    private Group find(Groups groups, String groupId, Identity client, Terms terms) {
        return groups.find(groupId).orElseGet(() -> {
            if (client.epoch() >= 0) {
                throw groups.missing(groupId, terms.unknownGroup());
            }
            return groups.put(groupId, emptyGroup.apply(groupId));
        });
    }

    private Optional<Topic> find(OffsetCommitRequestTopic requested, Terms terms) {
        return terms.hasTopicIds() ? topics.find(requested.topicId()) : topics.find(requested.name());
    }

    private OffsetCommitResponseTopic commit(
            OffsetCommitRequestTopic requested,
            Terms terms,
            KafkaError groupError,
            BiConsumer<TopicPartition, CommittedOffset> destination) {
        Optional<Topic> topic = find(requested, terms);
        KafkaError missing = terms.hasTopicIds() ? KafkaError.UNKNOWN_TOPIC_ID : KafkaError.UNKNOWN_TOPIC_OR_PARTITION;
        return new OffsetCommitResponse_OffsetCommitResponseTopicBuilder()
                .name(requested.name())
                .topicId(requested.topicId())
                .partitions(requested.partitions().stream()
                        .map(partition -> new OffsetCommitResponse_OffsetCommitResponsePartitionBuilder()
                                .partitionIndex(partition.partitionIndex())
                                .errorCode(topic.map(known -> commit(known, partition, groupError, destination))
                                        .orElse(missing)
                                        .code())
                                .build())
                        .toList())
                .build();
    }

    private static KafkaError commit(
            Topic topic,
            OffsetCommitRequestPartition partition,
            KafkaError groupError,
            BiConsumer<TopicPartition, CommittedOffset> destination) {
        if (topic.partition(partition.partitionIndex()).isEmpty()) {
            return KafkaError.UNKNOWN_TOPIC_OR_PARTITION;
        }
        if (groupError != KafkaError.NONE) {
            return groupError;
        }
        String metadata = partition.committedMetadata() == null ? "" : partition.committedMetadata();
        if (metadata.length() > LONGEST_METADATA) {
            return KafkaError.OFFSET_METADATA_TOO_LARGE;
        }
        destination.accept(
                new TopicPartition(topic.name(), partition.partitionIndex()),
                new CommittedOffset(partition.committedOffset(), partition.committedLeaderEpoch(), metadata));
        return KafkaError.NONE;
    }
}

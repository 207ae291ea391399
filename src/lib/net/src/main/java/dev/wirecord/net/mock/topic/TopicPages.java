package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.DescribeTopicPartitionsRequest;
import dev.wirecord.kafka.DescribeTopicPartitionsRequest.TopicRequest;
import dev.wirecord.kafka.DescribeTopicPartitionsResponse;
import dev.wirecord.kafka.DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponsePartition;
import dev.wirecord.kafka.DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic;
import dev.wirecord.kafka.DescribeTopicPartitionsResponseBuilder;
import dev.wirecord.kafka.DescribeTopicPartitionsResponse_CursorBuilder;
import dev.wirecord.kafka.DescribeTopicPartitionsResponse_DescribeTopicPartitionsResponsePartitionBuilder;
import dev.wirecord.kafka.DescribeTopicPartitionsResponse_DescribeTopicPartitionsResponseTopicBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.Operations;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Handles DescribeTopicPartitions, which pages through topics by name (KIP-966). */
public final class TopicPages implements ApiHandler {

    /** The brokers' default of max.request.partition.size.limit. */
    private static final int MAX_PARTITIONS = 2000;

    private final Topics topics;

    /** Creates the handler for a cluster's topics. */
    public TopicPages(Topics topics) {
        this.topics = topics;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(DescribeTopicPartitionsRequest.class, this::describe);
    }

    @Override
    public void reset() {}

    private DescribeTopicPartitionsResponse describe(
            DescribeTopicPartitionsRequest request, MockRequestContext context) {
        boolean hasCursor = request.cursor() != null;
        String first = hasCursor ? request.cursor().topicName() : "";
        if (hasCursor && request.cursor().partitionIndex() < 0) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REQUEST, "the cursor's partition index must not be negative");
        }
        if (hasCursor
                && !request.topics().isEmpty()
                && request.topics().stream().noneMatch(topic -> topic.name().equals(first))) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REQUEST, "the cursor's topic must be one of the requested topics");
        }
        Stream<String> requested = request.topics().isEmpty()
                ? topics.all().stream().map(Topic::name)
                : request.topics().stream().map(TopicRequest::name);
        List<DescribeTopicPartitionsResponseTopic> described = new ArrayList<>();
        DescribeTopicPartitionsResponseBuilder response = new DescribeTopicPartitionsResponseBuilder();
        int remainingPartitions = Math.max(1, Math.min(request.responsePartitionLimit(), MAX_PARTITIONS));
        for (String name : requested
                .filter(each -> each.compareTo(first) >= 0)
                .distinct()
                .sorted()
                .toList()) {
            int from = hasCursor && name.equals(first) ? request.cursor().partitionIndex() : 0;
            int count =
                    topics.find(name).map(topic -> topic.partitions().size()).orElse(0);
            int end = Math.min(count, from + remainingPartitions);
            if (remainingPartitions > 0) {
                described.add(describe(name, from, end));
                remainingPartitions -= Math.max(0, end - from);
            }
            if (end < count) {
                response.nextCursor(new DescribeTopicPartitionsResponse_CursorBuilder()
                        .topicName(name)
                        .partitionIndex(end)
                        .build());
                break;
            }
        }
        return response.topics(described).build();
    }

    private DescribeTopicPartitionsResponseTopic describe(String name, int from, int end) {
        return topics.find(name)
                .map(topic -> new DescribeTopicPartitionsResponse_DescribeTopicPartitionsResponseTopicBuilder()
                        .name(name)
                        .topicId(topic.id())
                        .isInternal(Topic.isInternal(name))
                        .topicAuthorizedOperations(Operations.ON_TOPIC)
                        .partitions(topic.partitions().stream()
                                .filter(partition -> partition.index() >= from && partition.index() < end)
                                .map(this::describe)
                                .toList())
                        .build())
                .orElseGet(() -> new DescribeTopicPartitionsResponse_DescribeTopicPartitionsResponseTopicBuilder()
                        .name(name)
                        .topicAuthorizedOperations(Operations.ON_TOPIC)
                        .errorCode((TopicNames.isValid(name)
                                        ? KafkaError.UNKNOWN_TOPIC_OR_PARTITION
                                        : KafkaError.INVALID_TOPIC_EXCEPTION)
                                .code())
                        .build());
    }

    private DescribeTopicPartitionsResponsePartition describe(Partition partition) {
        Partition.Leader leader = partition.leader();
        Replicas replicas = partition.replication();
        return new DescribeTopicPartitionsResponse_DescribeTopicPartitionsResponsePartitionBuilder()
                .partitionIndex(partition.index())
                .leaderId(leader.broker())
                .leaderEpoch(leader.epoch())
                .replicaNodes(partition.replicas())
                .isrNodes(replicas.inSync())
                .eligibleLeaderReplicas(replicas.eligible())
                .lastKnownElr(replicas.lastKnownEligible())
                .offlineReplicas(replicas.offline())
                .build();
    }
}

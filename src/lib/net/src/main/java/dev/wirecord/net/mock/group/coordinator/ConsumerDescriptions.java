package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ConsumerGroupDescribeRequest;
import dev.wirecord.kafka.ConsumerGroupDescribeResponse;
import dev.wirecord.kafka.ConsumerGroupDescribeResponse.Assignment;
import dev.wirecord.kafka.ConsumerGroupDescribeResponse.DescribedGroup;
import dev.wirecord.kafka.ConsumerGroupDescribeResponse.Member;
import dev.wirecord.kafka.ConsumerGroupDescribeResponseBuilder;
import dev.wirecord.kafka.ConsumerGroupDescribeResponse_AssignmentBuilder;
import dev.wirecord.kafka.ConsumerGroupDescribeResponse_DescribedGroupBuilder;
import dev.wirecord.kafka.ConsumerGroupDescribeResponse_MemberBuilder;
import dev.wirecord.kafka.ConsumerGroupDescribeResponse_TopicPartitionsBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.Operations;
import dev.wirecord.net.mock.group.Groups;
import dev.wirecord.net.mock.group.consumer.ConsumerGroup;
import dev.wirecord.net.mock.group.consumer.ConsumerMemberView;
import dev.wirecord.net.mock.group.consumer.TopicIdPartition;
import dev.wirecord.net.mock.topic.Topics;
import java.util.Set;

/** Handles ConsumerGroupDescribe. */
final class ConsumerDescriptions implements Handlers {

    private static final byte CLASSIC_MEMBER = 0;
    private static final byte CONSUMER_MEMBER = 1;

    private final Access access;
    private final Topics topics;

    ConsumerDescriptions(Access access, Topics topics) {
        this.access = access;
        this.topics = topics;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(ConsumerGroupDescribeRequest.class, this::describe);
    }

    private ConsumerGroupDescribeResponse describe(ConsumerGroupDescribeRequest request, MockRequestContext context) {
        int operations = request.includeAuthorizedOperations() ? Operations.ON_GROUP : Operations.NOT_REQUESTED;
        return new ConsumerGroupDescribeResponseBuilder()
                .groups(request.groupIds().stream()
                        .map(groupId -> describe(groupId, context, operations))
                        .toList())
                .build();
    }

    private DescribedGroup describe(String groupId, MockRequestContext context, int operations) {
        ConsumerGroupDescribeResponse_DescribedGroupBuilder result =
                new ConsumerGroupDescribeResponse_DescribedGroupBuilder().groupId(groupId);
        try {
            Groups groups = access.requireNamed(context, groupId);
            return groups.find(groupId)
                    .filter(ConsumerGroup.class::isInstance)
                    .map(ConsumerGroup.class::cast)
                    .map(group -> result.groupState(group.state())
                            .groupEpoch(group.epoch())
                            .assignmentEpoch(group.targetEpoch())
                            .assignorName(group.assignor())
                            .members(
                                    group.members().stream().map(this::describe).toList())
                            .authorizedOperations(operations)
                            .build())
                    .orElseGet(() -> result.errorCode(KafkaError.GROUP_ID_NOT_FOUND.code())
                            .errorMessage("consumer group \"" + groupId + "\" does not exist")
                            .build());
        } catch (ApiErrorException e) {
            return result.errorCode(e.error().code()).build();
        }
    }

    private Member describe(ConsumerMemberView member) {
        return new ConsumerGroupDescribeResponse_MemberBuilder()
                .memberId(member.id())
                .instanceId(member.instanceId())
                .rackId(member.rackId())
                .memberEpoch(member.epoch())
                .clientId(member.client().id())
                .clientHost(member.client().host())
                .subscribedTopicNames(member.topics().stream().sorted().toList())
                .subscribedTopicRegex(member.regex())
                .assignment(describe(member.assigned()))
                .targetAssignment(describe(member.target()))
                .memberType(member.isClassic() ? CLASSIC_MEMBER : CONSUMER_MEMBER)
                .build();
    }

    private Assignment describe(Set<TopicIdPartition> partitions) {
        return new ConsumerGroupDescribeResponse_AssignmentBuilder()
                .topicPartitions(TopicIdPartition.byTopic(partitions).entrySet().stream()
                        .flatMap(entry -> topics.find(entry.getKey()).stream()
                                .map(topic -> new ConsumerGroupDescribeResponse_TopicPartitionsBuilder()
                                        .topicId(topic.id())
                                        .topicName(topic.name())
                                        .partitions(entry.getValue())
                                        .build()))
                        .toList())
                .build();
    }
}

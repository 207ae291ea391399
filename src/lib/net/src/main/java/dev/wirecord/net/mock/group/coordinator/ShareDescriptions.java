package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ShareGroupDescribeRequest;
import dev.wirecord.kafka.ShareGroupDescribeResponse;
import dev.wirecord.kafka.ShareGroupDescribeResponse.DescribedGroup;
import dev.wirecord.kafka.ShareGroupDescribeResponse.Member;
import dev.wirecord.kafka.ShareGroupDescribeResponse.TopicPartitions;
import dev.wirecord.kafka.ShareGroupDescribeResponseBuilder;
import dev.wirecord.kafka.ShareGroupDescribeResponse_AssignmentBuilder;
import dev.wirecord.kafka.ShareGroupDescribeResponse_DescribedGroupBuilder;
import dev.wirecord.kafka.ShareGroupDescribeResponse_MemberBuilder;
import dev.wirecord.kafka.ShareGroupDescribeResponse_TopicPartitionsBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.Operations;
import dev.wirecord.net.mock.group.Groups;
import dev.wirecord.net.mock.group.consumer.TopicIdPartition;
import dev.wirecord.net.mock.group.share.ShareGroup;
import dev.wirecord.net.mock.group.share.ShareMemberView;
import dev.wirecord.net.mock.topic.Topics;
import java.util.List;
import java.util.Set;

/** Handles ShareGroupDescribe. */
final class ShareDescriptions implements Handlers {

    private static final String ASSIGNOR = "simple";

    private final Access access;
    private final Topics topics;

    ShareDescriptions(Access access, Topics topics) {
        this.access = access;
        this.topics = topics;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(ShareGroupDescribeRequest.class, this::describe);
    }

    private ShareGroupDescribeResponse describe(ShareGroupDescribeRequest request, MockRequestContext context) {
        int operations = request.includeAuthorizedOperations() ? Operations.ON_GROUP : Operations.NOT_REQUESTED;
        return new ShareGroupDescribeResponseBuilder()
                .groups(request.groupIds().stream()
                        .map(groupId -> describe(groupId, context, operations))
                        .toList())
                .build();
    }

    private DescribedGroup describe(String groupId, MockRequestContext context, int operations) {
        ShareGroupDescribeResponse_DescribedGroupBuilder result =
                new ShareGroupDescribeResponse_DescribedGroupBuilder().groupId(groupId);
        try {
            Groups groups = access.requireNamed(context, groupId);
            return groups.find(groupId)
                    .filter(ShareGroup.class::isInstance)
                    .map(ShareGroup.class::cast)
                    .map(group -> result.groupState(group.state())
                            .groupEpoch(group.epoch())
                            .assignmentEpoch(group.epoch())
                            .assignorName(ASSIGNOR)
                            .members(
                                    group.members().stream().map(this::describe).toList())
                            .authorizedOperations(operations)
                            .build())
                    .orElseGet(() -> result.errorCode(KafkaError.GROUP_ID_NOT_FOUND.code())
                            .errorMessage("share group \"" + groupId + "\" does not exist")
                            .build());
        } catch (ApiErrorException e) {
            return result.errorCode(e.error().code()).build();
        }
    }

    private Member describe(ShareMemberView member) {
        return new ShareGroupDescribeResponse_MemberBuilder()
                .memberId(member.id())
                .rackId(member.rackId())
                .memberEpoch(member.epoch())
                .clientId(member.client().id())
                .clientHost(member.client().host())
                .subscribedTopicNames(member.topics())
                .assignment(new ShareGroupDescribeResponse_AssignmentBuilder()
                        .topicPartitions(describe(member.partitions()))
                        .build())
                .build();
    }

    private List<TopicPartitions> describe(Set<TopicIdPartition> partitions) {
        return TopicIdPartition.byTopic(partitions).entrySet().stream()
                .flatMap(entry -> topics.find(entry.getKey()).stream()
                        .map(topic -> new ShareGroupDescribeResponse_TopicPartitionsBuilder()
                                .topicId(topic.id())
                                .topicName(topic.name())
                                .partitions(entry.getValue())
                                .build()))
                .toList();
    }
}

package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.DescribeGroupsRequest;
import dev.wirecord.kafka.DescribeGroupsResponse;
import dev.wirecord.kafka.DescribeGroupsResponse.DescribedGroup;
import dev.wirecord.kafka.DescribeGroupsResponse.DescribedGroupMember;
import dev.wirecord.kafka.DescribeGroupsResponseBuilder;
import dev.wirecord.kafka.DescribeGroupsResponse_DescribedGroupBuilder;
import dev.wirecord.kafka.DescribeGroupsResponse_DescribedGroupMemberBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.Operations;
import dev.wirecord.net.mock.group.Groups;
import dev.wirecord.net.mock.group.classic.ClassicGroup;
import dev.wirecord.net.mock.group.classic.MemberView;

/** Handles DescribeGroups. */
final class ClassicDescriptions implements Handlers {

    private static final int FIRST_WITH_UNKNOWN_GROUPS = 6;

    /** The state reported for a group that does not exist. */
    private static final String DEAD = "Dead";

    private final Access access;

    ClassicDescriptions(Access access) {
        this.access = access;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(DescribeGroupsRequest.class, this::describe);
    }

    private DescribeGroupsResponse describe(DescribeGroupsRequest request, MockRequestContext context) {
        int operations = request.includeAuthorizedOperations() ? Operations.ON_GROUP : Operations.NOT_REQUESTED;
        return new DescribeGroupsResponseBuilder()
                .groups(request.groups().stream()
                        .map(groupId -> describe(groupId, context, operations))
                        .toList())
                .build();
    }

    private DescribedGroup describe(String groupId, MockRequestContext context, int operations) {
        DescribeGroupsResponse_DescribedGroupBuilder result =
                new DescribeGroupsResponse_DescribedGroupBuilder().groupId(groupId);
        try {
            Groups groups = access.require(context, groupId);
            return groups.find(groupId)
                    .filter(ClassicGroup.class::isInstance)
                    .map(ClassicGroup.class::cast)
                    .map(group -> result.groupState(group.state())
                            .protocolType(group.protocolType())
                            .protocolData(group.protocol())
                            .members(group.members().stream()
                                    .map(ClassicDescriptions::describe)
                                    .toList())
                            .authorizedOperations(operations)
                            .build())
                    .orElseGet(() -> missing(result, groupId, context, operations));
        } catch (ApiErrorException e) {
            return result.errorCode(e.error().code()).build();
        }
    }

    private static DescribedGroup missing(
            DescribeGroupsResponse_DescribedGroupBuilder result,
            String groupId,
            MockRequestContext context,
            int operations) {
        result.groupState(DEAD);
        return context.version() < FIRST_WITH_UNKNOWN_GROUPS
                ? result.authorizedOperations(operations).build()
                : result.errorCode(KafkaError.GROUP_ID_NOT_FOUND.code())
                        .errorMessage("classic group \"" + groupId + "\" does not exist")
                        .build();
    }

    private static DescribedGroupMember describe(MemberView member) {
        return new DescribeGroupsResponse_DescribedGroupMemberBuilder()
                .memberId(member.id())
                .groupInstanceId(member.instanceId())
                .clientId(member.client().id())
                .clientHost(member.client().host())
                .memberMetadata(member.metadata())
                .memberAssignment(member.assignment())
                .build();
    }
}

package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.DeleteGroupsRequest;
import dev.wirecord.kafka.DeleteGroupsResponse;
import dev.wirecord.kafka.DeleteGroupsResponse.DeletableGroupResult;
import dev.wirecord.kafka.DeleteGroupsResponseBuilder;
import dev.wirecord.kafka.DeleteGroupsResponse_DeletableGroupResultBuilder;
import dev.wirecord.kafka.ListGroupsRequest;
import dev.wirecord.kafka.ListGroupsResponse;
import dev.wirecord.kafka.ListGroupsResponseBuilder;
import dev.wirecord.kafka.ListGroupsResponse_ListedGroupBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.Group;
import dev.wirecord.net.mock.group.Groups;
import java.util.List;

/** Handles ListGroups and DeleteGroups. */
final class GroupListing implements Handlers {

    private final Access access;

    GroupListing(Access access) {
        this.access = access;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(ListGroupsRequest.class, this::list).register(DeleteGroupsRequest.class, this::delete);
    }

    private ListGroupsResponse list(ListGroupsRequest request, MockRequestContext context) {
        return new ListGroupsResponseBuilder()
                .groups(access.groups().all().entrySet().stream()
                        .filter(entry -> access.check(context, entry.getKey()) == KafkaError.NONE)
                        .filter(entry -> isWanted(
                                        request.statesFilter(), entry.getValue().state())
                                && isWanted(
                                        request.typesFilter(), entry.getValue().type()))
                        .map(entry -> new ListGroupsResponse_ListedGroupBuilder()
                                .groupId(entry.getKey())
                                .protocolType(entry.getValue().protocolType())
                                .groupState(entry.getValue().state())
                                .groupType(entry.getValue().type())
                                .build())
                        .toList())
                .build();
    }

    private static boolean isWanted(List<String> filter, String word) {
        return filter.isEmpty() || filter.stream().anyMatch(word::equalsIgnoreCase);
    }

    private DeleteGroupsResponse delete(DeleteGroupsRequest request, MockRequestContext context) {
        return new DeleteGroupsResponseBuilder()
                .results(request.groupsNames().stream()
                        .distinct()
                        .map(groupId -> delete(groupId, context))
                        .toList())
                .build();
    }

    private DeletableGroupResult delete(String groupId, MockRequestContext context) {
        DeleteGroupsResponse_DeletableGroupResultBuilder result =
                new DeleteGroupsResponse_DeletableGroupResultBuilder().groupId(groupId);
        try {
            Groups groups = access.require(context, groupId);
            Group group = groups.find(groupId)
                    .orElseThrow(() -> new ApiErrorException(
                            KafkaError.GROUP_ID_NOT_FOUND, "group \"" + groupId + "\" does not exist"));
            if (!group.isEmpty()) {
                throw new ApiErrorException(KafkaError.NON_EMPTY_GROUP, "group \"" + groupId + "\" is not empty");
            }
            groups.delete(groupId);
            return result.build();
        } catch (ApiErrorException e) {
            return result.errorCode(e.error().code()).build();
        }
    }
}

package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ShareGroupHeartbeatRequest;
import dev.wirecord.kafka.ShareGroupHeartbeatResponse;
import dev.wirecord.kafka.ShareGroupHeartbeatResponseBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Coordination;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.Group;
import dev.wirecord.net.mock.group.Groups;
import dev.wirecord.net.mock.group.share.ShareGroup;
import java.util.Optional;

/** Handles ShareGroupHeartbeat. */
final class ShareProtocol implements Handlers {

    private final Access access;
    private final ShareAccess shares;

    ShareProtocol(Access access, ShareAccess shares) {
        this.access = access;
        this.shares = shares;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(ShareGroupHeartbeatRequest.class, this::heartbeat);
    }

    private ShareGroupHeartbeatResponse heartbeat(ShareGroupHeartbeatRequest request, MockRequestContext context) {
        access.heartbeats().add(request.groupId(), request.memberId(), context);
        try {
            if (request.groupId().isEmpty()
                    || request.memberId().isEmpty()
                    || request.memberEpoch() < -1
                    || (request.memberEpoch() == 0 && request.subscribedTopicNames() == null)) {
                throw new ApiErrorException(
                        KafkaError.INVALID_REQUEST,
                        "GroupId and MemberId must not be empty, MemberEpoch must be at least -1,"
                                + " and SubscribedTopicNames must be set when joining");
            }
            Groups groups = access.require(context, request.groupId());
            return find(groups, request).heartbeat(request, context);
        } catch (ApiErrorException e) {
            return new ShareGroupHeartbeatResponseBuilder()
                    .errorCode(e.error().code())
                    .errorMessage(e.getMessage())
                    .build();
        }
    }

    private ShareGroup find(Groups groups, ShareGroupHeartbeatRequest request) {
        Optional<Group> found = groups.find(request.groupId());
        if (found.isPresent() && found.get() instanceof ShareGroup group) {
            return group;
        }
        if (request.memberEpoch() != 0 || found.isPresent()) {
            throw groups.missing(request.groupId(), KafkaError.GROUP_ID_NOT_FOUND);
        }
        // In Kafka the group coordinator looks up the share coordinator; clients never do.
        access.cluster().stateTopics().create(Coordination.SHARE);
        return shares.create(request.groupId());
    }
}

package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.JoinGroupRequest;
import dev.wirecord.kafka.JoinGroupResponse;
import dev.wirecord.kafka.JoinGroupResponseBuilder;
import dev.wirecord.kafka.LeaveGroupRequest;
import dev.wirecord.kafka.LeaveGroupRequest.MemberIdentity;
import dev.wirecord.kafka.LeaveGroupResponse;
import dev.wirecord.kafka.LeaveGroupResponse.MemberResponse;
import dev.wirecord.kafka.LeaveGroupResponseBuilder;
import dev.wirecord.kafka.LeaveGroupResponse_MemberResponseBuilder;
import dev.wirecord.kafka.SyncGroupRequest;
import dev.wirecord.kafka.SyncGroupResponse;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.Group;
import dev.wirecord.net.mock.group.Groups;
import dev.wirecord.net.mock.group.classic.ClassicGroup;
import dev.wirecord.net.mock.group.classic.ClassicSettings;
import dev.wirecord.net.mock.group.consumer.ConsumerGroup;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Handles the requests of classic group members. */
final class ClassicProtocol implements Handlers {

    private static final int FIRST_WITH_MANY_LEAVING = 3;
    private static final int FIRST_WITHOUT_PROTOCOL = 7;
    private static final int FIRST_SYNC_WITH_PROTOCOL = 5;

    private final Access access;
    private final ClassicSettings settings;
    private final MixedGroups mixed;

    ClassicProtocol(Access access, ClassicSettings settings, MixedGroups mixed) {
        this.mixed = mixed;
        this.access = access;
        this.settings = settings;
    }

    @Override
    public void serve(Apis apis) {
        apis.registerDelayed(JoinGroupRequest.class, this::join)
                .registerDelayed(SyncGroupRequest.class, this::sync)
                .register(HeartbeatRequest.class, this::heartbeat)
                .register(LeaveGroupRequest.class, this::leave);
    }

    private CompletionStage<JoinGroupResponse> join(JoinGroupRequest request, MockRequestContext context) {
        access.heartbeats().add(request.groupId(), request.memberId(), context);
        return access.fencedMembers().join(request.groupId(), context, () -> completeJoinResponse(request, context));
    }

    private CompletionStage<JoinGroupResponse> completeJoinResponse(
            JoinGroupRequest request, MockRequestContext context) {
        try {
            return joinOrReject(request, context).thenApply(response -> complete(response, context.version()));
        } catch (ApiErrorException e) {
            JoinGroupResponse response = new JoinGroupResponseBuilder()
                    .errorCode(e.error().code())
                    .memberId(request.memberId())
                    .build();
            return CompletableFuture.completedFuture(complete(response, context.version()));
        }
    }

    /** Completes a response: in versions with a nullable protocol name, clients expect null if there is none. */
    private static JoinGroupResponse complete(JoinGroupResponse response, int version) {
        return response.protocolName().isEmpty() && version >= FIRST_WITHOUT_PROTOCOL
                ? JoinGroupResponseBuilder.from(response).protocolName(null).build()
                : response;
    }

    private CompletionStage<JoinGroupResponse> joinOrReject(JoinGroupRequest request, MockRequestContext context) {
        Groups groups = access.requireNamed(context, request.groupId());
        Duration session = Duration.ofMillis(request.sessionTimeoutMs());
        if (session.compareTo(settings.shortestSession()) < 0 || session.compareTo(settings.longestSession()) > 0) {
            throw new ApiErrorException(
                    KafkaError.INVALID_SESSION_TIMEOUT,
                    "session timeout must be within group.min.session.timeout.ms and group.max.session.timeout.ms, but was "
                            + session);
        }
        Optional<Group> found = groups.find(request.groupId());
        if (found.isPresent() && found.get() instanceof ConsumerGroup group && !group.isEmpty()) {
            return CompletableFuture.completedFuture(mixed.join(group, request, context));
        }
        ClassicGroup group = found.map(Group::isEmpty).orElse(true)
                ? open(groups, found, request)
                : require(groups, request.groupId(), KafkaError.INCONSISTENT_GROUP_PROTOCOL);
        return group.join(request, context);
    }

    /** Returns the classic group, or creates an empty one unless the client already has a member id. */
    private ClassicGroup open(Groups groups, Optional<Group> found, JoinGroupRequest request) {
        if (found.isPresent() && found.get() instanceof ClassicGroup classic) {
            return classic;
        }
        if (!request.memberId().isEmpty()) {
            throw new ApiErrorException(KafkaError.UNKNOWN_MEMBER_ID, "the group does not exist");
        }
        return groups.put(request.groupId(), new ClassicGroup(groups.timer(request.groupId()), settings));
    }

    private static ClassicGroup require(Groups groups, String groupId, KafkaError otherwise) {
        return groups.find(groupId)
                .filter(ClassicGroup.class::isInstance)
                .map(ClassicGroup.class::cast)
                .orElseThrow(() -> new ApiErrorException(otherwise, "\"" + groupId + "\" is not a classic group"));
    }

    private static Optional<ConsumerGroup> findMixed(Groups groups, String groupId) {
        return groups.find(groupId).filter(ConsumerGroup.class::isInstance).map(ConsumerGroup.class::cast);
    }

    private CompletionStage<SyncGroupResponse> sync(SyncGroupRequest request, MockRequestContext context) {
        if (context.version() >= FIRST_SYNC_WITH_PROTOCOL
                && (request.protocolType() == null || request.protocolName() == null)) {
            throw new ApiErrorException(
                    KafkaError.INCONSISTENT_GROUP_PROTOCOL, "protocol type and name must not be null");
        }
        access.heartbeats().add(request.groupId(), request.memberId(), context);
        Groups groups = access.requireNamed(context, request.groupId());
        return findMixed(groups, request.groupId())
                .<CompletionStage<SyncGroupResponse>>map(
                        group -> CompletableFuture.completedFuture(mixed.sync(group, request)))
                .orElseGet(() -> require(groups, request.groupId(), KafkaError.UNKNOWN_MEMBER_ID)
                        .sync(request));
    }

    private HeartbeatResponse heartbeat(HeartbeatRequest request, MockRequestContext context) {
        access.heartbeats().add(request.groupId(), request.memberId(), context);
        Groups groups = access.requireNamed(context, request.groupId());
        findMixed(groups, request.groupId())
                .ifPresentOrElse(
                        group -> mixed.heartbeat(group, request),
                        () -> require(groups, request.groupId(), KafkaError.UNKNOWN_MEMBER_ID)
                                .heartbeat(request));
        return new HeartbeatResponseBuilder().build();
    }

    private LeaveGroupResponse leave(LeaveGroupRequest request, MockRequestContext context) {
        Groups groups = access.requireNamed(context, request.groupId());
        if (context.version() < FIRST_WITH_MANY_LEAVING) {
            leave(groups, request.groupId(), request.memberId(), null);
            return new LeaveGroupResponseBuilder().build();
        }
        return new LeaveGroupResponseBuilder()
                .members(request.members().stream()
                        .map(member -> leave(groups, request.groupId(), member))
                        .toList())
                .build();
    }

    private static MemberResponse leave(Groups groups, String groupId, MemberIdentity member) {
        LeaveGroupResponse_MemberResponseBuilder response = new LeaveGroupResponse_MemberResponseBuilder()
                .memberId(member.memberId())
                .groupInstanceId(member.groupInstanceId());
        try {
            leave(groups, groupId, member.memberId(), member.groupInstanceId());
        } catch (ApiErrorException e) {
            response.errorCode(e.error().code());
        }
        return response.build();
    }

    private static void leave(Groups groups, String groupId, String memberId, @Nullable String instanceId) {
        groups.find(groupId)
                .orElseThrow(() -> new ApiErrorException(KafkaError.UNKNOWN_MEMBER_ID, "the group does not exist"))
                .leave(memberId, instanceId);
    }
}

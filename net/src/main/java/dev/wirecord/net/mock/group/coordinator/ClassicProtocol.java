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
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.Refusal;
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
        apis.answerLater(JoinGroupRequest.class, this::join)
                .answerLater(SyncGroupRequest.class, this::sync)
                .answer(HeartbeatRequest.class, this::heartbeat)
                .answer(LeaveGroupRequest.class, this::leave);
    }

    private CompletionStage<JoinGroupResponse> join(JoinGroupRequest request, Caller caller) {
        access.heartbeats().add(request.groupId(), request.memberId(), caller);
        return access.expulsions().join(request.groupId(), caller, () -> answerJoin(request, caller));
    }

    private CompletionStage<JoinGroupResponse> answerJoin(JoinGroupRequest request, Caller caller) {
        try {
            return joinOrRefuse(request, caller).thenApply(response -> complete(response, caller.version()));
        } catch (Refusal e) {
            JoinGroupResponse response = new JoinGroupResponseBuilder()
                    .errorCode(e.error().code())
                    .memberId(request.memberId())
                    .build();
            return CompletableFuture.completedFuture(complete(response, caller.version()));
        }
    }

    /** Completes a response: in versions with a nullable protocol name, clients expect null if there is none. */
    private static JoinGroupResponse complete(JoinGroupResponse response, int version) {
        return response.protocolName().isEmpty() && version >= FIRST_WITHOUT_PROTOCOL
                ? JoinGroupResponseBuilder.from(response).protocolName(null).build()
                : response;
    }

    private CompletionStage<JoinGroupResponse> joinOrRefuse(JoinGroupRequest request, Caller caller) {
        Groups groups = access.requireNamed(caller, request.groupId());
        Duration session = Duration.ofMillis(request.sessionTimeoutMs());
        if (session.compareTo(settings.shortestSession()) < 0 || session.compareTo(settings.longestSession()) > 0) {
            throw new Refusal(
                    KafkaError.INVALID_SESSION_TIMEOUT,
                    "session timeout must be within group.min.session.timeout.ms and group.max.session.timeout.ms, but was "
                            + session);
        }
        Optional<Group> found = groups.find(request.groupId());
        if (found.isPresent() && found.get() instanceof ConsumerGroup group && !group.isEmpty()) {
            return CompletableFuture.completedFuture(mixed.join(group, request, caller));
        }
        ClassicGroup group = found.map(Group::isEmpty).orElse(true)
                ? open(groups, found, request)
                : require(groups, request.groupId(), KafkaError.INCONSISTENT_GROUP_PROTOCOL);
        return group.join(request, caller);
    }

    /** Returns the classic group, or creates an empty one unless the client already has a member id. */
    private ClassicGroup open(Groups groups, Optional<Group> found, JoinGroupRequest request) {
        if (found.isPresent() && found.get() instanceof ClassicGroup classic) {
            return classic;
        }
        if (!request.memberId().isEmpty()) {
            throw new Refusal(KafkaError.UNKNOWN_MEMBER_ID, "the group does not exist");
        }
        return groups.put(request.groupId(), new ClassicGroup(groups, settings));
    }

    private static ClassicGroup require(Groups groups, String groupId, KafkaError otherwise) {
        return groups.find(groupId)
                .filter(ClassicGroup.class::isInstance)
                .map(ClassicGroup.class::cast)
                .orElseThrow(() -> new Refusal(otherwise, "\"" + groupId + "\" is not a classic group"));
    }

    private static Optional<ConsumerGroup> findMixed(Groups groups, String groupId) {
        return groups.find(groupId).filter(ConsumerGroup.class::isInstance).map(ConsumerGroup.class::cast);
    }

    private CompletionStage<SyncGroupResponse> sync(SyncGroupRequest request, Caller caller) {
        if (caller.version() >= FIRST_SYNC_WITH_PROTOCOL
                && (request.protocolType() == null || request.protocolName() == null)) {
            throw new Refusal(KafkaError.INCONSISTENT_GROUP_PROTOCOL, "protocol type and name must not be null");
        }
        access.heartbeats().add(request.groupId(), request.memberId(), caller);
        Groups groups = access.requireNamed(caller, request.groupId());
        return findMixed(groups, request.groupId())
                .<CompletionStage<SyncGroupResponse>>map(
                        group -> CompletableFuture.completedFuture(mixed.sync(group, request)))
                .orElseGet(() -> require(groups, request.groupId(), KafkaError.UNKNOWN_MEMBER_ID)
                        .sync(request));
    }

    private HeartbeatResponse heartbeat(HeartbeatRequest request, Caller caller) {
        access.heartbeats().add(request.groupId(), request.memberId(), caller);
        Groups groups = access.requireNamed(caller, request.groupId());
        findMixed(groups, request.groupId())
                .ifPresentOrElse(
                        group -> mixed.heartbeat(group, request),
                        () -> require(groups, request.groupId(), KafkaError.UNKNOWN_MEMBER_ID)
                                .heartbeat(request));
        return new HeartbeatResponseBuilder().build();
    }

    private LeaveGroupResponse leave(LeaveGroupRequest request, Caller caller) {
        Groups groups = access.requireNamed(caller, request.groupId());
        if (caller.version() < FIRST_WITH_MANY_LEAVING) {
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
        } catch (Refusal e) {
            response.errorCode(e.error().code());
        }
        return response.build();
    }

    private static void leave(Groups groups, String groupId, String memberId, @Nullable String instanceId) {
        groups.find(groupId)
                .orElseThrow(() -> new Refusal(KafkaError.UNKNOWN_MEMBER_ID, "the group does not exist"))
                .leave(memberId, instanceId);
    }
}

package org.example.frontend;

import static org.example.frontend.Lists.map;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.*;
import dev.wirecord.kafka.FindCoordinatorResponse.Coordinator;
import dev.wirecord.kafka.LeaveGroupResponse.MemberResponse;
import dev.wirecord.net.filter.FilterContext;
import java.net.InetSocketAddress;
import java.util.*;
import java.util.concurrent.*;

/** Handles FindCoordinator, and passes the requests of members to their {@link Group}. */
final class GroupApis {
    private static final byte GROUP_KEY_TYPE = 0;
    private static final int MIN_SESSION_TIMEOUT_MS = 6_000;
    private static final int MAX_SESSION_TIMEOUT_MS = 30 * 60_000;

    private final Map<String, Group> groups = new HashMap<>();
    private final InetSocketAddress address;

    GroupApis(ScheduledExecutorService loop, InetSocketAddress address) {
        this.address = address;
        loop.scheduleWithFixedDelay(
                () -> groups.values().removeIf(Group::expireMembers), 0, 100, TimeUnit.MILLISECONDS);
    }

    Group group(String id) {
        return groups.computeIfAbsent(id, unused -> new Group());
    }

    CompletionStage<FindCoordinatorResponse> findCoordinator(FindCoordinatorRequest request, FilterContext context) {
        if (request.keyType() != GROUP_KEY_TYPE) {
            // librdkafka retries all but the authorization errors, and the Java client shows the message of this one.
            return context.reject(
                    KafkaError.CLUSTER_AUTHORIZATION_FAILED, "transactions and share groups are not supported");
        }
        var response = FindCoordinatorResponse.builder();
        if (context.apiVersion() < 4) {
            response.nodeId(Broker.NODE_ID).host(address.getHostString()).port(address.getPort());
        } else {
            var self = Coordinator.builder().nodeId(Broker.NODE_ID);
            self.host(address.getHostString()).port(address.getPort());
            response.coordinators(
                    map(request.coordinatorKeys(), key -> self.key(key).build()));
        }
        return CompletableFuture.completedFuture(response.build());
    }

    CompletionStage<JoinGroupResponse> join(JoinGroupRequest request, FilterContext context) {
        int sessionTimeoutMs = request.sessionTimeoutMs();
        if (request.groupInstanceId() != null) {
            // A static member does not leave, so its restart would stop the group until its session expires.
            return context.reject(KafkaError.UNSUPPORTED_VERSION);
        } else if (sessionTimeoutMs < MIN_SESSION_TIMEOUT_MS || sessionTimeoutMs > MAX_SESSION_TIMEOUT_MS) {
            return context.reject(KafkaError.INVALID_SESSION_TIMEOUT);
        }
        Group group = group(request.groupId());
        return request.memberId().isEmpty() && context.apiVersion() >= 4
                ? CompletableFuture.completedFuture(group.assignId(sessionTimeoutMs))
                : group.join(request);
    }

    CompletionStage<SyncGroupResponse> sync(SyncGroupRequest request, FilterContext context) {
        return group(request.groupId()).sync(request);
    }

    HeartbeatResponse heartbeat(HeartbeatRequest request) {
        KafkaError error = group(request.groupId()).heartbeat(request.memberId(), request.generationId());
        return HeartbeatResponse.builder().errorCode(error.code()).build();
    }

    LeaveGroupResponse leave(LeaveGroupRequest request) {
        Group group = group(request.groupId());
        // Before version 3, a request has one member id in place of the list.
        KafkaError error = request.members().isEmpty() ? group.leave(request.memberId()) : KafkaError.NONE;
        var results = map(request.members(), member -> {
            var result = MemberResponse.builder().memberId(member.memberId()).groupInstanceId(member.groupInstanceId());
            return result.errorCode(group.leave(member.memberId()).code()).build();
        });
        return LeaveGroupResponse.builder()
                .errorCode(error.code())
                .members(results)
                .build();
    }
}

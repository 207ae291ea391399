package org.example.frontend;

import static dev.wirecord.conversation.KafkaError.*;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.example.frontend.Lists.map;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.*;
import dev.wirecord.kafka.JoinGroupResponse.JoinGroupResponseMember;
import java.nio.ByteBuffer;
import java.util.*;
import java.util.concurrent.*;

/**
 * One classic consumer group. In a rebalance all members join, and then sync to get what their leader has assigned.
 * Membership is not stored: after a restart the members get UNKNOWN_MEMBER_ID, and join again.
 */
final class Group {
    private enum State {
        JOINING,
        SYNCING,
        STABLE
    }

    private static final class Member {
        final Map<String, ByteBuffer> protocols = new LinkedHashMap<>();
        CompletableFuture<JoinGroupResponse> join = completedFuture(null);
        CompletableFuture<SyncGroupResponse> sync = completedFuture(null);
        ByteBuffer assignment = ByteBuffer.allocate(0);
        int sessionTimeoutMs;
        int rebalanceTimeoutMs;
        long lastSeenNanos;
    }

    /** The first one is the leader. */
    private final Map<String, Member> members = new LinkedHashMap<>();

    /** The member ids that have been returned with MEMBER_ID_REQUIRED, and the {@link System#nanoTime} at which each expires. */
    private final Map<String, Long> pendingIds = new HashMap<>();

    private State state = State.STABLE;
    private long stateSinceNanos;
    private int generation;
    private String protocolType;

    /** Returns an id for a new member to join with (KIP-394). Without one it could not leave, and each retry would add a member. */
    JoinGroupResponse assignId(int sessionTimeoutMs) {
        String id = UUID.randomUUID().toString();
        pendingIds.put(id, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(sessionTimeoutMs));
        return JoinGroupResponse.builder()
                .errorCode(MEMBER_ID_REQUIRED.code())
                .memberId(id)
                .build();
    }

    CompletionStage<JoinGroupResponse> join(JoinGroupRequest request) {
        boolean isKnown = pendingIds.remove(request.memberId()) != null || members.containsKey(request.memberId());
        if (!request.memberId().isEmpty() && !isKnown) {
            return completedFuture(joinError(UNKNOWN_MEMBER_ID));
        }
        String id = request.memberId().isEmpty() ? UUID.randomUUID().toString() : request.memberId();
        var member = new Member();
        request.protocols().forEach(protocol -> member.protocols.put(protocol.name(), protocol.metadata()));
        boolean isSameType = members.isEmpty() || request.protocolType().equals(protocolType);
        if (!isSameType || commonProtocol(id, member).isEmpty()) {
            return completedFuture(joinError(INCONSISTENT_GROUP_PROTOCOL));
        }
        protocolType = request.protocolType();
        member.sessionTimeoutMs = request.sessionTimeoutMs();
        // Version 0 has no rebalance timeout.
        int rebalanceTimeoutMs = request.rebalanceTimeoutMs();
        member.rebalanceTimeoutMs = rebalanceTimeoutMs < 0 ? member.sessionTimeoutMs : rebalanceTimeoutMs;
        member.join = new CompletableFuture<>();
        release(members.put(id, member), REBALANCE_IN_PROGRESS);
        rebalance();
        return member.join;
    }

    /** Returns a member's preferred protocol among those that all others support. */
    private Optional<String> commonProtocol(String id, Member member) {
        var names = new ArrayList<>(member.protocols.keySet());
        members.forEach(
                (otherId, other) -> names.removeIf(name -> !otherId.equals(id) && !other.protocols.containsKey(name)));
        return names.stream().findFirst();
    }

    /** Starts a rebalance unless one has started, and starts the next generation once all members have joined. */
    private void rebalance() {
        if (state != State.JOINING) {
            enter(State.JOINING);
            members.values().forEach(member -> respond(member, member.sync, syncError(REBALANCE_IN_PROGRESS)));
        }
        if (members.isEmpty() || members.values().stream().anyMatch(member -> member.join.isDone())) {
            return;
        }
        enter(State.SYNCING);
        String leader = leader();
        String protocol = commonProtocol(leader, members.get(leader)).orElseThrow();
        var subscriptions = map(members.keySet(), id -> {
            ByteBuffer subscription = members.get(id).protocols.get(protocol);
            return JoinGroupResponseMember.builder()
                    .memberId(id)
                    .metadata(subscription)
                    .build();
        });
        var response = JoinGroupResponse.builder().generationId(++generation).leader(leader);
        response.protocolType(protocolType).protocolName(protocol);
        members.forEach((id, member) -> {
            response.memberId(id).members(id.equals(leader) ? subscriptions : List.of());
            respond(member, member.join, response.build());
        });
    }

    CompletionStage<SyncGroupResponse> sync(SyncGroupRequest request) {
        KafkaError error = check(request.memberId(), request.generationId(), State.JOINING);
        if (error != NONE) {
            return completedFuture(syncError(error));
        }
        Member member = members.get(request.memberId());
        respond(member, member.sync, syncError(REBALANCE_IN_PROGRESS));
        member.sync = new CompletableFuture<>();
        if (state == State.SYNCING && request.memberId().equals(leader())) {
            for (var assigned : request.assignments()) {
                if (members.containsKey(assigned.memberId())) {
                    members.get(assigned.memberId()).assignment = assigned.assignment();
                }
            }
            enter(State.STABLE);
        }
        if (state == State.STABLE) {
            var response = SyncGroupResponse.builder();
            members.values()
                    .forEach(each -> respond(
                            each,
                            each.sync,
                            response.assignment(each.assignment).build()));
        }
        return member.sync;
    }

    KafkaError heartbeat(String memberId, int generationId) {
        return check(memberId, generationId, State.JOINING);
    }

    /** Checks the sender of an OffsetCommit. A consumer with manually assigned partitions has no generation. */
    KafkaError checkCommit(String memberId, int generationId) {
        return generationId < 0 && members.isEmpty() ? NONE : check(memberId, generationId, State.SYNCING);
    }

    private KafkaError check(String memberId, int generationId, State rejectedIn) {
        Member member = members.get(memberId);
        if (member == null) {
            return UNKNOWN_MEMBER_ID;
        } else if (generationId != generation) {
            return ILLEGAL_GENERATION;
        }
        member.lastSeenNanos = System.nanoTime();
        return state == rejectedIn ? REBALANCE_IN_PROGRESS : NONE;
    }

    KafkaError leave(String memberId) {
        if (!members.containsKey(memberId)) {
            return pendingIds.remove(memberId) == null ? UNKNOWN_MEMBER_ID : NONE;
        }
        release(members.remove(memberId), UNKNOWN_MEMBER_ID);
        rebalance();
        return NONE;
    }

    /** Removes the members that are silent or hold up a rebalance, and returns whether the group is empty. */
    boolean expireMembers() {
        int rebalanceTimeoutMs = members.values().stream()
                .mapToInt(member -> member.rebalanceTimeoutMs)
                .max()
                .orElse(0);
        boolean isOverdue = state != State.STABLE && millisSince(stateSinceNanos) > rebalanceTimeoutMs;
        boolean hasExpired = members.values().removeIf(member -> {
            boolean isWaiting = !member.join.isDone() || !member.sync.isDone();
            return !isWaiting && (isOverdue || millisSince(member.lastSeenNanos) > member.sessionTimeoutMs);
        });
        if (hasExpired) {
            rebalance();
        }
        pendingIds.values().removeIf(expiry -> System.nanoTime() - expiry > 0);
        return members.isEmpty() && pendingIds.isEmpty();
    }

    private String leader() {
        return members.keySet().iterator().next();
    }

    private void enter(State next) {
        state = next;
        stateSinceNanos = System.nanoTime();
    }

    /** Responds if the member is waiting, and restarts its session, because it sends no heartbeats while it waits. */
    private static <R> void respond(Member member, CompletableFuture<R> pending, R response) {
        if (pending.complete(response)) {
            member.lastSeenNanos = System.nanoTime();
        }
    }

    /** Fails the requests of a member that has been removed or replaced, if there is one. */
    private static void release(Member member, KafkaError error) {
        if (member != null) {
            member.join.complete(joinError(error));
            member.sync.complete(syncError(error));
        }
    }

    private static JoinGroupResponse joinError(KafkaError error) {
        return JoinGroupResponse.builder().errorCode(error.code()).build();
    }

    private static SyncGroupResponse syncError(KafkaError error) {
        return SyncGroupResponse.builder().errorCode(error.code()).build();
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }
}

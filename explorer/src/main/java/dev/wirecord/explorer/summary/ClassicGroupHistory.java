package dev.wirecord.explorer.summary;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.explorer.summary.ClassicExchange.Identity;
import dev.wirecord.explorer.summary.ClassicExchange.Member;
import dev.wirecord.explorer.summary.GroupRequest.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Derives the rebalances of a classic group from JoinGroup, SyncGroup, Heartbeat and LeaveGroup. */
final class ClassicGroupHistory extends GroupHistory {

    /** The Java client's reason for a JoinGroup after MEMBER_ID_REQUIRED, which a capture may lack. */
    private static final String GOT_MEMBER_ID = "need to re-join with the given member-id";

    /** Matches the reasons for a JoinGroup after REBALANCE_IN_PROGRESS in a Heartbeat, SyncGroup or OffsetCommit response. */
    private static final Pattern ALREADY_REBALANCING =
            Pattern.compile("already rebalancing|RebalanceInProgress|REBALANCE_IN_PROGRESS");

    /** The time within which another member's heartbeat can overtake a JoinGroup on the way to the coordinator. */
    private static final Duration MAX_OVERTAKING = Duration.ofSeconds(1);

    /** By the client's address, because a new member's first requests have no member id. */
    private final LruMap<String, MemberActivity> activities = new LruMap<>(MAX_MEMBERS);

    /** The reasons of first JoinGroup requests, by the member id that the coordinator assigned, or else by the client's address. */
    private final LruMap<String, String> newMembers = new LruMap<>(MAX_MEMBERS);

    private Set<String> members = new LinkedHashSet<>();

    /** The members of the previous generation that have not left. */
    private Set<String> previousMembers = new LinkedHashSet<>();

    private int generation = -1;

    /** The rebalance that has been triggered and has no generation yet. */
    private @Nullable Rebalance pending;

    /** Whether only a JoinGroup without a response indicates the pending rebalance. Not every JoinGroup causes one. */
    private boolean isUnconfirmed;

    /** Whether the pending rebalance removed the last known member, so that it ends without a JoinGroup. */
    private boolean isEmptied;

    /** The rebalance that produced the current generation. */
    private @Nullable Rebalance latest;

    private Instant joinedAt = Instant.MIN;
    private Instant previouslyJoinedAt = Instant.MIN;

    void add(ClassicExchange exchange) {
        MemberActivity activity = activities.get(exchange.request().client());
        if (activity == null) {
            activity = new MemberActivity();
            activities.put(exchange.request().client(), activity);
        }
        switch (exchange.apiKey()) {
            case ApiKeys.JOIN_GROUP -> join(exchange, activity);
            case ApiKeys.LEAVE_GROUP -> leave(exchange);
            default -> heartbeatOrSync(exchange, activity);
        }
        activity.add(exchange);
    }

    private void join(ClassicExchange exchange, MemberActivity activity) {
        GroupRequest request = exchange.request();
        Result result = request.result();
        if (result == Result.MEMBER_ID_REQUIRED
                || (exchange.identity() == Identity.REQUESTS_ID && result == Result.UNKNOWN)) {
            Member member = exchange.member();
            newMembers.put(member.id().isEmpty() ? request.client() : member.id(), member.reason());
            return;
        }
        Trigger trigger = joinTrigger(exchange, activity);
        if (result == Result.SUCCESS && exchange.generation() >= 0) {
            joined(trigger, request.responseTime(), exchange.generation());
            updateMembers(exchange);
        } else if (result == Result.REBALANCE_IN_PROGRESS || result == Result.UNKNOWN) {
            boolean isOnlyEvidence = result == Result.UNKNOWN && (pending == null || isUnconfirmed);
            signal(trigger);
            isUnconfirmed = isOnlyEvidence;
        }
    }

    private Trigger joinTrigger(ClassicExchange exchange, MemberActivity activity) {
        GroupRequest request = exchange.request();
        String id = exchange.member().id();
        String reason = exchange.member().reason();
        // The second request's reason only says that the member now has an id.
        String firstReason = newMembers.remove(id);
        firstReason = firstReason == null ? newMembers.remove(request.client()) : firstReason;
        boolean isNew =
                exchange.identity() != Identity.HAS_ID || firstReason != null || reason.startsWith(GOT_MEMBER_ID);
        Trigger trigger = request.asTrigger(
                isNew ? Trigger.Cause.MEMBER_JOINED : Trigger.Cause.MEMBER_REJOINED,
                id,
                firstReason == null ? reason : firstReason);
        boolean wasNotified = ALREADY_REBALANCING.matcher(reason).find();
        if (!wasNotified && (isNew || !reason.isEmpty())) {
            return trigger;
        }
        // Every member rejoins in a rebalance, so a rejoin is the cause only if nothing can have told the member to.
        Trigger notification = activity.notification();
        if (notification != null) {
            return notification;
        }
        boolean mayLackRequest = exchange.followsSkippedId() && activity.wasRequestDue(request.time());
        return wasNotified || mayLackRequest || id.isEmpty() ? trigger.withoutCause() : trigger;
    }

    private void joined(Trigger trigger, Instant time, int joined) {
        // Generations restart when the coordinator deletes an empty group.
        boolean isRestart = trigger.time().isAfter(joinedAt) && (joined < generation || (isEmptied && pending != null));
        if (joined > generation || isRestart) {
            endLeaveBefore(joined);
            startGeneration(offerToPending(trigger), joined, time);
        } else if (!trigger.time().isAfter(joinedAt)) {
            signal(trigger);
        }
        // Otherwise a follower or a static member got the current generation without a rebalance.
    }

    /** Ends a pending leave if a generation was skipped: the group became empty, even if the last LeaveGroup is not in the traffic. */
    private void endLeaveBefore(int next) {
        boolean skipsGeneration = generation >= 0 && next != generation + 1;
        if (skipsGeneration && pending != null && pending.trigger().cause() == Trigger.Cause.MEMBER_LEFT) {
            pending = null;
        }
    }

    /** Completes the rebalance that produced a generation at a time. */
    private void startGeneration(Rebalance rebalance, int next, Instant time) {
        rebalance.setGeneration(next);
        latest = rebalance;
        pending = null;
        previouslyJoinedAt = joinedAt;
        joinedAt = time;
        startGeneration(next);
    }

    private void startGeneration(int next) {
        generation = next;
        previousMembers = members;
        members = new LinkedHashSet<>();
    }

    private void updateMembers(ClassicExchange exchange) {
        if (exchange.generation() != generation) {
            return;
        }
        for (Member member : exchange.members()) {
            previousMembers.remove(member.id());
            addMember(member.id());
        }
        addMember(exchange.member().id());
        boolean isFullList = !exchange.members().isEmpty() && exchange.isComplete();
        if (isFullList && latest != null && latest.generation() == generation) {
            latest.setMissingMembers(previousMembers);
        }
    }

    private void addMember(String member) {
        if (members.size() < MAX_MEMBERS && !member.isEmpty()) {
            members.add(member);
        }
    }

    private void leave(ClassicExchange exchange) {
        GroupRequest request = exchange.request();
        // Clients often close the connection without waiting for this response.
        if (request.result() != Result.SUCCESS && request.result() != Result.UNKNOWN) {
            return;
        }
        for (Member member : exchange.members()) {
            members.remove(member.id());
            // The response to the last LeaveGroup can follow the JoinGroup responses that it releases.
            if (previousMembers.remove(member.id())
                    && latest != null
                    && !latest.missingMembers().isEmpty()) {
                latest.setMissingMembers(previousMembers);
            }
            signal(request.asTrigger(Trigger.Cause.MEMBER_LEFT, member.id(), member.reason()));
            isEmptied = members.isEmpty();
        }
    }

    private void heartbeatOrSync(ClassicExchange exchange, MemberActivity activity) {
        GroupRequest request = exchange.request();
        boolean isRebalancing = request.result() == Result.REBALANCE_IN_PROGRESS;
        if (exchange.generation() < generation || !(isRebalancing || request.result() == Result.SUCCESS)) {
            return;
        }
        if (exchange.generation() > generation) {
            startUnseenGeneration(exchange);
        } else if (!isRebalancing) {
            discardUnconfirmed(request);
        }
        addMember(exchange.member().id());
        boolean isSync = exchange.apiKey() == ApiKeys.SYNC_GROUP;
        // In a larger group, the member's activity may have been evicted.
        if (isSync
                && latest != null
                && members.size() < MAX_MEMBERS
                && activity.lastTime().isBefore(latest.trigger().time())) {
            // This member's JoinGroup is not in the traffic, and may have been the first.
            latest.dropCause();
        }
        Rebalance syncing = latest != null && latest.duration().isEmpty() ? latest : null;
        if (isRebalancing && (isSync || syncing == null)) {
            // Old brokers also return this error to heartbeats while they wait for the leader's assignment.
            signal(exchange.asEvidence());
        } else if (!isRebalancing && isSync && syncing != null) {
            syncing.setEnd(request.responseTime());
        }
    }

    /** Starts a generation whose JoinGroup responses are not in the traffic. */
    private void startUnseenGeneration(ClassicExchange exchange) {
        GroupRequest request = exchange.request();
        endLeaveBefore(exchange.generation());
        Rebalance rebalance = pending;
        if (rebalance == null && generation >= 0) {
            rebalance = start(exchange.asEvidence());
        }
        if (rebalance != null && (generation >= 0 || followsJoin(request, rebalance.trigger()))) {
            startGeneration(rebalance, exchange.generation(), request.time());
        } else {
            startGeneration(exchange.generation());
        }
        if (exchange.apiKey() != ApiKeys.SYNC_GROUP) {
            // The SyncGroup responses are missing too, so the rebalance has no duration.
            latest = null;
        }
    }

    /** Drops an unconfirmed rebalance if a later request still succeeded in the current generation. */
    private void discardUnconfirmed(GroupRequest request) {
        if (pending != null && isUnconfirmed) {
            Trigger trigger = pending.trigger();
            Duration margin = trigger.client().equals(request.client()) ? Duration.ZERO : MAX_OVERTAKING;
            if (request.time().isAfter(trigger.time().plus(margin))) {
                discard(pending);
                pending = null;
            }
        }
    }

    /** Returns whether a request follows its member's JoinGroup, so that it has the generation that resulted from it. */
    private static boolean followsJoin(GroupRequest request, Trigger trigger) {
        return (trigger.cause() == Trigger.Cause.MEMBER_JOINED || trigger.cause() == Trigger.Cause.MEMBER_REJOINED)
                && trigger.client().equals(request.client())
                && request.time().isAfter(trigger.time());
    }

    /** Attributes evidence of a rebalance to the one that was in progress at its time. */
    private void signal(Trigger trigger) {
        if (trigger.time().isAfter(joinedAt)) {
            offerToPending(trigger);
        } else if (latest != null && trigger.time().isAfter(previouslyJoinedAt)) {
            latest.offer(trigger);
        }
    }

    private Rebalance offerToPending(Trigger trigger) {
        Rebalance rebalance = pending;
        if (rebalance == null
                || (isEmptied
                        && trigger.cause() == Trigger.Cause.MEMBER_JOINED
                        && trigger.time().isAfter(rebalance.trigger().time()))) {
            rebalance = start(trigger);
        }
        rebalance.offer(trigger);
        pending = rebalance;
        isEmptied = false;
        isUnconfirmed = false;
        return rebalance;
    }
}

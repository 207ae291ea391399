package dev.wirecord.explorer.summary;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.explorer.inspect.NameText;
import dev.wirecord.explorer.inspect.Problem;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Derives the rebalances of a classic group from JoinGroup, SyncGroup, Heartbeat and LeaveGroup. */
final class ClassicGroupHistory extends GroupHistory {

    /** From this version on, the coordinator rejects a dynamic member's first JoinGroup with MEMBER_ID_REQUIRED (KIP-394). */
    private static final int MEMBER_ID_REQUIRED_VERSION = 4;

    /** The Java client's reasons for a JoinGroup after MEMBER_ID_REQUIRED and REBALANCE_IN_PROGRESS, which a capture may lack. */
    private static final String GOT_MEMBER_ID = "need to re-join with the given member-id";

    private static final String ALREADY_REBALANCING = "group is already rebalancing";

    /** The reasons of first JoinGroup requests, by the member id that the coordinator assigned, or else by the client's address. */
    private final LruMap<String, String> newMembers = new LruMap<>(MAX_MEMBERS);

    private Set<String> members = new LinkedHashSet<>();

    /** The members of the previous generation that have not left. */
    private Set<String> previousMembers = new LinkedHashSet<>();

    private int generation = -1;

    /** The rebalance that has been triggered and has no generation yet. */
    private @Nullable Rebalance pending;

    /** Whether the pending rebalance removed the last known member, so that it ends without a JoinGroup. */
    private boolean isEmptied;

    /** The rebalance that produced the current generation. */
    private @Nullable Rebalance latest;

    private Instant joinedAt = Instant.MIN;
    private Instant previouslyJoinedAt = Instant.MIN;

    @Override
    void add(ExchangeDetails exchange, FieldValues request, FieldValues response) {
        switch (exchange.apiKey()) {
            case ApiKeys.JOIN_GROUP -> join(exchange, request, response);
            case ApiKeys.LEAVE_GROUP -> leave(exchange, request, response);
            default -> heartbeatOrSync(exchange, request, response);
        }
    }

    private void join(ExchangeDetails exchange, FieldValues request, FieldValues response) {
        String member = memberId(request);
        String reason = Fields.string(request, "Reason");
        // A truncated request can lack the field.
        boolean hasNoId = request.has("MemberId") && member.isEmpty();
        boolean onlyRequestsId = hasNoId
                && exchange.version() >= MEMBER_ID_REQUIRED_VERSION
                && Fields.string(request, "GroupInstanceId").isEmpty();
        if (exchange.errors().contains(KafkaError.MEMBER_ID_REQUIRED)
                || (onlyRequestsId && exchange.responseBytes().isEmpty())) {
            String assigned = memberId(response);
            newMembers.put(assigned.isEmpty() ? exchange.client() : assigned, NameText.abbreviate(reason));
            return;
        }
        String id = member.isEmpty() ? memberId(response) : member;
        // The second request's reason only says that the member now has an id.
        String firstReason = newMembers.remove(id);
        firstReason = firstReason == null ? newMembers.remove(exchange.client()) : firstReason;
        Trigger.Cause cause = hasNoId || firstReason != null || reason.startsWith(GOT_MEMBER_ID)
                ? Trigger.Cause.MEMBER_JOINED
                : Trigger.Cause.MEMBER_REJOINED;
        Trigger trigger = Trigger.of(cause, exchange, id, firstReason == null ? reason : firstReason);
        if (reason.equals(ALREADY_REBALANCING) || (id.isEmpty() && cause == Trigger.Cause.MEMBER_REJOINED)) {
            trigger = trigger.withoutCause();
        }
        if (succeeded(response) && response.has("GenerationId")) {
            joined(trigger, Trigger.responseTime(exchange), response);
            updateMembers(exchange, response);
        } else if (exchange.errors().contains(KafkaError.REBALANCE_IN_PROGRESS)
                || exchange.responseBytes().isEmpty()) {
            signal(trigger);
        }
    }

    private void joined(Trigger trigger, Instant time, FieldValues response) {
        int joined = (int) Fields.number(response, "GenerationId", -1);
        // Generations restart when the coordinator deletes an empty group.
        boolean isRestart = trigger.time().isAfter(joinedAt) && (joined < generation || (isEmptied && pending != null));
        if (joined > generation || isRestart) {
            Rebalance rebalance = offerToPending(trigger);
            rebalance.setGeneration(joined);
            latest = rebalance;
            pending = null;
            startGeneration(joined);
            previouslyJoinedAt = joinedAt;
            joinedAt = time;
        } else if (!trigger.time().isAfter(joinedAt)) {
            signal(trigger);
        }
        // Otherwise a follower or a static member got the current generation without a rebalance.
    }

    private void startGeneration(int next) {
        generation = next;
        previousMembers = members;
        members = new LinkedHashSet<>();
    }

    private void updateMembers(ExchangeDetails exchange, FieldValues response) {
        if (Fields.number(response, "GenerationId", -1) != generation) {
            return;
        }
        List<FieldValues> listed = Fields.structs(response, "Members");
        for (FieldValues member : listed) {
            previousMembers.remove(memberId(member));
            addMember(memberId(member));
        }
        addMember(memberId(response));
        boolean isComplete =
                exchange.problems().stream().noneMatch(each -> each.kind() == Problem.Kind.TRUNCATED_RESPONSE);
        if (!listed.isEmpty() && isComplete && latest != null && latest.generation() == generation) {
            latest.setMissingMembers(previousMembers);
        }
    }

    private void addMember(String member) {
        if (members.size() < MAX_MEMBERS && !member.isEmpty()) {
            members.add(member);
        }
    }

    private void leave(ExchangeDetails exchange, FieldValues request, FieldValues response) {
        // Clients often close the connection without waiting for this response.
        if (exchange.responseBytes().isPresent() && !succeeded(response)) {
            return;
        }
        List<FieldValues> listed = Fields.structs(request, "Members");
        // Before version 3, the request itself names the member. A truncated one may name none.
        boolean isEmptyBatch = request.has("Members") && exchange.problems().isEmpty();
        List<FieldValues> leaving = listed.isEmpty() && !isEmptyBatch ? List.of(request) : listed;
        List<FieldValues> results = Fields.structs(response, "Members");
        for (int i = 0; i < leaving.size(); i++) {
            if (i < results.size() && !succeeded(results.get(i))) {
                continue;
            }
            String member = memberId(leaving.get(i));
            members.remove(member);
            // The reader reports a request late if it waits for a lost packet.
            if (previousMembers.remove(member)
                    && latest != null
                    && !latest.missingMembers().isEmpty()) {
                latest.setMissingMembers(previousMembers);
            }
            signal(Trigger.of(Trigger.Cause.MEMBER_LEFT, exchange, member, Fields.string(leaving.get(i), "Reason")));
            isEmptied = members.isEmpty();
        }
    }

    private void heartbeatOrSync(ExchangeDetails exchange, FieldValues request, FieldValues response) {
        int sent = (int) Fields.number(request, "GenerationId", -1);
        boolean isRebalancing = exchange.errors().contains(KafkaError.REBALANCE_IN_PROGRESS);
        if (sent < generation || !(isRebalancing || succeeded(response))) {
            return;
        }
        if (sent > generation) {
            // The JoinGroup responses of this generation are not in the traffic.
            if (pending != null && (generation >= 0 || followsJoin(exchange, pending.trigger()))) {
                pending.setGeneration(sent);
                pending = null;
            }
            latest = null;
            startGeneration(sent);
        }
        addMember(memberId(request));
        boolean isSync = exchange.apiKey() == ApiKeys.SYNC_GROUP;
        Rebalance syncing = latest != null && latest.duration().isEmpty() ? latest : null;
        if (isRebalancing && (isSync || syncing == null)) {
            // Old brokers also return this error to heartbeats while they wait for the leader's assignment.
            signal(Trigger.of(Trigger.Cause.NOT_VISIBLE, exchange, memberId(request), ""));
        } else if (!isRebalancing && isSync && syncing != null) {
            syncing.setEnd(Trigger.responseTime(exchange));
        }
    }

    /** Returns whether a request follows its member's JoinGroup, so that it has the generation that resulted from it. */
    private static boolean followsJoin(ExchangeDetails exchange, Trigger trigger) {
        return (trigger.cause() == Trigger.Cause.MEMBER_JOINED || trigger.cause() == Trigger.Cause.MEMBER_REJOINED)
                && trigger.client().equals(exchange.client())
                && exchange.time().isAfter(trigger.time());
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
        return rebalance;
    }
}

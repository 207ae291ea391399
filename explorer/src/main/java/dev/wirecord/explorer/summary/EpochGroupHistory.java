package dev.wirecord.explorer.summary;

import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.explorer.summary.GroupRequest.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Derives the rebalances of a consumer group (KIP-848), share group or streams group from the epochs in its heartbeats. */
final class EpochGroupHistory extends GroupHistory {

    private static final int JOIN_EPOCH = 0;
    private static final int LEAVE_EPOCH = -1;

    /** A static member leaves with this epoch and keeps its assignment, so the group does not rebalance. */
    private static final int STATIC_LEAVE_EPOCH = -2;

    /** Twice the default heartbeat interval, within which a response shows the epoch that a request caused. */
    private static final Duration MAX_EPOCH_DELAY = Duration.ofSeconds(10);

    /** Hashes of what a member subscribes to; null while unknown. */
    private static final class Member {
        @Nullable Integer topics;

        @Nullable Integer regex;
    }

    private final Map<String, Member> members = new HashMap<>();

    /** For each static member, whether it has left and kept its assignment. */
    private final LruMap<String, Boolean> instances = new LruMap<>(MAX_MEMBERS);

    /** The rebalances whose epoch no response has shown yet. */
    private final Deque<Rebalance> pending = new ArrayDeque<>();

    private List<Rebalance> latest = List.of();
    private int epoch = -1;

    /** When a response first showed the current epoch. */
    private Instant epochTime = Instant.MIN;

    /** A subscription that may not have changed anything. It is the trigger if a new epoch follows without another one. */
    private @Nullable Trigger possibleChange;

    void add(EpochExchange exchange) {
        Result result = exchange.request().result();
        // Clients often close the connection without waiting for the response to a leave.
        if (result != Result.SUCCESS && result != Result.UNKNOWN) {
            return;
        }
        if (exchange.sent() == LEAVE_EPOCH) {
            members.remove(exchange.memberId());
            instances.remove(exchange.instanceId());
            trigger(Trigger.Cause.MEMBER_LEFT, exchange);
        } else if (exchange.sent() == STATIC_LEAVE_EPOCH) {
            members.remove(exchange.memberId());
            instances.put(exchange.instanceId(), true);
        } else if (exchange.sent() > JOIN_EPOCH || (exchange.sent() == JOIN_EPOCH && result == Result.SUCCESS)) {
            heartbeat(exchange);
        }
    }

    private void heartbeat(EpochExchange exchange) {
        boolean isKnown = members.containsKey(exchange.memberId());
        Member member = members.getOrDefault(exchange.memberId(), new Member());
        if (exchange.sent() == JOIN_EPOCH) {
            join(exchange, isKnown);
        } else {
            compareSubscription(member, exchange);
        }
        member.topics = exchange.topics() == null ? member.topics : exchange.topics();
        member.regex = exchange.regex() == null ? member.regex : exchange.regex();
        if (members.size() < MAX_MEMBERS) {
            members.put(exchange.memberId(), member);
        }
        if (!exchange.instanceId().isEmpty()) {
            instances.put(exchange.instanceId(), false);
        }
        if (exchange.request().result() == Result.SUCCESS) {
            observeEpoch(exchange, isKnown);
        }
    }

    private void join(EpochExchange exchange, boolean isKnown) {
        Boolean hasLeft = instances.remove(exchange.instanceId());
        // A static member that gets the current epoch took over its assignment, also if its leave is not in the
        // traffic.
        if (hasLeft != null && (hasLeft || exchange.received() <= epoch)) {
            return;
        }
        if (members.isEmpty()) {
            // The rebalances that emptied the group have ended, and its epochs restart if it was deleted.
            pending.clear();
            epoch = Math.min(epoch, exchange.received() - 1);
        }
        if (!isKnown) {
            trigger(Trigger.Cause.MEMBER_JOINED, exchange);
        } else if (exchange.received() > epoch) {
            trigger(Trigger.Cause.MEMBER_REJOINED, exchange);
        }
    }

    private void compareSubscription(Member member, EpochExchange exchange) {
        boolean isChanged = differs(member.topics, exchange.topics()) || differs(member.regex, exchange.regex());
        // A full heartbeat repeats the subscription after an error, so the change itself may be in a lost request.
        if (isChanged && !exchange.isFull() && exchange.request().result() == Result.SUCCESS) {
            trigger(Trigger.Cause.SUBSCRIPTION_CHANGED, exchange);
            return;
        }
        boolean isFirst = (member.topics == null && exchange.topics() != null)
                || (member.regex == null && exchange.regex() != null);
        if (isChanged || (isFirst && !exchange.isFull())) {
            Trigger change = exchange.asTrigger(Trigger.Cause.SUBSCRIPTION_CHANGED);
            if (isLate(exchange)) {
                explainEarlier(change);
            } else {
                possibleChange = change;
            }
        }
    }

    private static boolean differs(@Nullable Integer known, @Nullable Integer sent) {
        return known != null && sent != null && !known.equals(sent);
    }

    private void observeEpoch(EpochExchange exchange, boolean isKnown) {
        int sent = exchange.sent();
        int received = exchange.received();
        Instant time = exchange.request().responseTime();
        if (received > epoch) {
            // A member's first heartbeat in the traffic only shows the current epoch, unless it changes it.
            if (pending.isEmpty() && sent != JOIN_EPOCH && (isKnown || received != sent || !latest.isEmpty())) {
                Trigger change = possibleChange;
                pending.add(start(
                        change != null && change.time().plus(MAX_EPOCH_DELAY).isAfter(time)
                                ? change
                                : exchange.asTrigger(Trigger.Cause.NOT_VISIBLE)));
            }
            possibleChange = null;
            epoch = received;
            epochTime = time;
            latest = List.copyOf(pending);
            pending.clear();
            latest.forEach(rebalance -> rebalance.setGeneration(received));
        } else if (received == epoch && sent != JOIN_EPOCH && sent < received && latest.isEmpty()) {
            // The epoch was first seen from a member whose join is not in the traffic.
            latest = List.of(start(exchange.asTrigger(Trigger.Cause.NOT_VISIBLE)));
            latest.get(0).setGeneration(received);
        }
        boolean isNewAssignment = exchange.hasAssignment() && exchange.topics() == null;
        if (received == epoch && (received != sent || (isNewAssignment && pending.isEmpty()))) {
            latest.forEach(rebalance -> rebalance.setEnd(time));
        }
    }

    private void trigger(Trigger.Cause cause, EpochExchange exchange) {
        Trigger trigger = exchange.asTrigger(cause);
        // Another member's response can show the new epoch before the trigger's own response arrives.
        if (trigger.time().isBefore(epochTime) && exchange.received() <= epoch && explainEarlier(trigger)) {
            return;
        }
        Rebalance rebalance = start(trigger);
        if (!isLate(exchange)) {
            if (pending.size() == MAX_REBALANCES) {
                pending.removeFirst();
            }
            pending.add(rebalance);
        }
    }

    /** Returns whether an exchange precedes the current epoch, because it was reported too late for the {@link ReorderBuffer}. */
    private boolean isLate(EpochExchange exchange) {
        return exchange.request().responseTime().isBefore(epochTime);
    }

    /** Makes a request the trigger of the rebalance that followed it, and returns false if that already has one. */
    private boolean explainEarlier(Trigger trigger) {
        Rebalance next = firstAfter(trigger.time()).orElse(null);
        if (next == null || next.trigger().cause() != Trigger.Cause.NOT_VISIBLE) {
            return false;
        }
        next.offer(trigger);
        return true;
    }
}

package dev.wirecord.explorer.summary;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.explorer.inspect.NameText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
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
    private final LruMap<String, Boolean> absentInstances = new LruMap<>(MAX_MEMBERS);

    /** The rebalances whose epoch no response has shown yet. */
    private final Deque<Rebalance> pending = new ArrayDeque<>();

    private List<Rebalance> latest = List.of();
    private int epoch = -1;

    /** When a response first showed the current epoch. */
    private Instant epochTime = Instant.MIN;

    /** A subscription whose predecessor is not in the traffic. It is the trigger if a new epoch follows without another one. */
    private @Nullable Trigger possibleChange;

    @Override
    void add(ExchangeDetails exchange, FieldValues request, FieldValues response) {
        int sent = (int) Fields.number(request, "MemberEpoch", Integer.MIN_VALUE);
        // Clients often close the connection without waiting for the response to a leave.
        if (!succeeded(response) && !(sent < 0 && exchange.responseBytes().isEmpty())) {
            return;
        }
        String id = memberId(request).isEmpty() ? memberId(response) : memberId(request);
        String instance = NameText.abbreviate(Fields.string(request, "InstanceId"));
        if (sent == LEAVE_EPOCH) {
            members.remove(id);
            trigger(Trigger.Cause.MEMBER_LEFT, exchange, id);
        } else if (sent == STATIC_LEAVE_EPOCH) {
            members.remove(id);
            absentInstances.put(instance, true);
        } else if (sent >= JOIN_EPOCH) {
            boolean isKnown = members.containsKey(id);
            if (sent == JOIN_EPOCH && absentInstances.remove(instance) == null) {
                join(exchange, id, isKnown, response);
            }
            if (sent != JOIN_EPOCH && isFirstSubscription(id, request)) {
                Trigger change = Trigger.of(Trigger.Cause.SUBSCRIPTION_CHANGED, exchange, id, "");
                if (isLate(exchange)) {
                    explainEarlier(change);
                } else {
                    possibleChange = change;
                }
            }
            if (updateSubscription(id, request) && sent != JOIN_EPOCH) {
                trigger(Trigger.Cause.SUBSCRIPTION_CHANGED, exchange, id);
            }
            observeEpoch(exchange, id, sent, isKnown, request, response);
        }
    }

    private void join(ExchangeDetails exchange, String id, boolean isKnown, FieldValues response) {
        int received = (int) Fields.number(response, "MemberEpoch", -1);
        if (members.isEmpty()) {
            // The rebalances that emptied the group have ended, and its epochs restart if it was deleted.
            pending.clear();
            epoch = Math.min(epoch, received - 1);
        }
        if (!isKnown) {
            trigger(Trigger.Cause.MEMBER_JOINED, exchange, id);
        } else if (received > epoch) {
            trigger(Trigger.Cause.MEMBER_REJOINED, exchange, id);
        }
    }

    /** Returns whether a subscription is the member's first in the traffic, and not part of a full heartbeat after an error. */
    private boolean isFirstSubscription(String id, FieldValues request) {
        Member member = members.getOrDefault(id, new Member());
        return Fields.number(request, "RebalanceTimeoutMs", -1) == -1
                && ((member.topics == null && request.get("SubscribedTopicNames") != null)
                        || (member.regex == null && request.get("SubscribedTopicRegex") != null));
    }

    /** Returns whether the subscription changed. Clients resend an unchanged one after an error. */
    private boolean updateSubscription(String id, FieldValues request) {
        Member member = members.get(id);
        if (member == null) {
            member = new Member();
            if (members.size() < MAX_MEMBERS) {
                members.put(id, member);
            }
        }
        boolean isChanged = false;
        if (request.get("SubscribedTopicNames") instanceof List<?> names) {
            Integer hash = new HashSet<>(names).hashCode();
            isChanged = member.topics != null && !hash.equals(member.topics);
            member.topics = hash;
        }
        if (request.get("SubscribedTopicRegex") instanceof String regex) {
            Integer hash = regex.hashCode();
            isChanged |= member.regex != null && !hash.equals(member.regex);
            member.regex = hash;
        }
        return isChanged;
    }

    private void observeEpoch(
            ExchangeDetails exchange, String id, int sent, boolean isKnown, FieldValues request, FieldValues response) {
        int received = (int) Fields.number(response, "MemberEpoch", -1);
        if (received > epoch) {
            // A member's first heartbeat in the traffic only shows the current epoch, unless it changes it.
            if (pending.isEmpty() && sent != JOIN_EPOCH && (isKnown || received != sent)) {
                Trigger unexplained = Trigger.of(Trigger.Cause.NOT_VISIBLE, exchange, id, "");
                Trigger change = possibleChange;
                pending.add(start(
                        change != null && change.time().plus(MAX_EPOCH_DELAY).isAfter(unexplained.time())
                                ? change
                                : unexplained));
            }
            possibleChange = null;
            epoch = received;
            epochTime = Trigger.responseTime(exchange);
            latest = List.copyOf(pending);
            pending.clear();
            latest.forEach(rebalance -> rebalance.setGeneration(received));
        }
        boolean isNewAssignment = response.get("Assignment") != null && request.get("SubscribedTopicNames") == null;
        if (received == epoch && (received != sent || (isNewAssignment && pending.isEmpty()))) {
            latest.forEach(rebalance -> rebalance.setEnd(Trigger.responseTime(exchange)));
        }
    }

    private void trigger(Trigger.Cause cause, ExchangeDetails exchange, String id) {
        Trigger trigger = Trigger.of(cause, exchange, id, "");
        if (isLate(exchange)) {
            if (!explainEarlier(trigger)) {
                start(trigger);
            }
            return;
        }
        if (pending.size() == MAX_REBALANCES) {
            pending.removeFirst();
        }
        pending.add(start(trigger));
    }

    /** Returns whether an exchange precedes the current epoch. The reader reports it late if it waits for a lost packet. */
    private boolean isLate(ExchangeDetails exchange) {
        return Trigger.responseTime(exchange).isBefore(epochTime);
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

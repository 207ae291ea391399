package dev.wirecord.explorer.summary;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.findings.ClientName;
import dev.wirecord.explorer.findings.Evidence;
import dev.wirecord.explorer.findings.Finding;
import dev.wirecord.explorer.findings.Phrases;
import dev.wirecord.explorer.findings.Tally;
import dev.wirecord.explorer.inspect.BrokerName;
import dev.wirecord.explorer.inspect.ConnectionEvent;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.explorer.inspect.NameText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Derives findings from the rebalances of groups: members that stopped sending heartbeats, and rebalance loops. */
final class GroupFindings {

    private static final int MAX_MEMBERS = 10_000;
    private static final int MISSED_HEARTBEATS = 3;
    private static final Duration MIN_SILENCE = Duration.ofSeconds(3);

    /** Twice the default of {@code group.consumer.max.session.timeout.ms}. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(2);

    private static final int MIN_REPEATS = 5;
    private static final Duration LOOP_WINDOW = Duration.ofMinutes(30);

    /** A static member has the same instance id after a restart, but another member id. */
    private record Key(String group, String instanceOrMemberId) {}

    /** A member's last request. The heartbeat interval is zero for a classic group, whose protocol does not carry it. */
    private record Member(
            String group, String id, ClientName client, BrokerName coordinator, Tally.Sample last, Duration interval) {}

    private final LruMap<Key, Member> members = new LruMap<>(MAX_MEMBERS);

    /** The last gap by client address, which may hide a member's leave. */
    private final LruMap<String, Instant> gaps = new LruMap<>(MAX_MEMBERS);

    void add(ConnectionEvent event) {
        if (event.kind().equals("GAP")) {
            gaps.put(event.client(), event.time());
        }
    }

    /** Adds a membership request of a group. */
    void add(String group, DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        FieldValues request = exchange.request();
        if (details.apiKey() == ApiKeys.LEAVE_GROUP || Fields.number(request, "MemberEpoch", 0) < 0) {
            members.remove(key(group, request));
            Fields.structs(request, "Members").forEach(member -> members.remove(key(group, member)));
        } else if (!Fields.string(request, "MemberId").isEmpty()) {
            members.put(
                    key(group, request),
                    new Member(
                            group,
                            GroupRequest.name(request, "MemberId"),
                            ClientName.of(details),
                            details.broker(),
                            Tally.Sample.of(details),
                            Duration.ofMillis(Fields.number(exchange.response(), "HeartbeatIntervalMs", 0))));
        }
    }

    private static Key key(String group, FieldValues member) {
        String instance = GroupRequest.name(member, "GroupInstanceId");
        return new Key(group, instance.isEmpty() ? GroupRequest.name(member, "MemberId") : instance);
    }

    List<Finding> report(List<Summary.Group> groups) {
        Map<String, List<Member>> byGroup =
                members.values().stream().filter(this::isFullyCaptured).collect(Collectors.groupingBy(Member::group));
        List<Finding> findings = new ArrayList<>();
        for (Summary.Group group : groups) {
            evictions(group, byGroup.getOrDefault(group.id(), List.of())).ifPresent(findings::add);
            loop(group).ifPresent(findings::add);
        }
        return findings;
    }

    private boolean isFullyCaptured(Member member) {
        Instant gap = gaps.get(member.last().client());
        return gap == null || gap.isBefore(member.last().time());
    }

    private static Optional<Finding> evictions(Summary.Group group, List<Member> members) {
        Tally tally = new Tally();
        tally.addNames(List.of(), List.of(group.id()));
        for (Member member : members) {
            group.rebalances().stream()
                    .filter(rebalance -> evicts(rebalance, member))
                    .findFirst()
                    .ifPresent(rebalance -> {
                        tally.addClient(member.client());
                        tally.addBroker(member.coordinator());
                        tally.addSample(member.last());
                        count(tally, rebalance.trigger());
                    });
        }
        return tally.count() == 0
                ? Optional.empty()
                : Optional.of(new Finding(
                        Finding.Kind.MEMBER_EVICTED,
                        "Member evicted: group " + NameText.of(group.id()) + " rebalanced without "
                                + Phrases.count(tally.count(), "member") + " that neither left nor rejoined: "
                                + tally.who() + ".",
                        "The session or rebalance timeout expired: check whether the consumer crashed, paused or lost its network.",
                        tally,
                        Evidence.ofGroups(tally)));
    }

    private static boolean evicts(Rebalance rebalance, Member member) {
        if (member.interval().isZero()) {
            return rebalance.missingMembers().contains(member.id());
        }
        Duration silence =
                Duration.between(member.last().time(), rebalance.trigger().time());
        return rebalance.trigger().cause() == Trigger.Cause.NOT_VISIBLE
                && silence.compareTo(member.interval().multipliedBy(MISSED_HEARTBEATS)) > 0
                && silence.compareTo(MIN_SILENCE) > 0
                && silence.compareTo(MAX_SILENCE) < 0;
    }

    private static Optional<Finding> loop(Summary.Group group) {
        List<Trigger> triggers =
                group.rebalances().stream().map(Rebalance::trigger).toList();
        for (int first = 0; first < triggers.size(); first++) {
            Instant end = triggers.get(first).time().plus(LOOP_WINDOW);
            List<Trigger> window = triggers.stream()
                    .skip(first)
                    .takeWhile(trigger -> trigger.time().isBefore(end))
                    .toList();
            if (repeats(window) >= MIN_REPEATS) {
                return Optional.of(loop(group.id(), window));
            }
        }
        return Optional.empty();
    }

    /** Counts the rebalances that scaling up and then down does not explain. A cooperative join or leave takes a second round. */
    private static int repeats(List<Trigger> triggers) {
        int departed = 0;
        int restarts = 0;
        int others = 0;
        for (Trigger trigger : triggers) {
            if (trigger.cause() == Trigger.Cause.MEMBER_LEFT) {
                departed++;
            } else if (trigger.cause() != Trigger.Cause.MEMBER_JOINED) {
                others++;
            } else if (restarts < departed) {
                restarts++;
            }
        }
        int joinsAndLeaves = triggers.size() - others;
        return restarts + Math.max(0, others - joinsAndLeaves);
    }

    private static Finding loop(String group, List<Trigger> triggers) {
        Tally tally = new Tally();
        tally.addNames(List.of(), List.of(group));
        Map<ClientName, Integer> counts = new LinkedHashMap<>();
        for (Trigger trigger : triggers) {
            count(tally, trigger);
            if (trigger.cause() != Trigger.Cause.NOT_VISIBLE) {
                counts.merge(ClientName.at(trigger.clientId(), trigger.client()), 1, Integer::sum);
            }
        }
        counts.forEach((client, count) -> {
            // Every member triggers a rebalance when it starts and when it stops.
            if (count > 2) {
                tally.addClient(client);
            }
        });
        return new Finding(
                Finding.Kind.REBALANCE_LOOP,
                "Rebalance loop: group " + NameText.of(group) + " rebalanced " + Phrases.count(tally.count(), "time")
                        + " in "
                        + Phrases.duration(Duration.between(tally.start(), tally.end()))
                        + (tally.clients().isEmpty() ? "." : ", triggered repeatedly by " + tally.who() + "."),
                "Unless this is a rolling restart, check the triggers under Rebalances.",
                tally,
                Evidence.ofGroups(tally));
    }

    private static void count(Tally tally, Trigger trigger) {
        tally.addOccurrence(trigger.time(), Duration.ZERO);
        tally.addSample(new Tally.Sample(trigger.client(), trigger.time()));
    }
}

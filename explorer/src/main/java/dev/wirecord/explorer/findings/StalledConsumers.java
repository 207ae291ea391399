package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.LruMap;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * Finds consumers that keep fetching a partition without advancing. Lists those that stop fetching as not checked.
 *
 * <p>{@code CONSUMER_STALLED} includes transactions that stay open by design. Lag, compacted gaps, replica fetchers,
 * and tools that call ListOffsets before they read again are not reported.
 */
final class StalledConsumers {

    private static final int MAX_INCIDENTS = 1_000;
    private static final int MAX_MEMBERS = 5_000;

    /** A shorter stall is not worth a remark, even if the capture lacks its end. */
    private static final Duration MIN_NOTABLE = Duration.ofSeconds(5);

    private record Key(Stall.Cause cause, String topic) {}

    private static final class Incident {
        final Tally tally = new Tally();
        Stall longest;

        Incident(Stall first) {
            longest = first;
        }
    }

    /** The group requests of a client, which show that it is alive while it does not fetch. */
    private static final class Member {
        Instant lastHeartbeat = Instant.MIN;
        Instant lastRebalance = Instant.MIN;
        Instant lastProgress = Instant.MIN;
        int committedOffsets;
    }

    private final Coverage coverage;
    private final UnaryOperator<String> topicNames;
    private final Transactions transactions;
    private final FetchPositions positions;
    private final Map<Key, Incident> incidents = new LinkedHashMap<>();
    private final LruMap<ClientName, Member> members = new LruMap<>(MAX_MEMBERS);

    StalledConsumers(Coverage coverage, UnaryOperator<String> topicNames, Transactions transactions) {
        this.coverage = coverage;
        this.topicNames = topicNames;
        this.transactions = transactions;
        this.positions = new FetchPositions(coverage);
    }

    void add(DecodedExchange exchange) {
        addGroupRequest(exchange);
        for (Stall stall : positions.add(exchange)) {
            if (stall.cause == Stall.Cause.OPEN_TRANSACTION && stall.transactionalId.isEmpty()) {
                stall.transactionalId = transactions.writerOf(stall.partition, stall.offset);
            }
            stall.isSelected |= exchange.isSelected();
            if (exchange.isSelected() && stall.hasLasted(Stall.MIN_DURATION)) {
                count(stall, exchange);
            }
        }
    }

    private void count(Stall stall, DecodedExchange exchange) {
        Key key = new Key(stall.cause, stall.partition.topic());
        Incident incident = coverage.entry(incidents, key, MAX_INCIDENTS, () -> new Incident(stall));
        if (incident == null) {
            return;
        }
        if (!stall.isReported) {
            stall.isReported = true;
            incident.tally.add(exchange, Duration.ZERO);
            incident.tally.addTransactionalId(stall.transactionalId);
        }
        incident.tally.addPeriod(stall.start, stall.end);
        if (stall.duration().compareTo(incident.longest.duration()) > 0) {
            incident.longest = stall;
        }
    }

    private void addGroupRequest(DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        switch (details.apiKey()) {
            case ApiKeys.JOIN_GROUP, ApiKeys.LEAVE_GROUP -> member(details).lastRebalance = details.time();
            case ApiKeys.HEARTBEAT, ApiKeys.CONSUMER_GROUP_HEARTBEAT -> {
                if (exchange.response().get("Assignment") != null
                        || Fields.number(exchange.request(), "MemberEpoch", 0) < 0) {
                    member(details).lastRebalance = details.time();
                } else if (exchange.isSelected()) {
                    member(details).lastHeartbeat = details.time();
                }
            }
            case ApiKeys.OFFSET_COMMIT, ApiKeys.TXN_OFFSET_COMMIT -> {
                // A slow consumer works through its buffer without fetching.
                int offsets = Fields.structs(exchange.request(), "Topics").hashCode();
                Member member = member(details);
                member.lastProgress = offsets == member.committedOffsets ? member.lastProgress : details.time();
                member.committedOffsets = offsets;
            }
            default -> {}
        }
    }

    private Member member(ExchangeDetails details) {
        ClientName client = ClientName.of(details);
        Member member = Objects.requireNonNullElseGet(members.get(client), Member::new);
        members.put(client, member);
        return member;
    }

    void report(List<Finding> findings) {
        incidents.values().forEach(incident -> findings.add(finding(incident.longest, incident.tally)));
        for (Stall stall : positions.unresolved()) {
            if (stall.isReported || !stall.isSelected) {
                continue;
            }
            Duration idle = idleTime(stall);
            if (stall.hasLasted(MIN_NOTABLE) && !stall.hasLasted(Stall.MIN_DURATION)) {
                coverage.addUndecided("whether " + stall.client.text() + " gets past " + stall.position(topicNames)
                        + ", where it was for the last " + Phrases.duration(stall.duration()) + " of its fetches"
                        + (stall.cause == Stall.Cause.OPEN_TRANSACTION ? " because of an open transaction" : ""));
            } else if (stall.cause == Stall.Cause.SAME_RECORDS && idle.compareTo(Stall.MIN_DURATION) >= 0) {
                // A paused partition looks the same as a record that the consumer cannot deserialize.
                coverage.addUndecided("whether " + stall.client.text() + " is paused or stuck: it fetched "
                        + stall.position(topicNames) + " (high watermark " + stall.highWatermark
                        + "), and then neither fetched more nor committed a new offset for " + Phrases.duration(idle));
            }
        }
    }

    /** Returns for how long a client kept its assignment after a stall's last response, without committing new offsets. */
    private Duration idleTime(Stall stall) {
        Member member = members.get(stall.client);
        if (member == null || !member.lastHeartbeat.isAfter(stall.end)) {
            return Duration.ZERO;
        }
        boolean isReassigned =
                member.lastRebalance.isAfter(stall.end) && member.lastRebalance.isBefore(member.lastHeartbeat);
        Instant since = member.lastProgress.isAfter(stall.end) ? member.lastProgress : stall.end;
        return isReassigned ? Duration.ZERO : Duration.between(since, member.lastHeartbeat);
    }

    private Finding finding(Stall stall, Tally tally) {
        tally.addNames(List.of(topicNames.apply(stall.partition.topic())), List.of());
        String others = tally.count() == 1
                ? ""
                : " It is the longest of " + Phrases.count(tally.count(), "stall") + " in this topic, which affect "
                        + tally.who() + ".";
        return new Finding(
                Finding.Kind.CONSUMER_STALLED,
                stall.problem() + ": " + stall.client.text() + " stayed at " + stall.position(topicNames) + " for "
                        + Phrases.duration(stall.duration()) + ", while the high watermark reached "
                        + stall.highWatermark + "." + others,
                stall.advice(),
                tally,
                Evidence.of(tally).trees());
    }
}

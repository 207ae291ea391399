package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.inspect.ConnectionKey;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.explorer.inspect.NameText;
import java.time.Duration;
import java.util.List;

/** Finds consumers that leave their group because they exceed {@code max.poll.interval.ms}. */
final class PollTimeouts {

    private static final int MAX_CONNECTIONS = 2_000;

    /** The Java client's reason in LeaveGroup. */
    private static final String REASON = "poll timeout has expired";

    private record Key(String group, boolean hasReason) {}

    private final Tallies<Key> timeouts;

    /** The leaves without a reason. A consumer that shuts down does not join again on the same connection. */
    private final LruMap<ConnectionKey, Tally> leaves = new LruMap<>(MAX_CONNECTIONS);

    PollTimeouts(Coverage coverage) {
        timeouts = new Tallies<>(coverage);
    }

    void add(DecodedExchange exchange) {
        switch (exchange.details().apiKey()) {
            // A new connection has reused the port.
            case ApiKeys.API_VERSIONS -> leaves.remove(exchange.connection());
            case ApiKeys.JOIN_GROUP -> join(exchange);
            case ApiKeys.LEAVE_GROUP -> leave(exchange);
            case ApiKeys.CONSUMER_GROUP_HEARTBEAT, ApiKeys.SHARE_GROUP_HEARTBEAT, ApiKeys.STREAMS_GROUP_HEARTBEAT -> {
                long epoch = Fields.number(exchange.request(), "MemberEpoch", 1);
                if (epoch < 0) {
                    leave(exchange);
                } else if (epoch == 0) {
                    join(exchange);
                }
            }
            default -> {}
        }
    }

    private void leave(DecodedExchange exchange) {
        if (!exchange.isSelected() || exchange.details().groups().isEmpty()) {
            return;
        }
        List<FieldValues> members = Fields.structs(exchange.request(), "Members");
        String reason = members.isEmpty() ? "" : Fields.string(members.get(0), "Reason");
        if (reason.contains(REASON)) {
            timeouts.add(new Key(group(exchange), true), exchange, Duration.ZERO);
        } else if (reason.isEmpty()) {
            Tally leave = new Tally();
            leave.add(exchange, Duration.ZERO);
            leave.addNames(List.of(), List.of(group(exchange)));
            leaves.put(exchange.connection(), leave);
        }
    }

    private void join(DecodedExchange exchange) {
        Tally leave = leaves.remove(exchange.connection());
        if (leave != null && leave.groups().contains(group(exchange))) {
            timeouts.of(new Key(group(exchange), false)).addAll(leave);
        }
    }

    private static String group(DecodedExchange exchange) {
        return NameText.abbreviate(Fields.string(exchange.request(), "GroupId"));
    }

    void report(List<Finding> findings) {
        timeouts.byKey()
                .forEach((key, tally) -> findings.add(new Finding(
                        Finding.Kind.POLL_TIMEOUT,
                        (key.hasReason() ? "Poll timeout: " : "Probable poll timeout: ") + tally.who()
                                + (key.hasReason() ? " exceeded max.poll.interval.ms and left" : " left and rejoined")
                                + " group " + NameText.of(key.group()) + " at " + tally.where() + ", "
                                + Phrases.count(tally.count(), "time") + ".",
                        (key.hasReason() ? "" : "Unless it resubscribed, the consumer exceeded max.poll.interval.ms. ")
                                + "Process fewer records per poll, or raise the interval.",
                        tally,
                        Evidence.ofGroups(tally).clients(tally))));
    }
}

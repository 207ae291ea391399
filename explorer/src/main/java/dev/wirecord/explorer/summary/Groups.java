package dev.wirecord.explorer.summary;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.NameText;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Routes the exchanges of group protocols to the history of their group, in the order of their responses. */
final class Groups {

    static final int MAX_GROUPS = 1_000;

    private record Key(String id, String type) {}

    private final Map<Key, GroupHistory> histories = new HashMap<>();
    private final Set<String> selected = new HashSet<>();
    private final CorrelationIds correlationIds = new CorrelationIds();
    private final ReorderBuffer updates = new ReorderBuffer();
    private final GroupFindings findings;
    private long omitted;

    Groups(GroupFindings findings) {
        this.findings = findings;
    }

    /** Adds an exchange. Those that a filter hides count too, or their rebalances would seem to have no cause. */
    void add(DecodedExchange decoded) {
        Exchange exchange = decoded.exchange();
        ExchangeDetails details = decoded.details();
        String type = type(details.apiKey());
        if (type == null || details.groups().isEmpty()) {
            correlationIds.addOther(exchange);
            return;
        }
        Key key = new Key(NameText.abbreviate(details.groups().get(0)), type);
        if (histories.size() >= MAX_GROUPS && !histories.containsKey(key)) {
            omitted++;
            return;
        }
        findings.add(key.id(), decoded);
        if (decoded.isSelected()) {
            selected.add(key.id());
        }
        GroupHistory history = histories.computeIfAbsent(
                key, any -> type.equals("classic") ? new ClassicGroupHistory() : new EpochGroupHistory());
        FieldValues request = decoded.request();
        FieldValues response = decoded.response();
        if (history instanceof ClassicGroupHistory classic) {
            ClassicExchange next =
                    ClassicExchange.of(details, request, response, correlationIds.addMembership(exchange));
            updates.add(next.request().responseTime(), next.estimateBytes(), () -> classic.add(next));
        } else if (history instanceof EpochGroupHistory epochs) {
            EpochExchange next = EpochExchange.of(details, request, response);
            updates.add(next.request().responseTime(), next.estimateBytes(), () -> epochs.add(next));
        }
    }

    private static @Nullable String type(int apiKey) {
        return switch (apiKey) {
            case ApiKeys.JOIN_GROUP, ApiKeys.SYNC_GROUP, ApiKeys.HEARTBEAT, ApiKeys.LEAVE_GROUP -> "classic";
            case ApiKeys.CONSUMER_GROUP_HEARTBEAT -> "consumer";
            case ApiKeys.SHARE_GROUP_HEARTBEAT -> "share";
            case ApiKeys.STREAMS_GROUP_HEARTBEAT -> "streams";
            default -> null;
        };
    }

    /** Returns the number of requests whose group exceeded the limit. */
    long omitted() {
        return omitted;
    }

    /** Returns the groups of which a filter selected at least one membership request. */
    List<Summary.Group> report() {
        updates.flush();
        return histories.entrySet().stream()
                .filter(group -> selected.contains(group.getKey().id()))
                .map(group -> group.getValue()
                        .report(group.getKey().id(), group.getKey().type()))
                .sorted(Comparator.comparing(Summary.Group::id).thenComparing(Summary.Group::type))
                .toList();
    }
}

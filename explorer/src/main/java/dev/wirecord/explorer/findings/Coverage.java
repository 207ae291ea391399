package dev.wirecord.explorer.findings;

import dev.wirecord.explorer.inspect.BrokerName;
import dev.wirecord.explorer.inspect.ConnectionEvent;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.ExchangeOutcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tracks what was and what could not be checked, so that the absence of findings does not pass for health. */
final class Coverage {

    private static final int MAX_UNDECIDED = 3;

    /** The checks that need particular exchanges. */
    enum Check {
        PROGRESS("consumer progress", "Fetch response"),
        ASSIGNMENTS("unassigned topics", "group assignment"),
        APIS("missing APIs", "ApiVersions response"),
        METADATA("contradictions", "Metadata response");

        private final String subject;
        private final String unit;

        Check(String subject, String unit) {
            this.subject = subject;
            this.unit = unit;
        }
    }

    private final Map<Check, Long> checked = new EnumMap<>(Check.class);
    private final Set<String> undecided = new LinkedHashSet<>();
    private long moreUndecided;
    private long requests;
    private long hidden;
    private long undecoded;
    private long withoutAcks;
    private long unknownOutcomes;
    private long tlsConnections;
    private final Set<String> unseenBrokers = new TreeSet<>();
    private boolean isOverLimit;
    private Instant end = Instant.MIN;

    void add(DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        Instant time = details.time().plus(details.timeInFlight());
        end = time.isAfter(end) ? time : end;
        requests++;
        if (!exchange.isSelected()) {
            hidden++;
        } else if (details.outcome() == ExchangeOutcome.RESPONSE_MISSING
                || details.outcome() == ExchangeOutcome.REQUESTS_ONLY
                || details.outcome() == ExchangeOutcome.RESPONSE_NOT_RECORDED) {
            unknownOutcomes++;
        } else if (details.outcome() == ExchangeOutcome.NO_RESPONSE_EXPECTED) {
            withoutAcks++;
        } else if (!details.problems().isEmpty()) {
            undecoded++;
        }
    }

    void add(ConnectionEvent event) {
        if (event.kind().equals("TLS")) {
            tlsConnections++;
        }
    }

    void addUnseenBroker(BrokerName broker) {
        unseenBrokers.add(broker.text());
    }

    void addChecked(Check check, DecodedExchange exchange) {
        if (exchange.isSelected()) {
            checked.merge(check, 1L, Long::sum);
        }
    }

    /** Adds a phrase for something suspicious that may also be healthy. */
    void addUndecided(String phrase) {
        if (undecided.size() < MAX_UNDECIDED) {
            undecided.add(phrase);
        } else if (!undecided.contains(phrase)) {
            moreUndecided++;
        }
    }

    /** Notes that a limit made a check drop some of its state. */
    void addOverflow() {
        isOverLimit = true;
    }

    void addUnknownOutcomes(long count) {
        unknownOutcomes += count;
    }

    /** Returns the time at which the last exchange ended. */
    Instant end() {
        return end;
    }

    /** Returns the value of a key, and creates it if necessary. Returns null, and notes the omission, if the map is full. */
    <K, V> @Nullable V entry(Map<K, V> map, K key, int limit, Supplier<V> factory) {
        if (map.size() >= limit && !map.containsKey(key)) {
            addOverflow();
            return null;
        }
        return map.computeIfAbsent(key, any -> factory.get());
    }

    /** Returns a phrase for each check that had something to examine; none without requests. */
    List<String> checked() {
        List<String> phrases = new ArrayList<>();
        addCount(phrases, requests - hidden, "request", " for errors, delays, disconnects and rebalances");
        checked.forEach((check, count) -> addCount(phrases, count, check.unit, " for " + check.subject));
        return phrases;
    }

    List<String> unchecked(boolean hasWarnings) {
        List<String> phrases = new ArrayList<>(undecided);
        addCount(phrases, moreUndecided, "more such case", "");
        if (!unseenBrokers.isEmpty()) {
            phrases.add("whether clients can reach " + Phrases.list(List.copyOf(unseenBrokers)));
        }
        addCount(phrases, tlsConnections, "TLS connection", "");
        addCount(phrases, hidden, "request", " that the filters hide");
        addCount(phrases, unknownOutcomes, "request", " with an unknown outcome");
        addCount(phrases, withoutAcks, "request", " with acks=0");
        addCount(phrases, undecoded, "exchange", " that could not be fully decoded");

        if (isOverLimit) {
            phrases.add("clients, brokers or topics beyond the summary's limits (use a filter)");
        }
        if (hasWarnings) {
            phrases.add("missing or skipped data (see the warnings)");
        }
        return phrases;
    }

    private static void addCount(List<String> phrases, long count, String unit, String rest) {
        if (count > 0) {
            phrases.add(Phrases.count(count, unit) + rest);
        }
    }
}

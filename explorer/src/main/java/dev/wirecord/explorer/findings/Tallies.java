package dev.wirecord.explorer.findings;

import dev.wirecord.explorer.inspect.DecodedExchange;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Keeps a tally for each key, up to a limit. It ignores the exchanges that a filter hides. */
final class Tallies<K> {

    private static final int MAX_KEYS = 1_000;

    private final Map<K, Tally> tallies = new LinkedHashMap<>();
    private final Coverage coverage;

    Tallies(Coverage coverage) {
        this.coverage = coverage;
    }

    /** Returns the tally of a key; beyond the limit, one that is not kept. */
    Tally of(K key) {
        Tally tally = coverage.entry(tallies, key, MAX_KEYS, Tally::new);
        return tally == null ? new Tally() : tally;
    }

    /** Counts an exchange with its topics and groups. */
    void add(K key, DecodedExchange exchange, Duration wait) {
        if (exchange.isSelected()) {
            Tally tally = of(key);
            tally.add(exchange, wait);
            tally.addNames(exchange.details().topics(), exchange.details().groups());
        }
    }

    /** Returns the tallies, which the caller may modify. */
    Map<K, Tally> byKey() {
        return tallies;
    }
}

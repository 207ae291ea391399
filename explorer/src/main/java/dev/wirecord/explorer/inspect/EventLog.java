package dev.wirecord.explorer.inspect;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Counts connection events by kind, and keeps the first few of each kind. */
public final class EventLog {

    /** The number of events that are kept of each kind. */
    public static final int MAX_PER_KIND = 10;

    private final Map<String, Long> counts = new LinkedHashMap<>();
    private final List<ConnectionEvent> events = new ArrayList<>();

    /** Counts an event, and returns whether it is kept. */
    public boolean add(ConnectionEvent event) {
        boolean isKept = counts.merge(event.kind(), 1L, Long::sum) <= MAX_PER_KIND;
        if (isKept) {
            events.add(event);
        }
        return isKept;
    }

    /** Returns the number of events of each kind, in the order of first occurrence. */
    public Map<String, Long> counts() {
        return Collections.unmodifiableMap(counts);
    }

    /** Returns the kept events in order. */
    public List<ConnectionEvent> events() {
        return Collections.unmodifiableList(events);
    }

    /** Returns a line with the total of each kind. */
    public List<String> totals() {
        return counts.entrySet().stream()
                .map(count -> String.format(
                        Locale.ROOT,
                        "%s: %,d in total%s",
                        ConnectionEvent.words(count.getKey()),
                        count.getValue(),
                        count.getValue() > MAX_PER_KIND ? ", of which the first " + MAX_PER_KIND + " are listed" : ""))
                .toList();
    }
}

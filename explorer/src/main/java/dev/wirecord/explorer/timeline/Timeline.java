package dev.wirecord.explorer.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The list and the chart of a page.
 *
 * @param began the time of the first request
 * @param length the time from the first listed request to the last
 * @param notes sentences about what the file or the page lacks
 * @param rows the exchanges in the order of their requests
 * @param connections the connections of the rows, by number
 * @param bars the chart of requests over time
 * @param apis the APIs of the rows
 * @param clients the quoted client ids
 * @param errors the errors of the rows, the most frequent first
 * @param wrong the number of rows with errors
 * @param unanswered the number of rows without a response
 * @param hasValues whether the frames include record values
 */
public record Timeline(
        String began,
        String length,
        List<String> notes,
        List<TimelineRow> rows,
        List<TimelineConnection> connections,
        List<TimelineBar> bars,
        List<TimelineChoice> apis,
        List<TimelineChoice> clients,
        List<TimelineChoice> errors,
        int wrong,
        int unanswered,
        boolean hasValues) {

    /** Browsers lay out only the groups of rows that are in view, which is faster than deciding for each row. */
    private static final int GROUP = 100;

    /** @param ordered at least one exchange, in the order of the requests */
    static Timeline of(List<TimelineEntry> ordered, List<String> notes, boolean hasValues, TimeAxis axis) {
        Times times = new Times(axis.start(), axis.zone());
        Map<String, TimelineConnection> connections = new LinkedHashMap<>();
        List<TimelineRow> rows = new ArrayList<>(ordered.size());
        for (TimelineEntry each : ordered) {
            TimelineConnection connection = connections.computeIfAbsent(
                    each.facts().client(), client -> new TimelineConnection(connections.size() + 1, client));
            int inFlight = connection.add(each);
            rows.add(TimelineRow.of(rows.size() + 1, each, connection.number(), inFlight, times));
        }
        return new Timeline(
                times.date(),
                Times.length(Duration.between(axis.start(), axis.end())),
                notes,
                rows,
                List.copyOf(connections.values()),
                TimelineBar.of(ordered, axis),
                List.copyOf(choices(rows, row -> List.of(row.api()))),
                List.copyOf(choices(rows, row -> row.clientId().isEmpty() ? List.of() : List.of(row.clientId()))),
                choices(rows, TimelineRow::errors).stream()
                        .sorted(Comparator.comparingInt(TimelineChoice::count).reversed())
                        .toList(),
                (int) ordered.stream().filter(TimelineEntry::hasErrors).count(),
                (int) ordered.stream()
                        .filter(each -> each.outcome() == Outcome.UNANSWERED)
                        .count(),
                hasValues);
    }

    /** Returns the rows in groups for lazy layout. */
    public List<List<TimelineRow>> groups() {
        return IntStream.iterate(0, from -> from < rows.size(), from -> from + GROUP)
                .mapToObj(from -> rows.subList(from, Math.min(rows.size(), from + GROUP)))
                .toList();
    }

    /** Returns a number with thousands separators. */
    public String count(int number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** Counts the rows for each name. */
    private static Collection<TimelineChoice> choices(
            List<TimelineRow> rows, Function<TimelineRow, List<String>> names) {
        Map<String, TimelineChoice> choices = new TreeMap<>();
        for (TimelineRow row : rows) {
            names.apply(row).forEach(name -> choices.merge(name, TimelineChoice.first(name, row), TimelineChoice::and));
        }
        return choices.values();
    }
}

package dev.wirecord.explorer.timeline;

import static java.util.Objects.requireNonNull;

import dev.wirecord.explorer.summary.Summary;
import dev.wirecord.explorer.summary.SummaryTable;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * The parts of the page that {@link Timeline}, a released record, cannot be extended by.
 *
 * @param totals the counts over all selected exchanges, including those beyond the list's limit
 * @param tables the sections of the summary
 * @param axis the labels of the chart's time axis
 * @param filters the filters for brokers, topics and groups
 * @param labels the labels of the rows, in their order
 */
public record TimelineOverview(
        Summary.Totals totals,
        List<SummaryTable> tables,
        List<String> axis,
        List<RowFilter> filters,
        List<RowLabels> labels) {

    /** Returns the labels of a row. */
    public RowLabels of(TimelineRow row) {
        return labels.get(row.number() - 1);
    }

    /** Returns the number of rows that could not be decoded completely. */
    public long undecoded() {
        return labels.stream().filter(RowLabels::isUndecoded).count();
    }

    /** Returns the time from the first request to the last. */
    public String duration() {
        Duration duration = Duration.between(requireNonNull(totals.start()), requireNonNull(totals.end()));
        return Times.length(duration) + (duration.toMinutes() == 0 ? " s" : "");
    }

    /** Returns a number with thousands separators. */
    public String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}

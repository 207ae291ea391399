package dev.wirecord.explorer.timeline;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The horizontal axis of the chart, which is divided into {@link TimelineBar#COUNT} intervals.
 *
 * @param start the time at its left end
 * @param end the time at its right end
 * @param zone the time zone of its labels
 */
record TimeAxis(Instant start, Instant end, ZoneId zone) {

    private static final int LABELS = 5;

    /** Returns the index of the interval that contains a time. */
    int place(Instant time) {
        return start.equals(end)
                ? 0
                : (int) Math.min(TimelineBar.COUNT - 1, nanosTo(time) * TimelineBar.COUNT / nanosTo(end));
    }

    /** Returns the label for the start of an interval. It includes the date if the axis spans several days. */
    String label(int place) {
        Instant time =
                start.plus(Duration.between(start, end).multipliedBy(place).dividedBy(TimelineBar.COUNT));
        Times times = new Times(start, zone);
        return times.day(start).equals(times.day(end)) ? times.clock(time) : times.day(time) + " " + times.clock(time);
    }

    /** Returns evenly spaced labels, including both ends. */
    List<String> labels() {
        return IntStream.range(0, LABELS)
                .mapToObj(i -> label(i * TimelineBar.COUNT / (LABELS - 1)))
                .toList();
    }

    /** Converts without overflow: a corrupt timestamp can be centuries away from the others. */
    private double nanosTo(Instant time) {
        Duration duration = Duration.between(start, time);
        return duration.toSeconds() * 1e9 + duration.toNanosPart();
    }
}

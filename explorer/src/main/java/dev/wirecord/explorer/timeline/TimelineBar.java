package dev.wirecord.explorer.timeline;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * One of the bars above the list, which show when much was said and when something went wrong.
 *
 * @param place which one it is, from the left
 * @param height how many exchanges began in its time, in hundredths of the highest bar
 * @param wrong how many of them are in trouble, in the same unit
 * @param first the exchange that it leads to: the first in trouble, or else the first
 * @param text what it stands for
 */
public record TimelineBar(int place, int height, int wrong, int first, String text) {

    /** How many there are. */
    public static final int COUNT = 120;

    private static final int HIGHEST = 100;

    /** A single error among thousands has to be seen. */
    private static final int LOWEST = 12;

    /** The bars of exchanges that are in the order of their times, numbered from 1. */
    static List<TimelineBar> of(List<Said> said, Times times) {
        Duration length =
                Duration.between(times.beginning(), said.get(said.size() - 1).time());
        int[] counts = new int[COUNT];
        int[] troubles = new int[COUNT];
        int[] firsts = new int[COUNT];
        for (int i = 0; i < said.size(); i++) {
            Said each = said.get(i);
            int place = place(Duration.between(times.beginning(), each.time()), length);
            if (counts[place]++ == 0 || (each.isTrouble() && troubles[place] == 0)) {
                firsts[place] = i + 1;
            }
            troubles[place] += each.isTrouble() ? 1 : 0;
        }
        int most = 0;
        for (int count : counts) {
            most = Math.max(most, count);
        }
        List<TimelineBar> bars = new ArrayList<>();
        for (int i = 0; i < COUNT; i++) {
            if (counts[i] > 0) {
                Instant from = times.beginning().plus(length.multipliedBy(i).dividedBy(COUNT));
                String text = times.since(from) + ": " + Counts.of(counts[i], "request")
                        + (troubles[i] == 0 ? "" : ", " + troubles[i] + " with an error or without an answer");
                bars.add(new TimelineBar(i, height(counts[i], most), height(troubles[i], most), firsts[i], text));
            }
        }
        return bars;
    }

    private static int place(Duration since, Duration length) {
        return length.isZero() ? 0 : (int) Math.min(COUNT - 1, nanos(since) * COUNT / nanos(length));
    }

    /** Converts without overflow: a corrupt timestamp can be centuries away from the others. */
    private static double nanos(Duration duration) {
        return duration.toSeconds() * 1e9 + duration.toNanosPart();
    }

    private static int height(int count, int most) {
        return count == 0 ? 0 : Math.max(LOWEST, HIGHEST * count / most);
    }
}

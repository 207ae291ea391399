package dev.wirecord.explorer.timeline;

import dev.wirecord.explorer.findings.Phrases;
import java.util.ArrayList;
import java.util.List;

/**
 * One bar of the chart of requests and failures over time.
 *
 * @param place the index from the left
 * @param height the number of requests in its interval, in percent of the highest bar
 * @param wrong the number of those with an error or without a response, in the same unit
 * @param first the row that it links to: the first failure, or else the first request
 * @param text its tooltip
 */
public record TimelineBar(int place, int height, int wrong, int first, String text) {

    /** The number of bars. */
    public static final int COUNT = 120;

    private static final int HIGHEST = 100;

    /** A single error among thousands must stay visible. */
    private static final int LOWEST = 12;

    /** Returns the bars for exchanges in the order of their requests, which are numbered from 1. */
    static List<TimelineBar> of(List<TimelineEntry> entries, TimeAxis axis) {
        int[] counts = new int[COUNT];
        int[] failures = new int[COUNT];
        int[] firsts = new int[COUNT];
        for (int i = 0; i < entries.size(); i++) {
            TimelineEntry each = entries.get(i);
            int place = axis.place(each.time());
            if (counts[place]++ == 0 || (each.isFailure() && failures[place] == 0)) {
                firsts[place] = i + 1;
            }
            failures[place] += each.isFailure() ? 1 : 0;
        }
        int max = 0;
        for (int count : counts) {
            max = Math.max(max, count);
        }
        List<TimelineBar> bars = new ArrayList<>();
        for (int i = 0; i < COUNT; i++) {
            if (counts[i] > 0) {
                String text = axis.label(i) + ": " + Phrases.count(counts[i], "request")
                        + (failures[i] == 0 ? "" : ", " + failures[i] + " with an error or without a response");
                bars.add(new TimelineBar(i, height(counts[i], max), height(failures[i], max), firsts[i], text));
            }
        }
        return bars;
    }

    private static int height(int count, int max) {
        return count == 0 ? 0 : Math.max(LOWEST, HIGHEST * count / max);
    }
}

package dev.wirecord.explorer.findings;

import dev.wirecord.explorer.inspect.NameText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Formats the counts, durations and lists in the sentences of findings. */
public final class Phrases {

    private static final int MAX_LISTED = 3;

    private Phrases() {}

    /** Returns, for example, {@code 1 request} or {@code 20,000 requests}. */
    public static String count(long count, String unit) {
        return String.format(Locale.ROOT, "%,d %s%s", count, unit, count == 1 ? "" : "s");
    }

    /** Returns, for example, {@code 250 ms} or {@code 30.0 s}. */
    public static String duration(Duration duration) {
        long millis = TimeUnit.MILLISECONDS.convert(duration);
        return millis < 1_000 ? millis + " ms" : String.format(Locale.ROOT, "%,.1f s", millis / 1e3);
    }

    /** Returns {@code a, b and c}, or {@code a, b, c and others}. */
    static String list(List<String> items) {
        if (items.size() <= 1) {
            return String.join("", items);
        }
        int last = Math.min(items.size() - 1, MAX_LISTED);
        return String.join(", ", items.subList(0, last)) + " and "
                + (items.size() > MAX_LISTED ? "others" : items.get(last));
    }

    /** Returns escaped names with their type, as in {@code topics a and b}; an empty string without names. */
    static String names(String type, List<String> names) {
        return names.isEmpty()
                ? ""
                : type
                        + (names.size() == 1 ? " " : "s ")
                        + list(names.stream().map(NameText::of).toList());
    }
}

package dev.wirecord.explorer.timeline;

import java.util.Locale;

/** Formats counts with their unit. */
final class Counts {

    private Counts() {}

    /** Returns, for example, "1 request" or "20,000 requests". */
    static String of(long count, String thing) {
        return String.format(Locale.ROOT, "%,d %s%s", count, thing, count == 1 ? "" : "s");
    }
}

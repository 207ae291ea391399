package dev.wirecord.browser.shim.java.time;

import org.teavm.jso.JSBody;

/**
 * As much of {@link java.time.Instant} as the explainer uses. TeaVM's is a part of ThreeTen, whose licence every copy of
 * the script would have to repeat.
 */
public final class Instant {

    public static final Instant EPOCH = new Instant(0);

    /** After so many years the calendar is the same again; browsers do not know all years that the JDK does. */
    private static final int CYCLE_YEARS = 400;

    private static final long CYCLE_MILLIS = 146_097 * 86_400_000L;
    private static final int YEAR_DIGITS = 4;

    private final long millis;

    private Instant(long millis) {
        this.millis = millis;
    }

    public static Instant ofEpochMilli(long millis) {
        return new Instant(millis);
    }

    public boolean isBefore(Instant other) {
        return millis < other.millis;
    }

    @Override
    public String toString() {
        String date = date((double) Math.floorMod(millis, CYCLE_MILLIS));
        long year =
                Integer.parseInt(date.substring(0, YEAR_DIGITS)) + CYCLE_YEARS * Math.floorDiv(millis, CYCLE_MILLIS);
        String digits = Long.toString(Math.abs(year));
        return (year < 0 ? "-" : digits.length() > YEAR_DIGITS ? "+" : "")
                + "0".repeat(Math.max(0, YEAR_DIGITS - digits.length()))
                + digits
                + date.substring(YEAR_DIGITS).replace(".000Z", "Z");
    }

    @JSBody(params = "millis", script = "return new Date(millis).toISOString();")
    private static native String date(double millis);
}

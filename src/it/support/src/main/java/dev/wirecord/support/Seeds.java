package dev.wirecord.support;

/** Scales the costly randomized tests by the system property {@code test.seeds.percent}, which is 100 only in the full build and with -Dtest. */
public final class Seeds {

    private static final int PERCENT = Integer.getInteger("test.seeds.percent", 100);

    private Seeds() {}

    /** Returns how many seeds to try, at least one, given the number for the full build. */
    public static int count(int full) {
        return Math.max(1, full * PERCENT / 100);
    }
}

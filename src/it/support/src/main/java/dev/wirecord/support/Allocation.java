package dev.wirecord.support;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;

/** Counts the bytes that this thread allocates. */
public final class Allocation {

    private static final long ERROR_AND_ITS_STACK = 100_000;

    private Allocation() {}

    /** Requires that a refusal asks for no more than its error takes. */
    public static void assertSmall(Runnable refusal) {
        assertBelow(ERROR_AND_ITS_STACK, refusal);
    }

    /** Runs the work twice, since the first run loads classes, and requires that the second asks for less than that. */
    public static void assertBelow(long bytes, Runnable work) {
        long allocated = of(work);
        assertTrue(allocated < bytes, () -> allocated + " bytes were allocated");
    }

    /** Runs the work twice, and says how many bytes the second run asked for. */
    public static long of(Runnable work) {
        work.run();
        return once(work);
    }

    /** Runs the work once, and returns how many bytes it allocated. */
    public static long once(Runnable work) {
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}

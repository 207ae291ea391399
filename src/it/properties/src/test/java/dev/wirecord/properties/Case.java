package dev.wirecord.properties;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;

/** One case of a property: the chance that it is made by, and its input, which is printed when the property is broken. */
final class Case {

    private static final int LONGEST_SHOWN = 20_000;

    /** What classes take that are loaded on the way, and errors with their stacks. */
    private static final long FIXED_BYTES = 32_000_000;

    /** An element of one byte may be a record of many components, and a node of a tree with its texts. */
    private static final long BYTES_PER_BYTE = 4_000;

    /** A parser takes a fraction of a second for any input of these tests, unless its time is quadratic. */
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final long seed;
    private final long started = System.nanoTime();
    private final Random random;
    private volatile String input = "";

    Case(long seed) {
        this.seed = seed;
        // Seeds that follow one another would begin with numbers that are alike.
        this.random = new Random(new SplittableRandom(seed).nextLong());
    }

    long seed() {
        return seed;
    }

    /** Chance, the same for the same seed. */
    Random random() {
        return random;
    }

    /** True once in so many times. */
    boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    /** One of them, all alike. */
    <E> E of(List<E> elements) {
        return elements.get(random.nextInt(elements.size()));
    }

    /** Notes what the case tries. */
    void input(String what, byte[] bytes) {
        input(what, HexFormat.of().formatHex(bytes));
    }

    /** Notes what the case tries. */
    void input(String what, String text) {
        input = what + ":\n" + (text.length() > LONGEST_SHOWN ? text.substring(0, LONGEST_SHOWN) + "..." : text);
    }

    /** Does some work, and requires that it takes memory by the measure of its input. */
    <T> T measured(int inputBytes, Callable<T> work) throws Exception {
        long before = allocated();
        T result;
        try {
            result = work.call();
        } catch (Exception e) {
            requireMeasure(inputBytes, before);
            throw e;
        }
        requireMeasure(inputBytes, before);
        return result;
    }

    /** Does some work, and requires that it meets a deadline. Only CPU time counts, so a busy machine cannot fail it. */
    <T> T beforeDeadline(Callable<T> work) throws Exception {
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        T result;
        try {
            result = work.call();
        } catch (Exception e) {
            requireDeadline(start);
            throw e;
        }
        requireDeadline(start);
        return result;
    }

    private static void requireDeadline(long start) {
        Duration taken = Duration.ofNanos(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start);
        if (taken.compareTo(DEADLINE) > 0) {
            throw new AssertionError("the work must take at most " + DEADLINE + " of CPU time, but took " + taken);
        }
    }

    private static void requireMeasure(int inputBytes, long before) {
        long taken = allocated() - before;
        if (taken > FIXED_BYTES + BYTES_PER_BYTE * inputBytes) {
            throw new AssertionError(taken + " bytes of memory were taken for an input of " + inputBytes);
        }
    }

    private static long allocated() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    Duration age() {
        return Duration.ofNanos(System.nanoTime() - started);
    }

    @Override
    public String toString() {
        return "The case with -Dproperties.seed=" + seed + ", " + input;
    }
}

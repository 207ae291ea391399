package dev.wirecord.properties;

import dev.wirecord.support.Seeds;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Tries a property on many cases, each made from a seed of its own. The system property {@code properties.seed} is the
 * seed of the first one; the others follow it. With {@code properties.seconds} a property is tried for so long, instead
 * of on so many cases as the build has time for.
 */
final class Cases {

    /** What must be true of a case. */
    @FunctionalInterface
    interface Property {

        void check(Case each) throws Exception;
    }

    private static final long FIRST_SEED = Long.getLong("properties.seed", 1);
    private static final Long SECONDS = Long.getLong("properties.seconds");

    /** Cases take milliseconds, those that compile some seconds; one that takes this long will not end. */
    private static final Duration ENDLESS = Duration.ofMinutes(5);

    private final int count;
    private final Property property;
    private final AtomicReference<Case> current = new AtomicReference<>();
    private volatile Throwable failure;

    private Cases(int count, Property property) {
        this.count = count;
        this.property = property;
    }

    /** Tries a property, on {@code count} cases unless a time is given, and fails with the first case that breaks it. */
    static void check(int count, Property property) {
        new Cases(Seeds.count(count), property).check();
    }

    private void check() {
        Thread worker = new Thread(this::run, "cases");
        worker.setDaemon(true);
        worker.start();
        while (worker.isAlive()) {
            join(worker);
            Case last = current.get();
            if (worker.isAlive() && last != null && last.age().compareTo(ENDLESS) > 0) {
                AssertionError endless = new AssertionError(last + "\ndoes not end; this is where it is:");
                endless.setStackTrace(worker.getStackTrace());
                throw endless;
            }
        }
        if (failure != null) {
            throw new AssertionError(current.get() + "\n" + failure, failure);
        }
    }

    private void run() {
        long end = SECONDS == null
                ? Long.MAX_VALUE
                : System.nanoTime() + Duration.ofSeconds(SECONDS).toNanos();
        for (long i = 0; SECONDS == null ? i < count : System.nanoTime() < end; i++) {
            Case next = new Case(FIRST_SEED + i);
            current.set(next);
            try {
                property.check(next);
            } catch (Throwable e) {
                // Errors, too: out of memory or stack is what a property may find.
                failure = e;
                return;
            }
        }
    }

    private static void join(Thread worker) {
        try {
            worker.join(1000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}

package dev.wirecord.net.filter;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Logs the failures of a chain, which clients can repeat at will and on any number of connections. Each kind is logged once a
 * minute, and at DEBUG in between. Thread-safe.
 */
final class FailureLog {

    private static final Logger LOG = System.getLogger(FilterCall.class.getName());
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final class Kind {
        long dueNanos;
        long skipped;

        Kind(long dueNanos) {
            this.dueNanos = dueNanos;
        }
    }

    private final LongSupplier nanoTime;
    private final Map<String, Kind> kinds = new HashMap<>();

    FailureLog(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Logs a failure.
     *
     * @param kind what similar failures have in common. It is kept, so a client must not be able to choose it freely
     */
    void log(Level level, String kind, Supplier<String> message, @Nullable Throwable cause) {
        long skipped = admit(kind);
        if (skipped < 0) {
            LOG.log(Level.DEBUG, message, cause);
        } else {
            LOG.log(
                    level,
                    () -> message.get() + (skipped == 0 ? "" : " (and " + skipped + " more since the last report)"),
                    cause);
        }
    }

    /** Returns how many failures of a kind were skipped before this one, or -1 if this one is skipped too. */
    private synchronized long admit(String name) {
        long now = nanoTime.getAsLong();
        Kind kind = kinds.computeIfAbsent(name, first -> new Kind(now));
        if (now - kind.dueNanos < 0) {
            kind.skipped++;
            return -1;
        }
        long skipped = kind.skipped;
        kind.skipped = 0;
        kind.dueNanos = now + INTERVAL_NANOS;
        return skipped;
    }
}

package dev.wirecord.net.internal.limits;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A rate-limited log for failures that clients can repeat at will and on any number of connections. Each kind of
 * failure is logged once per interval, and at DEBUG in between. Kinds are never evicted, so a client must not be able to
 * choose them freely. Thread-safe.
 */
public final class ThrottledLog {

    private static final class Kind {
        long dueNanos;
        long skipped;

        Kind(long dueNanos) {
            this.dueNanos = dueNanos;
        }
    }

    private final Logger logger;
    private final long intervalNanos;
    private final LongSupplier nanoTime;
    private final Map<String, Kind> kinds = new HashMap<>();

    /** Creates a log that writes to the logger named after {@code owner}. */
    public ThrottledLog(Class<?> owner, Duration interval) {
        this(owner, interval, System::nanoTime);
    }

    ThrottledLog(Class<?> owner, Duration interval, LongSupplier nanoTime) {
        this.logger = SafeLogger.of(owner);
        this.intervalNanos = interval.toNanos();
        this.nanoTime = nanoTime;
    }

    /** Logs a failure with its stack trace, and with the number of failures of its kind since the last report. */
    public void log(Level level, String kind, Supplier<String> message, @Nullable Throwable cause) {
        long skipped = admit(kind);
        if (skipped < 0) {
            logger.log(Level.DEBUG, message, cause);
        } else {
            logger.log(
                    level,
                    () -> message.get() + (skipped == 0 ? "" : " (and " + skipped + " more since the last report)"),
                    cause);
        }
    }

    /** Logs a failure as one line, and its stack trace at DEBUG. A failure at DEBUG does not count against the limit. */
    public void logOneLine(Level level, String kind, String message, Throwable cause) {
        if (level != Level.DEBUG && admit(kind) >= 0) {
            // The cause can quote the peer, for example the server name of a TLS handshake.
            logger.log(level, message + ": " + cause.toString().replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?"));
        }
        logger.log(Level.DEBUG, message, cause);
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
        kind.dueNanos = now + intervalNanos;
        return skipped;
    }
}

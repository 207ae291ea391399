package dev.wirecord.net.filter;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Logs the failures of record filters, which clients can repeat at will: one warning in ten seconds, the rest at DEBUG. */
final class RecordLog {

    private static final Logger LOG = System.getLogger(RecordFilter.class.getName());
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final AtomicLong NEXT_WARNING = new AtomicLong(System.nanoTime());

    private RecordLog() {}

    static void warn(Supplier<String> message, @Nullable Throwable cause) {
        long now = System.nanoTime();
        long next = NEXT_WARNING.get();
        boolean isDue = now - next >= 0 && NEXT_WARNING.compareAndSet(next, now + INTERVAL_NANOS);
        LOG.log(isDue ? Level.WARNING : Level.DEBUG, message, cause);
    }
}

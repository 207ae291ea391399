package dev.wirecord.serde;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Logs that a topic still has values in the previous format: at the first one, and then at most hourly. Thread-safe. */
final class FallbackLog {

    static final Duration INTERVAL = Duration.ofHours(1);

    // A client that creates topic names without end must not fill the heap or the log.
    private static final int MAX_TOPICS = 1_000;

    private final Map<String, Usage> topics = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    FallbackLog(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Counts a value that the fallback reads. */
    void record(@Nullable String topic) {
        String name = String.valueOf(topic);
        Usage usage = topics.size() < MAX_TOPICS ? topics.computeIfAbsent(name, key -> new Usage()) : topics.get(name);
        long count = usage == null ? 0 : usage.add(nanoTime.getAsLong());
        if (count > 0) {
            Warnings.logger()
                    .log(
                            System.Logger.Level.INFO,
                            "The fallback deserializer is still in use for topic " + name.replaceAll("\\p{Cntrl}", "?")
                                    + "; values so far: " + count);
        }
    }

    private static final class Usage {
        private long count;
        private long loggedAt;

        /** Returns the total if it is time to log it, and otherwise 0. */
        synchronized long add(long now) {
            if (count++ > 0 && now - loggedAt < INTERVAL.toNanos()) {
                return 0;
            }
            loggedAt = now;
            return count;
        }
    }
}

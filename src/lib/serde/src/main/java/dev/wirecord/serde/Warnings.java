package dev.wirecord.serde;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Logs at most one warning for each subject, such as a topic. Thread-safe. */
final class Warnings {

    // A client that creates topic names without end must not fill the heap or the log.
    private static final int MAX_SUBJECTS = 1_000;

    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    /** Logs the warning, unless it is null or the subject has been seen. */
    void once(String subject, Supplier<@Nullable String> warning) {
        if (seen.size() < MAX_SUBJECTS && seen.add(subject)) {
            String text = warning.get();
            if (text != null) {
                log(text);
            }
        }
    }

    static void log(String warning) {
        logger().log(System.Logger.Level.WARNING, warning.replaceAll("\\p{Cntrl}", "?"));
    }

    /** Looks up the serde's logger. A constant would start the logging system, and delay the first value of every program. */
    static System.Logger logger() {
        return System.getLogger(WirecordSerde.class.getName());
    }
}

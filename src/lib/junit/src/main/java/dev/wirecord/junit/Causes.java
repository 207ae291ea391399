package dev.wirecord.junit;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/** Inspects what a test has thrown. */
final class Causes {

    private Causes() {}

    /** Returns an exception and its causes, which can form a cycle. */
    static Set<Throwable> of(Throwable thrown) {
        Set<Throwable> causes = Collections.newSetFromMap(new IdentityHashMap<>());
        Throwable cause = thrown;
        while (cause != null && causes.add(cause)) {
            cause = cause.getCause();
        }
        return causes;
    }

    /**
     * Returns whether kafka-clients threw an exception for another reason than an expired wait. It compares names, because this
     * module does not depend on kafka-clients.
     */
    static boolean isClientError(Throwable thrown) {
        StackTraceElement[] trace = thrown.getStackTrace();
        return trace.length > 0
                && trace[0].getClassName().startsWith("org.apache.kafka.clients.")
                && !Set.of("TimeoutException", "InterruptException", "WakeupException")
                        .contains(thrown.getClass().getSimpleName());
    }
}

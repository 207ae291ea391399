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
}

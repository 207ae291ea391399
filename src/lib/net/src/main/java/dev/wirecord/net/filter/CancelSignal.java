package dev.wirecord.net.filter;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@link CallContext#onCancel} callbacks of one call. Thread-safe; no callback runs under its monitor. */
final class CancelSignal {

    /** Created on demand, because most calls have no callback. */
    private @Nullable List<Runnable> callbacks;

    private boolean isRaised;

    /** Adds a callback that must not throw, or runs it if the signal has been raised. */
    void add(Runnable callback) {
        synchronized (this) {
            if (!isRaised) {
                if (callbacks == null) {
                    callbacks = new ArrayList<>(1);
                }
                callbacks.add(callback);
                return;
            }
        }
        callback.run();
    }

    /** Runs the callbacks that have not run yet. */
    void raise() {
        List<Runnable> due;
        synchronized (this) {
            isRaised = true;
            due = callbacks;
            callbacks = null;
        }
        if (due != null) {
            due.forEach(Runnable::run);
        }
    }

    synchronized boolean isRaised() {
        return isRaised;
    }
}

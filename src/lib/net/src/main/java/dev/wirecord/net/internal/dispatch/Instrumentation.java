package dev.wirecord.net.internal.dispatch;

import dev.wirecord.net.internal.probe.MockObserver;
import dev.wirecord.net.rule.Rules;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The observer and the rules of a fault sweep, while one is attached to a mock. Thread-safe. */
public final class Instrumentation {

    private final AtomicReference<@Nullable MockObserver> observer = new AtomicReference<>();
    private final Rules faults = new Rules();

    Instrumentation() {}

    /** Sets the observer, unless there is one already. */
    public void attach(MockObserver newObserver) {
        if (!observer.compareAndSet(null, newObserver)) {
            throw new IllegalStateException("Another run of a fault sweep is using this MockBroker."
                    + " Tests that share a mock must not run concurrently");
        }
    }

    /** Removes the observer and its faults. */
    public void detach() {
        faults.reset();
        observer.set(null);
    }

    /** Returns the observer, or null if there is none. */
    public @Nullable MockObserver observer() {
        return observer.get();
    }

    /** Returns the rules of the observer. */
    public Rules faults() {
        return faults;
    }
}

package dev.wirecord.net.internal.probe;

import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Returns the probe of a {@code MockBroker}, which has no public method for it. */
public final class MockProbes {

    // Needs no synchronization: class initialization writes it before any mock exists (JLS 12.4.2).
    private static @Nullable Function<Object, MockProbe> accessor;

    private MockProbes() {}

    /** Sets the accessor; called by the static initializer of {@code MockBroker}. */
    public static void setAccessor(Function<Object, MockProbe> newAccessor) {
        accessor = newAccessor;
    }

    /** Returns the probe of a {@code MockBroker}. */
    public static MockProbe of(Object mock) {
        return Objects.requireNonNull(accessor).apply(mock);
    }
}

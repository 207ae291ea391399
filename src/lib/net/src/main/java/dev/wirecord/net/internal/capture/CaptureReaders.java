package dev.wirecord.net.internal.capture;

import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sets the option of a {@code CaptureReader} that has no public method. */
public final class CaptureReaders {

    // Needs no synchronization: class initialization writes it before any reader exists (JLS 12.4.2).
    private static @Nullable Consumer<Object> accessor;

    private CaptureReaders() {}

    /** Sets the accessor; called by the static initializer of {@code CaptureReader}. */
    public static void setAccessor(Consumer<Object> newAccessor) {
        accessor = newAccessor;
    }

    /**
     * Makes a {@code CaptureReader} report that a broker closed or reset a connection after a Produce request with {@code
     * acks=0}, unless it responded to a later request. The event has the kind {@code CLOSED_BY_BROKER} and no exchange, and
     * its wait time is the time since that request. It precedes the exchanges that were in flight.
     */
    public static void reportAcksZeroDisconnects(Object reader) {
        Objects.requireNonNull(accessor).accept(reader);
    }
}

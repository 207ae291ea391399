package dev.wirecord.net.internal.authentication;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tracks when the SASL session of one connection expires, and when the client may re-authenticate (KIP-368). */
final class SessionLifetime {
    /** A broker's minimum interval between the starts of two re-authentications. */
    private static final long MIN_INTERVAL_MS = 1000;

    /** kafka-clients converts the lifetime to nanoseconds, and cannot connect if that overflows. */
    private static final long MAX_MS = Duration.ofDays(100 * 365).toMillis();

    private final long millis;
    private long announcedMillis;
    private @Nullable Long startNanos;
    private @Nullable Long reauthenticationNanos;

    /** Creates a lifetime that has not started; zero means that sessions do not expire. */
    SessionLifetime(Duration lifetime) {
        this.millis = Math.min(TimeUnit.MILLISECONDS.convert(lifetime), MAX_MS);
    }

    long millis() {
        return millis;
    }

    void start() {
        startNanos = System.nanoTime();
        announcedMillis = millis;
    }

    /** Notes the lifetime that the client was told. If a rule has set it, the client must be able to act on it. */
    void announce(long lifetimeMs) {
        if (lifetimeMs > 0) {
            announcedMillis = lifetimeMs;
        }
    }

    boolean isExpired() {
        return millis > 0 && startNanos != null && millisSince(startNanos) >= millis;
    }

    boolean allowsReauthentication() {
        // Clients renew before the end of a session, so the minimum interval would lock them out of a short one.
        return announcedMillis > 0
                && (reauthenticationNanos == null
                        || announcedMillis < 2 * MIN_INTERVAL_MS
                        || millisSince(reauthenticationNanos) >= MIN_INTERVAL_MS);
    }

    void beginReauthentication() {
        reauthenticationNanos = System.nanoTime();
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }
}

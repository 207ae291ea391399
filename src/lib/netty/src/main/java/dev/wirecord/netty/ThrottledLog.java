package dev.wirecord.netty;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Logs one failure per second at its level and the rest at DEBUG, so that clients cannot flood the log. Thread-safe. */
final class ThrottledLog {

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Logger logger;
    private final AtomicLong nextNanos = new AtomicLong(System.nanoTime());

    ThrottledLog(Class<?> owner) {
        this.logger = System.getLogger(owner.getName());
    }

    /** Logs the stack trace only at DEBUG. */
    void log(Level level, String message, Throwable cause) {
        if (level != Level.DEBUG && tryAcquire()) {
            // The cause can quote the peer, for example the server name of a TLS handshake.
            logger.log(level, message + ": " + cause.toString().replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?"));
        }
        logger.log(Level.DEBUG, message, cause);
    }

    private boolean tryAcquire() {
        long now = System.nanoTime();
        long next = nextNanos.get();
        return now - next >= 0 && nextNanos.compareAndSet(next, now + INTERVAL_NANOS);
    }
}

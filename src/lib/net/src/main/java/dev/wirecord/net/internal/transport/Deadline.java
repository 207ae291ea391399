package dev.wirecord.net.internal.transport;

import java.io.InterruptedIOException;
import java.math.BigDecimal;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The time by which a connection must be established.
 *
 * @param limit the configured timeout, for errors
 * @param end a {@link System#nanoTime} value, which may have wrapped around
 */
public record Deadline(Duration limit, long end) {

    /** Starts a timeout of any length. */
    public static Deadline in(Duration limit) {
        // Unlike Duration.toNanos, this saturates.
        return new Deadline(limit, System.nanoTime() + Math.max(0, TimeUnit.NANOSECONDS.convert(limit)));
    }

    /** Returns the deadline of the first of several attempts that share the remaining time equally. */
    Deadline share(int attempts) {
        long now = System.nanoTime();
        return new Deadline(limit, now + (end - now) / attempts);
    }

    /** Returns this deadline, shortened to the given time from now. */
    Deadline atMost(Duration time) {
        return hasTimeLeft(time) ? new Deadline(limit, System.nanoTime() + time.toNanos()) : this;
    }

    boolean hasTimeLeft() {
        return hasTimeLeft(Duration.ZERO);
    }

    boolean hasTimeLeft(Duration time) {
        return end - System.nanoTime() > time.toNanos();
    }

    /**
     * Returns the remaining time as a socket timeout, rounded up.
     *
     * @throws SocketTimeoutException if the deadline has passed
     */
    public int millisLeft(Endpoint broker, String step) throws SocketTimeoutException {
        long left = end - System.nanoTime();
        if (left <= 0) {
            throw isOver(broker, step);
        }
        return (int) Math.min(TimeUnit.NANOSECONDS.toMillis(left) + 1, Integer.MAX_VALUE);
    }

    /** Waits for a step of connecting, and throws {@link SocketTimeoutException} at the deadline. */
    public <T> T await(Future<T> result, Endpoint broker, String step)
            throws InterruptedIOException, ExecutionException {
        try {
            return result.get(millisLeft(broker, step), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw isOver(broker, step);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while connecting to " + broker + ".");
        }
    }

    /** Creates the exception for a missed deadline. The step is what the client was waiting for, such as "the DNS lookup". */
    public SocketTimeoutException isOver(Endpoint broker, String step) {
        return new SocketTimeoutException(
                "Timed out connecting to " + broker + " after " + seconds(limit) + ", waiting for " + step + ".");
    }

    /** Formats a duration of any length, as in {@code 0.3 s}. */
    public static String seconds(Duration time) {
        BigDecimal seconds = BigDecimal.valueOf(time.toSeconds()).add(BigDecimal.valueOf(time.toMillisPart(), 3));
        return seconds.stripTrailingZeros().toPlainString() + " s";
    }
}

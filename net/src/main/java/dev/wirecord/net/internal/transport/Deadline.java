package dev.wirecord.net.internal.transport;

import java.math.BigDecimal;
import java.net.SocketTimeoutException;
import java.time.Duration;

/**
 * The moment by which a connection has to stand.
 *
 * @param limit how long it may take
 * @param end the moment, as {@link System#nanoTime} tells it
 */
public record Deadline(Duration limit, long end) {

    public static Deadline in(Duration limit) {
        return new Deadline(limit, System.nanoTime() + limit.toNanos());
    }

    /**
     * The time that is left, as sockets take it.
     *
     * @throws SocketTimeoutException when there is none
     */
    public int millisLeft(Endpoint broker) throws SocketTimeoutException {
        long left = (end - System.nanoTime()) / 1_000_000;
        if (left <= 0) {
            throw isOver(broker);
        }
        return (int) Math.min(left, Integer.MAX_VALUE);
    }

    public SocketTimeoutException isOver(Endpoint broker) {
        return new SocketTimeoutException("There is no connection to " + broker + " after " + seconds(limit) + ".");
    }

    public static String seconds(Duration time) {
        return BigDecimal.valueOf(time.toMillis(), 3).stripTrailingZeros().toPlainString() + " s";
    }
}

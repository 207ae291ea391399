package dev.wirecord.net.internal.transport;

import dev.wirecord.io.ReadLimits;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The limits on clients, under the names of their builder options.
 *
 * @param maxConnections over all ports of a server, proxy or mock
 * @param maxRequestBytes without the size prefix
 * @param maxInFlightRequests per connection
 * @param idleTimeout zero for none
 */
public record ConnectionLimits(int maxConnections, int maxRequestBytes, int maxInFlightRequests, Duration idleTimeout) {
    public static final ConnectionLimits DEFAULT =
            new ConnectionLimits(Integer.MAX_VALUE, ReadLimits.DEFAULT.maxFrameBytes(), 1000, Duration.ZERO);

    public ConnectionLimits withMaxConnections(int count) {
        return new ConnectionLimits(
                requirePositive("maxConnections", count), maxRequestBytes, maxInFlightRequests, idleTimeout);
    }

    public ConnectionLimits withMaxRequestBytes(int bytes) {
        if (bytes < 0) {
            throw new IllegalArgumentException("maxRequestBytes must not be negative, but was " + bytes);
        }
        return new ConnectionLimits(
                maxConnections, Math.min(bytes, FrameInput.MAX_FRAME_BYTES), maxInFlightRequests, idleTimeout);
    }

    public ConnectionLimits withMaxInFlightRequests(int count) {
        return new ConnectionLimits(
                maxConnections, maxRequestBytes, requirePositive("maxInFlightRequests", count), idleTimeout);
    }

    public ConnectionLimits withIdleTimeout(Duration timeout) {
        if (TimeUnit.MILLISECONDS.convert(timeout) <= 0) {
            throw new IllegalArgumentException("idleTimeout must be at least 1 ms, but was " + timeout);
        }
        return new ConnectionLimits(maxConnections, maxRequestBytes, maxInFlightRequests, timeout);
    }

    /** Returns these limits without an idle timeout. */
    public ConnectionLimits withoutIdleTimeout() {
        return new ConnectionLimits(maxConnections, maxRequestBytes, maxInFlightRequests, Duration.ZERO);
    }

    private static int requirePositive(String name, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be positive, but was " + value);
        }
        return value;
    }
}

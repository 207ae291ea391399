package dev.wirecord.net.internal.client;

import dev.wirecord.net.internal.transport.Deadline;
import dev.wirecord.net.internal.transport.Endpoint;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the request timeout of one connection, on its own thread. Requests time out in the order in which they were made.
 *
 * <p>If responses can overtake each other, a probe follows each pending call within half of the timeout. Its response shows that
 * the connection works, so that a slow call can fail alone.
 */
final class RequestTimer {

    /** A callback that has run for this part of the timeout is named as its likely cause. */
    private static final int BLAMED_CALLBACK_DIVISOR = 10;

    private record Callbacks(String request, long startNanos) {}

    private final InFlightRequests inFlight;
    private final TimeoutClock clock;
    private final Endpoint broker;
    private final Duration timeout;

    /** The call whose callbacks the reader is running. */
    private volatile @Nullable Callbacks running;

    RequestTimer(InFlightRequests inFlight, TimeoutClock clock, ClientConfig config) {
        this.inFlight = inFlight;
        this.clock = clock;
        this.broker = config.broker();
        this.timeout = config.requestTimeout();
    }

    /** Notes that the reader starts to complete a call, which runs the caller's callbacks. */
    void beginCallbacks(Call<?> call) {
        running = new Callbacks(call.request(), System.nanoTime());
    }

    void endCallbacks() {
        running = null;
    }

    /** Runs until the connection is closed. Requests that are sent during a sleep cannot time out before it ends. */
    void run(boolean sendsProbes) throws InterruptedException {
        long probeInterval = sendsProbes ? timeout.toNanos() / 2 : Long.MAX_VALUE;
        long lastProbe = System.nanoTime();
        long sleep = Math.min(timeout.toNanos(), probeInterval);
        while (!inFlight.awaitEnd(sleep + clock.remainingPause())) {
            long now = System.nanoTime();
            if (now - lastProbe >= probeInterval) {
                lastProbe = now;
                inFlight.probeIfBusy();
            }
            sleep = Math.min(checkOldest(), probeInterval - (now - lastProbe));
        }
    }

    /** Fails the oldest request if it has timed out, and returns the nanoseconds until it does. */
    private long checkOldest() {
        Call<?> oldest = inFlight.oldest();
        if (oldest == null) {
            return timeout.toNanos();
        }
        long left = timeout.toNanos() - (clock.at(System.nanoTime()) - oldest.timeoutStart());
        if (left <= 0) {
            inFlight.expire(oldest, failure(oldest));
        }
        return left;
    }

    private SocketTimeoutException failure(Call<?> call) {
        String within = call.request() + " within " + Deadline.seconds(timeout) + ".";
        Callbacks callbacks = running;
        if (callbacks == null
                || System.nanoTime() - callbacks.startNanos() < timeout.toNanos() / BLAMED_CALLBACK_DIVISOR) {
            return new SocketTimeoutException(broker + " did not respond to " + within);
        }
        return new SocketTimeoutException("No response from " + broker + " was read for " + within + " A callback of "
                + callbacks.request() + " is blocking the thread that reads responses. Run it with thenApplyAsync.");
    }
}

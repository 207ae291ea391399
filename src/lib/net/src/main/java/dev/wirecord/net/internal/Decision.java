package dev.wirecord.net.internal;

import java.time.Duration;

/**
 * The result of evaluating a rule for one request.
 *
 * @param delay the delay before the action
 * @param action the action to take
 * @param <Q> the request record
 * @param <R> the response record
 */
public record Decision<Q, R>(Duration delay, Action<Q, R> action) {

    private static final Decision<?, ?> PASS = new Decision<>(Duration.ZERO, new Action.Pass<>());

    /** Returns the decision for a request that no rule applies to: pass it on without delay. */
    @SuppressWarnings("unchecked") // it holds neither a request nor a response
    public static <Q, R> Decision<Q, R> pass() {
        return (Decision<Q, R>) PASS;
    }
}

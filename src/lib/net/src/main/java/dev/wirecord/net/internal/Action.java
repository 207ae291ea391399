package dev.wirecord.net.internal;

import dev.wirecord.conversation.KafkaError;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The action that a rule takes on a request.
 *
 * @param <Q> the request record
 * @param <R> the response record
 */
public sealed interface Action<Q, R> {

    /** Passes the request on to the broker. */
    record Pass<Q, R>() implements Action<Q, R> {}

    /** Responds instead of the broker, which never sees the request. The response may complete asynchronously. */
    record Answer<Q, R>(Function<? super Q, ? extends CompletionStage<? extends R>> answer) implements Action<Q, R> {}

    /** Passes the request on to the broker, and replaces its response. */
    record Change<Q, R>(BiFunction<? super Q, ? super R, ? extends R> change) implements Action<Q, R> {}

    /**
     * Responds with an error instead of the broker.
     *
     * @param topics the topics that fail; if empty, the groups fail
     * @param groups the groups that fail, or whose topics do; if both sets are empty, the whole request fails
     * @param isAfterHandling whether the request takes effect all the same
     */
    record Fail<Q, R>(KafkaError error, Set<String> topics, Set<String> groups, boolean isAfterHandling)
            implements Action<Q, R> {

        /** Returns whether the error is restricted to some topics or groups. */
        public boolean isScoped() {
            return !topics.isEmpty() || !groups.isEmpty();
        }
    }

    /**
     * Closes the connection.
     *
     * @param isAfterHandling whether the request takes effect first
     * @param sendsHalf whether the client gets the first half of the response
     */
    record Disconnect<Q, R>(boolean isAfterHandling, boolean sendsHalf) implements Action<Q, R> {}
}

package dev.wirecord.net.rule;

import dev.wirecord.conversation.KafkaError;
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

    /** Responds with an error instead of the broker. */
    record Fail<Q, R>(KafkaError error) implements Action<Q, R> {}

    /** Closes the connection. */
    record Disconnect<Q, R>(Moment moment) implements Action<Q, R> {}
}

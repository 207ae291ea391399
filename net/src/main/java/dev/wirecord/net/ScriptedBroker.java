package dev.wirecord.net;

import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.net.rule.Rule;
import dev.wirecord.net.rule.Rules;
import java.nio.file.Path;
import java.time.Duration;

/**
 * What clients take for a broker, and whose answers go by rules. A test that is written for it runs with a {@link KafkaServer},
 * and with a real cluster behind a {@link KafkaProxy}.
 */
public interface ScriptedBroker extends AutoCloseable {

    /** Where clients start, as {@code bootstrap.servers} takes it. */
    String address();

    /** The rules for all connections. */
    Rules rules();

    /** What clients asked, and what they were answered. */
    Exchanges exchanges();

    /** Begins a rule for the requests of one type, over all connections. */
    default <Q extends KafkaRequest<R>, R> Rule<Q, R> on(Class<Q> request) {
        return rules().on(request);
    }

    /** Begins a rule for the requests of one type, whose record does not name its response. */
    default <Q, R> Rule<Q, R> on(Class<Q> request, Class<R> response) {
        return rules().on(request, response);
    }

    /**
     * Fails if a rule has never applied, or an assertion has failed inside one.
     *
     * @throws AssertionError naming those rules; the failed assertion is its cause
     */
    default void verify() {
        rules().verify();
    }

    /**
     * Waits until all rules have applied, for clients that work in the background.
     *
     * @throws AssertionError naming the rules that did not apply in time, or one in which an assertion failed
     */
    default void verify(Duration limit) {
        rules().verify(limit);
    }

    /**
     * Waits until a request of one type has been answered. {@link Exchanges} can wait for more special ones.
     *
     * @throws AssertionError when there is none in time
     */
    default <Q extends KafkaRequest<R>, R> RecordedExchange<Q, R> await(Class<Q> request, Duration limit) {
        return exchanges().await(request, limit);
    }

    /** Records what clients say from now on, without their secrets. {@link Exchanges#record} says more. */
    default void record(Path file) {
        exchanges().record(file);
    }

    /** Removes all rules and forgets all exchanges. Connections stay. */
    default void reset() {
        rules().reset();
        exchanges().clear();
    }

    /** Closes all connections. */
    @Override
    void close();
}

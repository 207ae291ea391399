package dev.wirecord.net.internal.server;

import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.RequestFrame;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** What a server does with the requests that no rule answers. */
public interface Fallback {

    /** Nothing. */
    Fallback NONE = new Fallback() {

        @Override
        public Set<Class<?>> types() {
            return Set.of();
        }

        @Override
        public Map<String, Integer> features() {
            return Map.of();
        }

        @Override
        public KafkaError check(Exchange exchange) {
            return KafkaError.NONE;
        }

        @Override
        public Optional<CompletionStage<Object>> answer(Exchange exchange, RequestFrame<?> request) {
            return Optional.empty();
        }
    };

    /** The records of the requests that it answers; always the same ones. */
    Set<Class<?>> types();

    /** The features of a cluster that clients are told of, with their levels (KIP-584). */
    Map<String, Integer> features();

    /** What it has against an ApiVersions request, with which clients begin, or NONE. */
    KafkaError check(Exchange exchange);

    /** Its answer; empty when it has none. */
    Optional<CompletionStage<Object>> answer(Exchange exchange, RequestFrame<?> request);
}

package dev.wirecord.net.internal;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.schema.EntityType;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * An error that {@code Action.Fail} cannot describe. {@code Action} is sealed and released, so this travels as the handler of an
 * {@code Action.Answer}, where the pipeline recognizes it.
 *
 * @param names the topics or groups that fail; empty for the whole request
 * @param isAfterHandling whether the request takes effect all the same
 */
public record InjectedError<R>(KafkaError error, EntityType type, Set<String> names, boolean isAfterHandling)
        implements Function<Object, CompletionStage<R>> {

    @Override
    public CompletionStage<R> apply(Object request) {
        throw new IllegalStateException("failAfterHandling works only in the rules of a mock, proxy or server");
    }
}

package dev.wirecord.net.internal;

import dev.wirecord.conversation.KafkaError;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * An error that {@code Action.Fail} cannot describe. {@code Action} is sealed and released, so this travels as the handler of an
 * {@code Action.Answer}, where the pipeline recognizes it.
 *
 * @param topics the topics that fail; if empty, the groups fail
 * @param groups the groups that fail, or whose topics do; if both sets are empty, the whole request fails
 * @param isAfterHandling whether the request takes effect all the same
 */
public record InjectedError<R>(KafkaError error, Set<String> topics, Set<String> groups, boolean isAfterHandling)
        implements Function<Object, CompletionStage<R>> {

    /** Returns whether the error is restricted to some topics or groups. */
    public boolean isScoped() {
        return !topics.isEmpty() || !groups.isEmpty();
    }

    @Override
    public CompletionStage<R> apply(Object request) {
        throw new IllegalStateException("failAfterHandling works only in the rules of a mock, proxy or server");
    }
}

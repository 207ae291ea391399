package dev.wirecord.net.filter;

import dev.wirecord.entity.Entity;
import dev.wirecord.schema.EntityType;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The topics of one message whose records must not pass a record filter unchanged: those that it selects, and those whose id
 * does not resolve.
 */
final class SelectedTopics {

    private final Set<String> names = new HashSet<>();

    /** An id that does not resolve has no name. */
    private final Map<UUID, @Nullable String> ids = new HashMap<>();

    private boolean hasUnselected;

    private SelectedTopics() {}

    static CompletionStage<SelectedTopics> resolve(
            List<Entity> entities, Predicate<? super String> selection, Request request, FilterContext context) {
        List<UUID> ids =
                entities.stream().flatMap(entity -> entity.topicId().stream()).toList();
        return context.topicNames(ids)
                .exceptionally(error -> unresolved(error, request))
                .thenApply(resolved -> {
                    SelectedTopics selected = new SelectedTopics();
                    for (Entity entity : entities) {
                        if (entity.type() == EntityType.TOPIC_NAME) {
                            selected.add(entity, resolved, selection);
                        }
                    }
                    return selected;
                });
    }

    private static Map<UUID, String> unresolved(Throwable error, Request request) {
        Throwable cause = FilterStep.unwrap(error);
        if (cause instanceof EarlyResult) {
            // The connection has closed, so there is nothing left to retry on it.
            throw new CompletionException(cause);
        }
        request.codecs()
                .log()
                .log(Level.WARNING, "lookup", () -> "Failed to resolve the topic ids of " + request, cause);
        return cause instanceof TopicLookupException lookup ? lookup.cached() : Map.of();
    }

    private void add(Entity topic, Map<UUID, String> resolved, Predicate<? super String> selection) {
        topic.name().filter(selection).ifPresent(names::add);
        topic.topicId().ifPresent(id -> {
            String name = resolved.get(id);
            if (name == null || selection.test(name)) {
                ids.put(id, name);
            }
        });
        hasUnselected |= topic.name().filter(names::contains).isEmpty()
                && topic.topicId().filter(ids::containsKey).isEmpty();
    }

    /** Returns whether the message also has a topic whose records pass unchanged. */
    boolean hasUnselected() {
        return hasUnselected;
    }

    boolean isEmpty() {
        return names.isEmpty() && ids.isEmpty();
    }

    boolean contains(String name, UUID id) {
        return ids.containsKey(id) || names.contains(name);
    }

    /**
     * Returns the name of a topic that this {@link #contains}, or null if its id does not resolve. It prefers the id as brokers
     * do, so that a name beside it hides nothing.
     */
    @Nullable String nameOf(String name, UUID id) {
        return ids.containsKey(id) ? ids.get(id) : name;
    }
}

package dev.wirecord.net.internal;

import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataRequest_MetadataRequestTopicBuilder;
import dev.wirecord.kafka.MetadataResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Caches the names of topic ids for one filter, or the rules, of one connection. An entry never becomes stale, because
 * Kafka cannot rename a topic and never reuses an id. Thread-safe.
 */
public final class TopicNames {

    /** The first version in which brokers look topics up by id. */
    public static final int METADATA_VERSION = 12;

    private static final int MAX_ENTRIES = 100_000;

    /** Bounds the memory of a lookup, because a client can send any number of ids. */
    private static final int MAX_IDS_PER_LOOKUP = 10_000;

    private static final UUID NO_ID = new UUID(0, 0);

    private final Map<UUID, String> names = new HashMap<>();

    /** Returns the names of those ids that are cached or that the broker knows. */
    public CompletionStage<Map<UUID, String>> resolve(
            Collection<UUID> ids, Function<MetadataRequest, CompletionStage<MetadataResponse>> broker) {
        Map<UUID, String> found = new HashMap<>();
        List<UUID> missing = new ArrayList<>();
        synchronized (this) {
            for (UUID id : ids) {
                String name = names.get(id);
                if (name != null) {
                    found.put(id, name);
                } else if (!id.equals(NO_ID)) {
                    missing.add(id);
                }
            }
        }
        CompletionStage<Map<UUID, String>> result =
                CompletableFuture.completedFuture(Collections.unmodifiableMap(found));
        for (int from = 0; from < missing.size(); from += MAX_IDS_PER_LOOKUP) {
            List<UUID> batch = missing.subList(from, Math.min(from + MAX_IDS_PER_LOOKUP, missing.size()));
            result = result.thenCompose(view -> lookUp(batch, found, broker).thenApply(done -> view));
        }
        return result;
    }

    /** Returns the names of those ids that are cached. */
    public synchronized Map<UUID, String> cached(Collection<UUID> ids) {
        Map<UUID, String> found = new HashMap<>();
        ids.forEach(id -> found.computeIfAbsent(id, names::get));
        return found;
    }

    private CompletionStage<Void> lookUp(
            List<UUID> ids,
            Map<UUID, String> found,
            Function<MetadataRequest, CompletionStage<MetadataResponse>> broker) {
        Set<UUID> missing = new LinkedHashSet<>(ids);
        return broker.apply(request(missing)).thenAccept(response -> {
            for (MetadataResponse.MetadataResponseTopic topic : response.topics()) {
                String name = topic.name();
                if (name != null && !name.isEmpty() && missing.contains(topic.topicId())) {
                    found.put(topic.topicId(), name);
                    remember(topic.topicId(), name);
                }
            }
        });
    }

    private static MetadataRequest request(Set<UUID> ids) {
        return new MetadataRequestBuilder()
                .allowAutoTopicCreation(false)
                .topics(ids.stream()
                        .map(id -> new MetadataRequest_MetadataRequestTopicBuilder()
                                .topicId(id)
                                .name(null)
                                .build())
                        .toList())
                .build();
    }

    private synchronized void remember(UUID id, String name) {
        if (names.size() == MAX_ENTRIES) {
            // Only deleted topics can add up to so many, and the live ones are looked up again.
            names.clear();
        }
        names.put(id, name);
    }
}

package dev.wirecord.net.internal;

import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataRequest_MetadataRequestTopicBuilder;
import dev.wirecord.kafka.MetadataResponse;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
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
    private static final UUID NO_ID = new UUID(0, 0);

    private final Map<UUID, String> names = new HashMap<>();

    /** Returns the names of those ids that are cached or that the broker knows. */
    public CompletionStage<Map<UUID, String>> resolve(
            Collection<UUID> ids, Function<MetadataRequest, CompletionStage<MetadataResponse>> broker) {
        Map<UUID, String> found = new HashMap<>();
        Set<UUID> missing = new LinkedHashSet<>();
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
        if (missing.isEmpty()) {
            return CompletableFuture.completedFuture(Collections.unmodifiableMap(found));
        }
        return broker.apply(request(missing)).thenApply(response -> {
            for (MetadataResponse.MetadataResponseTopic topic : response.topics()) {
                String name = topic.name();
                if (name != null && !name.isEmpty() && missing.contains(topic.topicId())) {
                    found.put(topic.topicId(), name);
                    remember(topic.topicId(), name);
                }
            }
            return Collections.unmodifiableMap(found);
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

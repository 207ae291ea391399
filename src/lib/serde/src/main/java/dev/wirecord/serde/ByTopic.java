package dev.wirecord.serde;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * The codec or encoder for each topic of a client. Thread-safe.
 *
 * @param <V> the codec or encoder
 */
final class ByTopic<V> {

    // A client that creates topic names without end must not fill the heap.
    private static final int MAX_CACHED_TOPICS = 10_000;

    /** What a topic's name selects, and whether a {@link SourceHeader} can select something else. */
    private record Route<V>(@Nullable V value, boolean dependsOnHeaders) {}

    private final Map<String, V> mapped;
    private final @Nullable V unmapped;
    private final boolean isKey;
    private final Map<String, Route<V>> cache = new ConcurrentHashMap<>();

    /** Creates a mapping; {@code isKey} selects the configs that errors name. */
    ByTopic(Map<String, V> mapped, @Nullable V unmapped, boolean isKey) {
        this.mapped = Map.copyOf(mapped);
        this.unmapped = unmapped;
        this.isKey = isKey;
    }

    static <V> ByTopic<V> forAll(V value) {
        return new ByTopic<>(Map.of(), value, /* isKey= */ false);
    }

    /** Returns the entry for a record by its topic and headers, else the one for unmapped topics or null. */
    @Nullable V find(@Nullable String topic, @Nullable Headers headers) {
        if (mapped.isEmpty() || topic == null) {
            return unmapped;
        }
        Route<V> route = route(topic);
        if (!route.dependsOnHeaders()) {
            return route.value();
        }
        // A record that was retried has one header for each hop.
        String source = topic;
        for (SourceHeader header : SourceHeader.of(headers)) {
            if (route(source).dependsOnHeaders() && applies(header, source)) {
                source = header.topic();
            }
        }
        V value = route(source).value();
        return value == null ? route.value() : value;
    }

    /** Returns whether a header shows that a framework republishes the record to a topic without its own entry. */
    boolean isRepublished(String topic, @Nullable Headers headers) {
        return !mapped.containsKey(topic)
                && SourceHeader.of(headers).stream().anyMatch(header -> applies(header, topic));
    }

    // Kafka Streams copies headers to unrelated topics, so a header alone never overrides a config.
    private boolean applies(SourceHeader header, String topic) {
        return (unmapped == null && route(topic).dependsOnHeaders()) || header.confirms(topic);
    }

    private Route<V> route(String topic) {
        Route<V> route = cache.get(topic);
        if (route == null) {
            V entry = entry(topic);
            boolean isCovered = TopicNames.withoutStandardSuffixes(topic).anyMatch(mapped::containsKey);
            route = new Route<>(
                    entry == null ? unmapped : entry,
                    !isCovered && (unmapped == null || TopicNames.holdsCopies(topic)));
            if (cache.size() < MAX_CACHED_TOPICS) {
                cache.put(topic, route);
            }
        }
        return route;
    }

    /** Returns the entry of the topic, else that of the topic that it is named after, else null. */
    @Nullable V entry(String topic) {
        return (unmapped == null ? TopicNames.withoutSuffixes(topic) : TopicNames.withoutStandardSuffixes(topic))
                .filter(mapped::containsKey)
                .findFirst()
                .map(mapped::get)
                .orElse(null);
    }

    Map<String, V> mapped() {
        return mapped;
    }

    @Nullable V unmapped() {
        return unmapped;
    }

    boolean isKey() {
        return isKey;
    }

    Stream<V> all() {
        return Stream.concat(mapped.values().stream(), Stream.ofNullable(unmapped));
    }
}

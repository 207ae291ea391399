package dev.wirecord.serde;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The codec or encoder for each topic of a client. Thread-safe.
 *
 * @param <V> the codec or encoder
 */
final class ByTopic<V> {

    // A client that creates topic names without end must not fill the heap.
    private static final int MAX_CACHED_TOPICS = 10_000;

    private final Map<String, V> mapped;
    private final @Nullable V unmapped;
    private final boolean isKey;
    private final Map<String, V> cache = new ConcurrentHashMap<>();

    /** Creates a mapping; {@code isKey} selects the configs that errors name. */
    ByTopic(Map<String, V> mapped, @Nullable V unmapped, boolean isKey) {
        this.mapped = Map.copyOf(mapped);
        this.unmapped = unmapped;
        this.isKey = isKey;
    }

    static <V> ByTopic<V> forAll(V value) {
        return new ByTopic<>(Map.of(), value, /* isKey= */ false);
    }

    /** Returns the entry of the topic, else that of its source topic, else the one for unmapped topics or null. */
    @Nullable V find(@Nullable String topic) {
        if (mapped.isEmpty() || topic == null) {
            return unmapped;
        }
        V value = cache.get(topic);
        if (value == null) {
            V entry = entry(topic);
            value = entry == null ? unmapped : entry;
            if (value != null && cache.size() < MAX_CACHED_TOPICS) {
                cache.put(topic, value);
            }
        }
        return value;
    }

    /** Returns the entry of the topic, else that of its source topic, else null. */
    @Nullable V entry(String topic) {
        String name = topic;
        while (name != null && !mapped.containsKey(name)) {
            name = TopicNames.source(name);
        }
        return name == null ? null : mapped.get(name);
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

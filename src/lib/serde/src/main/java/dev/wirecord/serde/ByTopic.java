package dev.wirecord.serde;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The codec or encoder for each topic of a client. Thread-safe.
 *
 * @param <V> the codec or encoder
 */
final class ByTopic<V> {

    // Covers the default names of Spring Kafka: orders-dlt, orders.DLT, orders-retry, orders-retry-0,
    // orders-retry-1000-0.
    private static final Pattern DERIVED =
            Pattern.compile("(.+)[-._](?:dlt|dlq|retry(?:-\\d+)*)", Pattern.CASE_INSENSITIVE);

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
            value = resolve(topic);
            if (value != null && cache.size() < MAX_CACHED_TOPICS) {
                cache.put(topic, value);
            }
        }
        return value;
    }

    private @Nullable V resolve(String topic) {
        String name = topic;
        while (!mapped.containsKey(name)) {
            Matcher derived = DERIVED.matcher(name);
            if (!derived.matches()) {
                return unmapped;
            }
            name = derived.group(1);
        }
        return mapped.get(name);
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

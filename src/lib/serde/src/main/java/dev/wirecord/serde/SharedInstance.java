package dev.wirecord.serde;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigException;

/** Keeps a client from changing the configs of a serializer or deserializer that another client uses. */
final class SharedInstance {

    private SharedInstance() {}

    /**
     * Checks that a second call of {@code configure} has the settings of the first.
     *
     * @param describe names the class of an entry, and whatever else decides its bytes
     * @throws ConfigException if the classes or the type header differ
     */
    static <V> void requireUnchanged(ByTopic<V> first, ByTopic<V> second, Function<V, String> describe) {
        String before = settings(first, describe);
        String after = settings(second, describe);
        if (!before.equals(after)) {
            throw new ConfigException("This instance is already configured for " + before
                    + ", and cannot be configured again for " + after
                    + ", because that would also change it for its first client. Create an instance for each client,"
                    + " and separate ones for keys and values");
        }
    }

    // By name, because a restart in a development mode loads the same classes again.
    private static <V> String settings(ByTopic<V> mapping, Function<V, String> describe) {
        Map<String, String> topics = new TreeMap<>();
        mapping.mapped().forEach((topic, entry) -> topics.put(topic, describe.apply(entry)));
        V unmapped = mapping.unmapped();
        String classes = unmapped == null ? "" : describe.apply(unmapped) + (topics.isEmpty() ? "" : " and ");
        return classes
                + (topics.isEmpty() ? "" : "the topics " + topics)
                + (mapping.usesTypeHeader() ? " with" : " without") + " the type header";
    }
}

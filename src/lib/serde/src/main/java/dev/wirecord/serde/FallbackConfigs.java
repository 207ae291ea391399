package dev.wirecord.serde;

import static dev.wirecord.serde.WirecordSerde.VALUE_FALLBACK_DESERIALIZER_CONFIG;
import static dev.wirecord.serde.WirecordSerde.VALUE_FALLBACK_FORMAT_CONFIG;
import static dev.wirecord.serde.WirecordSerde.VALUE_FALLBACK_TOPICS_CONFIG;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/** Creates the fallback for values from a consumer's configs. Keys have none, because their bytes must not change. */
final class FallbackConfigs {

    // Replaces the class in the fallback's own configs, which would otherwise create fallbacks without end.
    private static final String NESTED = "(inside the fallback)";

    private FallbackConfigs() {}

    /** Returns a new fallback that is not yet configured, or null if the configs name none. */
    static @Nullable Fallback<?> create(Map<String, ?> configs) {
        Object type = configs.get(VALUE_FALLBACK_DESERIALIZER_CONFIG);
        Object format = configs.get(VALUE_FALLBACK_FORMAT_CONFIG);
        if (NESTED.equals(type)) {
            throw new ConfigException(VALUE_FALLBACK_DESERIALIZER_CONFIG + " leads back to WirecordDeserializer:"
                    + " set it to the class that reads the previous format, not to a wrapper such as"
                    + " ErrorHandlingDeserializer");
        }
        if (type == null && format == null) {
            return null;
        }
        if (type == null) {
            throw new ConfigException("Missing required config " + VALUE_FALLBACK_DESERIALIZER_CONFIG
                    + ": set it to the class name of the previous deserializer");
        }
        if (format == null) {
            throw new ConfigException(
                    "Missing required config " + VALUE_FALLBACK_FORMAT_CONFIG + ": set it to json or schema-registry");
        }
        FallbackFormat parsed = format(format);
        Deserializer<?> previous =
                ConfiguredClasses.instantiate(VALUE_FALLBACK_DESERIALIZER_CONFIG, type, Deserializer.class);
        return new Fallback<>(parsed, previous, null);
    }

    /** Returns the fallback with the topics that stay in its format. */
    static @Nullable Fallback<?> withTopics(
            @Nullable Fallback<?> fallback, Map<String, ?> configs, ByTopic<?> mapping) {
        Set<String> topics = new HashSet<>(SerdeConfigs.list(configs, VALUE_FALLBACK_TOPICS_CONFIG, "topic names"));
        for (String topic : topics) {
            if (!topic.matches(SerdeConfigs.TOPIC)) {
                throw new ConfigException(
                        VALUE_FALLBACK_TOPICS_CONFIG, topic, "each entry must be an exact topic name");
            }
            if (mapping.hasEntry(topic)) {
                throw new ConfigException(
                        VALUE_FALLBACK_TOPICS_CONFIG,
                        topic,
                        "it must not also be in " + WirecordSerde.VALUE_TOPICS_CONFIG);
            }
        }
        if (fallback == null && !topics.isEmpty()) {
            throw new ConfigException("Missing required config " + VALUE_FALLBACK_DESERIALIZER_CONFIG
                    + ": set it to the class name of the deserializer for " + VALUE_FALLBACK_TOPICS_CONFIG);
        }
        return fallback == null ? null : fallback.withTopics(topics);
    }

    /** Configures a fallback with the consumer's configs, as it was configured when it was the only deserializer. */
    static void configure(Fallback<?> fallback, Map<String, ?> configs, boolean isKey) {
        Map<String, Object> own = new HashMap<>(configs);
        own.replace(VALUE_FALLBACK_DESERIALIZER_CONFIG, NESTED);
        ConfiguredClasses.configure(
                fallback.deserializer(),
                configs.get(VALUE_FALLBACK_DESERIALIZER_CONFIG),
                each -> each.configure(own, isKey));
    }

    private static FallbackFormat format(Object value) {
        try {
            return FallbackFormat.valueOf(
                    value.toString().trim().toUpperCase(Locale.ROOT).replace('-', '_'));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(VALUE_FALLBACK_FORMAT_CONFIG, value, "it must be json or schema-registry");
        }
    }
}

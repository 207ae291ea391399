package dev.wirecord.serde;

import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds an encoder for a dead letter that the topic's own encoder cannot write. Some frameworks ignore the serializer's
 * exception there, write null and commit the offset.
 */
final class DeadLetters {

    private DeadLetters() {}

    /** Returns an encoder without a ceiling for the value's class, or null if the topic or the class does not qualify. */
    static <T> @Nullable ValueEncoder<T> encoder(ByTopic<ValueEncoder<T>> mapping, @Nullable String topic, T value) {
        if (topic == null
                || !TopicNames.holdsDeadLetters(topic)
                || mapping.mapped().containsKey(topic)) {
            return null;
        }
        // A reader of orders-dlt expects the class of orders, and could misread any other.
        ValueEncoder<T> source = mapping.entry(topic);
        return (source == null ? mapping.all() : Stream.of(source))
                .map(listed -> listed.forClassOf(value))
                .filter(Objects::nonNull)
                .min(Comparator.comparing(ValueEncoder::versions))
                .map(ValueEncoder::withoutCeiling)
                .orElse(null);
    }
}

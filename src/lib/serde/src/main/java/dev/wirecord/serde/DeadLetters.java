package dev.wirecord.serde;

import dev.wirecord.logical.TypeIds;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Finds an encoder for a dead letter or a retry that the topic's own encoder cannot write. Some frameworks ignore the serializer's
 * exception there, write null and commit the offset.
 */
final class DeadLetters {

    private DeadLetters() {}

    /** Returns an encoder without a ceiling for the value's class, or null if the record or the class does not qualify. */
    static <T> @Nullable ValueEncoder<T> encoder(
            ByTopic<ValueEncoder<T>> mapping, @Nullable String topic, @Nullable Headers headers, T value) {
        if (topic == null || mapping.hasEntry(topic)) {
            return null;
        }
        boolean isRepublished = mapping.isRepublished(topic, headers);
        ValueEncoder<T> selected = isRepublished ? mapping.find(topic, headers) : null;
        ValueEncoder<T> encoder = selected == null ? null : selected.forClassOf(value);
        if (encoder != null) {
            return encoder.withoutCeiling();
        }
        boolean holdsDeadLetters = TopicNames.hasDeadLetterSuffix(topic)
                || (TopicNames.hasDeadLetterPrefix(topic) && (isRepublished || mapping.unmapped() == null));
        ValueEncoder<T> listed = mapping.find(topic, headers);
        boolean isOtherClass = listed == null || listed.forClassOf(value) == null;
        ValueEncoder<T> named = isOtherClass ? identifiable(mapping, topic, headers, value) : null;
        if (named != null && (holdsDeadLetters || !SourceHeader.of(headers).isEmpty())) {
            return named.withoutCeiling();
        }
        if (!holdsDeadLetters) {
            return null;
        }
        // A reader of orders-dlt expects the class of orders, and could misread any other.
        ValueEncoder<T> source = mapping.entry(topic);
        return (source == null ? mapping.all() : Stream.of(source))
                .map(each -> each.forClassOf(value))
                .filter(Objects::nonNull)
                .min(Comparator.comparing(ValueEncoder::versions))
                .map(ValueEncoder::withoutCeiling)
                .orElse(null);
    }

    /** Returns the encoder of the value's class if its readers can select that class, by the type header or the type id. */
    private static <T> @Nullable ValueEncoder<T> identifiable(
            ByTopic<ValueEncoder<T>> mapping, String topic, @Nullable Headers headers, T value) {
        ValueEncoder<T> encoder = TypeHeader.encoderByName(mapping, value);
        boolean hasHeader = TypeHeader.appliesTo(mapping, topic) && headers != null;
        return encoder != null
                        && (hasHeader || TypeIds.of(encoder.codec().schema()).isPresent())
                ? encoder
                : null;
    }
}

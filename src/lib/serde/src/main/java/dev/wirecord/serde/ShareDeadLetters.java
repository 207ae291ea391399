package dev.wirecord.serde;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.logical.TypeHeaders;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Finds the class of a share group's dead letter (KIP-1191). The broker copies the key and the value of a rejected record, but
 * replaces its headers, so the type header is lost, and only the name of the source topic remains.
 *
 * <p>Only deserializers use the broker's headers. A serializer gets them only as copies, such as those that Kafka Streams puts
 * on an event that it derives from a dead letter.
 */
final class ShareDeadLetters {

    private static final String TOPIC_HEADER = "__dlq.errors.topic";

    // The default of the broker config errors.deadletterqueue.topic.name.prefix.
    private static final String PREFIX = "dlq.";

    private ShareDeadLetters() {}

    /**
     * Returns the codec of the source topic for a dead letter that has no other class, and otherwise {@code listed}.
     *
     * @param listed the codec that the record would have without the broker's headers
     */
    static <T> @Nullable MessageCodec<T> codec(
            ByTopic<MessageCodec<T>> mapping,
            @Nullable String topic,
            @Nullable Headers headers,
            @Nullable MessageCodec<T> listed,
            Warnings warnings) {
        if (topic == null || headers == null || mapping.mapped().isEmpty()) {
            return listed;
        }
        // The topic is tested first, because the headers that a state store passes must not be read.
        if (!TypeHeaders.appliesTo(topic)
                || (listed != null && !isOverridable(mapping, topic, headers))
                || TypeHeader.read(topic, headers) != null) {
            return listed;
        }
        String source = SourceHeader.topicName(headers.lastHeader(TOPIC_HEADER));
        MessageCodec<T> original = source == null ? null : mapping.find(source, null);
        if (source == null || original == null) {
            return listed;
        }
        if (listed == null) {
            return original;
        }
        if (mapping.typeName(listed).equals(mapping.typeName(original))) {
            // As with the type header, a copy counts as the same event as its original.
            return listed;
        }
        // An event that is derived from a dead letter has the same headers, so they cannot override the default class.
        warnings.once(TOPIC_HEADER + " " + topic, () -> ambiguous(topic, listed, source, original, mapping.isKey()));
        return listed;
    }

    /** Returns whether the broker can write to the topic, and neither an entry nor a framework's header selects the class. */
    private static boolean isOverridable(ByTopic<?> mapping, String topic, Headers headers) {
        return topic.startsWith(PREFIX)
                && mapping.namesOf(topic).stream().noneMatch(mapping::hasEntry)
                && SourceHeader.of(headers).isEmpty();
    }

    private static String ambiguous(
            String topic, MessageCodec<?> listed, String source, MessageCodec<?> original, boolean isKey) {
        String topics = SerdeConfigs.topicsConfig(isKey);
        return "A record of topic " + topic + " is read as "
                + listed.recordType().getName() + ", but its header "
                + TOPIC_HEADER + " names " + source + ", whose class is "
                + original.recordType().getName() + ". If "
                + topic + " holds the dead letters of a share group, list all other topics in " + topics
                + ", and remove " + SerdeConfigs.classConfig(isKey) + ". Otherwise add " + topic + " to " + topics
                + ". This is logged once for each topic";
    }
}

package org.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.IncrementalAlterConfigsRequest;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.record.Record;
import java.util.function.Predicate;

/** Identifies the records that a broker has copied to the dead-letter topic of a share group, bypassing the gateway. */
public final class DeadLetters {

    private static final String TOPIC_PREFIX = "dlq.";
    private static final String TOPIC_CONFIG = "errors.deadletterqueue.topic.name";
    private static final String SOURCE_HEADER = "__dlq.errors.topic";

    private DeadLetters() {}

    /** Returns whether a share group can have this topic for its dead letters. */
    static boolean isDeadLetterTopic(String topic) {
        return topic.startsWith(TOPIC_PREFIX);
    }

    /**
     * Returns whether a record can be a dead letter from a topic. That includes every dead letter from another dead-letter
     * topic, because the broker does not keep the header with its first source.
     */
    static boolean canBeFrom(String topic, Record record) {
        Predicate<String> matches = source -> source.equals(topic) || isDeadLetterTopic(source);
        return record.headers().stream()
                .filter(header -> header.key().equals(SOURCE_HEADER) && header.value() != null)
                .map(header -> UTF_8.decode(header.value()).toString())
                // The header has the broker's name of the topic, which starts with "TENANT." if there are tenants.
                .anyMatch(source -> matches.test(source) || matches.test(source.substring(source.indexOf('.') + 1)));
    }

    /**
     * Returns a filter that rejects a dead-letter topic without the prefix {@code dlq.}, which {@link MaskFilter} would not
     * select. The brokers cannot enforce this prefix, because the tenant's prefix comes before it.
     */
    public static Filter requirePrefix() {
        return Filter.of(IncrementalAlterConfigsRequest.class, (request, context, next) -> {
            boolean isAllowed = request.resources().stream()
                    .flatMap(resource -> resource.configs().stream())
                    .filter(config -> config.name().equals(TOPIC_CONFIG) && config.value() != null)
                    .map(config -> config.value().trim())
                    .allMatch(topic -> topic.isEmpty() || isDeadLetterTopic(topic));
            return isAllowed ? next.apply(request) : context.reject(KafkaError.POLICY_VIOLATION);
        });
    }
}

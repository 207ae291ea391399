package dev.wirecord.serde;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognizes the default names that frameworks give to retry and dead letter topics. */
final class TopicNames {

    // Spring Kafka: orders-dlt, orders.DLT, orders-retry, orders-retry-0, orders-retry-1000-0. Quarkus:
    // orders_retry_1000.
    private static final Pattern DERIVED =
            Pattern.compile("(.+)[-._](?:dlt|dlq|retry(?:[-_]\\d+)*)", Pattern.CASE_INSENSITIVE);

    // Quarkus: dead-letter-topic-CHANNEL. Spring Cloud Stream: error.TOPIC.GROUP. Micronaut has no default.
    private static final Pattern DEAD_LETTERS =
            Pattern.compile("dead-letter-topic-.+|error\\..+\\..+|.+[-._](?i:dlt|dlq)");

    private TopicNames() {}

    /** Returns the topic that a retry or dead letter topic is named after, or null for any other name. */
    static @Nullable String source(String topic) {
        Matcher derived = DERIVED.matcher(topic);
        return derived.matches() ? derived.group(1) : null;
    }

    static boolean holdsDeadLetters(String topic) {
        return DEAD_LETTERS.matcher(topic).matches();
    }

    /** Returns whether a framework republishes consumed records to the topic. */
    static boolean holdsCopies(String topic) {
        return holdsDeadLetters(topic) || source(topic) != null;
    }
}

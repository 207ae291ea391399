package dev.wirecord.serde;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the default names that frameworks give to retry and dead letter topics. Only a standard suffix is decisive.
 * Ordinary topics have the other names too, so those need a {@link SourceHeader} to override a config.
 */
final class TopicNames {

    // Spring Kafka: orders-dlt, orders.DLT, orders-retry, orders-retry-0, orders-retry-1000-0.
    private static final Pattern STANDARD_SUFFIX =
            Pattern.compile("(.+)[-._](?:dlt|dlq|retry(?:-\\d+)*)", Pattern.CASE_INSENSITIVE);

    // Also Quarkus: orders_retry_1000.
    private static final Pattern ANY_SUFFIX =
            Pattern.compile("(.+)[-._](?:dlt|dlq|retry(?:[-_]\\d+)*)", Pattern.CASE_INSENSITIVE);

    private static final Pattern DEAD_LETTER_SUFFIX = Pattern.compile(".+[-._](?i:dlt|dlq)");

    // Quarkus: dead-letter-topic-CHANNEL. Spring Cloud Stream: error.TOPIC.GROUP. Micronaut has no default.
    private static final Pattern DEAD_LETTER_PREFIX = Pattern.compile("dead-letter-topic-.+|error\\..+\\..+");

    private static final Pattern CHANNEL = Pattern.compile("dead-letter-topic-.+|.+_retry_\\d+");

    private TopicNames() {}

    /** Returns the topic, followed by each name that remains when one more standard suffix is removed. */
    static Stream<String> withoutStandardSuffixes(String topic) {
        return strip(topic, STANDARD_SUFFIX);
    }

    /** Returns the topic, followed by each name that remains when one more retry or dead letter suffix is removed. */
    static Stream<String> withoutSuffixes(String topic) {
        return strip(topic, ANY_SUFFIX);
    }

    private static Stream<String> strip(String topic, Pattern suffix) {
        Stream.Builder<String> names = Stream.<String>builder().add(topic);
        Matcher name = suffix.matcher(topic);
        while (name.matches()) {
            names.add(name.group(1));
            name.reset(name.group(1));
        }
        return names.build();
    }

    static boolean hasDeadLetterSuffix(String topic) {
        return DEAD_LETTER_SUFFIX.matcher(topic).matches();
    }

    static boolean hasDeadLetterPrefix(String topic) {
        return DEAD_LETTER_PREFIX.matcher(topic).matches();
    }

    /** Returns whether a topic has any default name of a retry or dead letter topic. */
    static boolean holdsCopies(String topic) {
        return hasDeadLetterPrefix(topic) || ANY_SUFFIX.matcher(topic).matches();
    }

    /** Returns whether a topic has a default name of a retry or dead letter topic of {@code source}. */
    static boolean isNamedAfter(String topic, String source) {
        return topic.startsWith("error." + source + ".")
                || topic.equals("dead-letter-topic-" + source)
                || withoutSuffixes(topic).skip(1).anyMatch(source::equals);
    }

    /** Returns whether a topic has a default name of Quarkus, which contains a channel's name and not a topic's. */
    static boolean isNamedAfterChannel(String topic) {
        return CHANNEL.matcher(topic).matches();
    }
}

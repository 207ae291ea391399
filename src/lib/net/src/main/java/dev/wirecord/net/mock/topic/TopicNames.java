package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import java.util.regex.Pattern;

/** Validates topic names as Kafka does. */
final class TopicNames {

    private static final int MAX_LENGTH = 249;
    private static final Pattern ALLOWED = Pattern.compile("[a-zA-Z0-9._-]{1," + MAX_LENGTH + "}");

    private TopicNames() {}

    static boolean isValid(String name) {
        return ALLOWED.matcher(name).matches() && !name.equals(".") && !name.equals("..");
    }

    /**
     * Validates the name of a new topic.
     *
     * @throws ApiErrorException if it is invalid, or collides with another topic in metric names
     */
    static void requireNew(String name, Topics topics) {
        if (!isValid(name)) {
            throw new ApiErrorException(
                    KafkaError.INVALID_TOPIC_EXCEPTION,
                    "topic name must consist of 1 to " + MAX_LENGTH
                            + " letters, digits, dots, hyphens and underscores, but was \"" + name + "\"");
        }
        for (Topic other : topics.all()) {
            if (!other.name().equals(name) && metric(other.name()).equals(metric(name))) {
                throw new ApiErrorException(
                        KafkaError.INVALID_TOPIC_EXCEPTION,
                        "topic \"" + name + "\" collides with \"" + other.name()
                                + "\": the names differ only in dots and underscores");
            }
        }
    }

    private static String metric(String name) {
        return name.replace('.', '_');
    }
}

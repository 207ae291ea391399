package dev.wirecord.net.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.record.Record;
import dev.wirecord.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.function.Predicate;

/** Recognizes the records that a broker has copied to the dead letter topic of a share group, past the record filter. */
final class DeadLetters {

    /** The default of the brokers' {@code errors.deadletterqueue.topic.name.prefix}. */
    private static final String TOPIC_PREFIX = "dlq.";

    private static final String SOURCE_HEADER = "__dlq.errors.topic";

    private DeadLetters() {}

    static boolean isDeadLetterTopic(String topic) {
        return topic.startsWith(TOPIC_PREFIX);
    }

    /**
     * Throws if a record can have the content of a selected topic's record. Mapping it instead would decrypt it for clients that
     * may read only the dead letters.
     */
    static void requireUnselectedSource(String topic, Record record, Predicate<? super String> selection) {
        if (record.key() == null && record.value() == null) {
            return;
        }
        for (RecordHeader header : record.headers()) {
            ByteBuffer value = header.key().equals(SOURCE_HEADER) ? header.value() : null;
            String source = value == null ? null : UTF_8.decode(value).toString();
            // The copy of a dead letter does not name its first source.
            if (source != null && (isDeadLetterTopic(source) || selection.test(source))) {
                throw new RecordRejectedException(
                        "the dead letter can be a copy from a topic that Filter.records selects, so"
                                + " it would bypass the mapper; select " + topic
                                + " too if its readers may get mapped records");
            }
        }
    }
}

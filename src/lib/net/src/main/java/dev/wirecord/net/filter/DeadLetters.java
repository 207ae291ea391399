package dev.wirecord.net.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.record.Record;
import dev.wirecord.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Recognizes the records that a broker has copied to the dead letter topic of a share group, past the record filter. */
final class DeadLetters {

    /** The default of the brokers' {@code errors.deadletterqueue.topic.name.prefix}. */
    private static final String TOPIC_PREFIX = "dlq.";

    private static final String SOURCE_HEADER = "__dlq.errors.topic";

    private final FetchRenames renames;
    private final int filter;

    /** Creates an instance for a record filter that has got the response to a fetch. */
    DeadLetters(FilterContext context) {
        // A filter that calls the record filter may pass a context of its own.
        this.renames = context instanceof StepContext step ? step.call().renames() : new FetchRenames();
        this.filter = context instanceof StepContext step ? step.index() : 0;
    }

    /** Returns whether a topic has the prefix of dead letter topics, for the filter or for the broker. */
    boolean isDeadLetterTopic(String topic) {
        return hasPrefix(topic) || hasPrefix(renames.atBroker(filter, topic));
    }

    private static boolean hasPrefix(@Nullable String topic) {
        return topic != null && topic.startsWith(TOPIC_PREFIX);
    }

    /**
     * Throws if a record can have the content of a selected topic's record. Mapping it instead would decrypt it for clients that
     * may read only the dead letters.
     */
    void requireUnselectedSource(String topic, Record record, Predicate<? super String> selection) {
        if (record.key() == null && record.value() == null) {
            return;
        }
        for (RecordHeader header : record.headers()) {
            ByteBuffer value = header.key().equals(SOURCE_HEADER) ? header.value() : null;
            String source = value == null ? null : UTF_8.decode(value).toString();
            if (source != null && canBeSelected(source, selection)) {
                throw new RecordRejectedException(
                        "the dead letter can be a copy from a topic that Filter.records selects, so"
                                + " it would bypass the mapper; select " + topic
                                + " too if its readers may get mapped records");
            }
        }
    }

    private boolean canBeSelected(String source, Predicate<? super String> selection) {
        String name = renames.atFilter(filter, source);
        // The copy of a dead letter does not name its first source.
        return name == null || isDeadLetterTopic(name) || selection.test(name);
    }
}

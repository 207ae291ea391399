package dev.wirecord.processor.lock;

import dev.wirecord.processor.model.MessageModel;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.Versions;
import java.util.List;

/**
 * A message in the lock.
 *
 * @param record the class name of the record
 * @param api the kind of message, and its API key where it has one
 * @param versions the versions that are locked
 * @param flexible those of them, and of all to come, that are flexible
 * @param hasFacts whether the block has {@link JavaFacts}; one of format 1 gets them when its record is next compiled
 * @param keepsTags whether a release has kept the unknown tags of the message's body
 * @param fields its fields
 */
record LockedMessage(
        String record,
        String api,
        Versions versions,
        Versions flexible,
        boolean hasFacts,
        boolean keepsTags,
        List<LockedField> fields) {

    /** The {@code api} of a {@code @KafkaEvent}. */
    static final String EVENT = "event";

    LockedMessage {
        fields = List.copyOf(fields);
    }

    boolean isEvent() {
        return api.equals(EVENT);
    }

    /** Returns whether one is an event and the other a data message, which can have the same bytes. */
    boolean differsInAnnotation(LockedMessage other) {
        return isEvent() != other.isEvent() && (isEvent() ? other : this).api.equals(MessageType.DATA.kafkaName());
    }

    /** Returns the block as lock format 1 has it. */
    LockedMessage withoutFacts() {
        return new LockedMessage(record, api, versions, flexible, false, false, LockedField.withoutFacts(fields));
    }

    /** Returns whether the message has this block's key. The keys of log records are scoped by package. */
    boolean hasKeyOf(MessageModel message) {
        MessageType type = message.schema().type();
        boolean isApi = type == MessageType.REQUEST || type == MessageType.RESPONSE;
        return type.hasApiKey()
                && api.equals(LockedLayouts.api(message.schema()))
                && (isApi || isIn(message.body().className().packageName()));
    }

    /** The record may no longer exist, so only capitalization distinguishes an enclosing class from a subpackage. */
    private boolean isIn(String packageName) {
        String prefix = packageName.isEmpty() ? "" : packageName + ".";
        return record.startsWith(prefix) && record.substring(prefix.length()).matches("[^.]+|\\p{Lu}.*");
    }
}

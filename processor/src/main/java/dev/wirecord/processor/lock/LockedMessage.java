package dev.wirecord.processor.lock;

import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.MessageNames;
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
 * @param format the format whose {@link JavaFacts} the block has; it gets the others when its record is next compiled
 * @param keepsTags whether a release has kept the unknown tags of the message's body
 * @param typeId the type id that stored values may have
 * @param statedName the {@linkplain RequestNames name of a request} if it differs from its record's, and otherwise empty
 * @param fields its fields
 */
record LockedMessage(
        String record,
        String api,
        Versions versions,
        Versions flexible,
        int format,
        boolean keepsTags,
        LockedTypeId typeId,
        String statedName,
        List<LockedField> fields) {

    /** The {@code api} of a {@code @KafkaEvent}. */
    static final String EVENT = "event";

    /** The {@code api} of an event whose fields are identified by name. */
    static final String EVENT_BY_NAME = "event-by-name";

    LockedMessage {
        fields = List.copyOf(fields);
    }

    String simpleName() {
        return record.substring(record.lastIndexOf('.') + 1);
    }

    /** Lists two or more messages, as in "A, B and C". The names are qualified if two simple names are equal. */
    static String names(List<LockedMessage> messages) {
        return MessageNames.join(messages.stream().map(LockedMessage::record).toList());
    }

    boolean isEvent() {
        return api.equals(EVENT) || isByName();
    }

    boolean isByName() {
        return api.equals(EVENT_BY_NAME);
    }

    /** Returns whether the fields of a struct in this message are identified by name. */
    boolean isByName(StructDeclaration struct) {
        return isByName() && !struct.synthetic() && !struct.isSealedEvent();
    }

    boolean isRequest() {
        return is(MessageType.REQUEST);
    }

    boolean isResponse() {
        return is(MessageType.RESPONSE);
    }

    /** Returns whether values are stored, so that their writer cannot negotiate a version with their readers. */
    boolean isStored() {
        return !isRequest() && !isResponse() && !is(MessageType.HEADER);
    }

    /** Returns whether the block has an API key, which follows the message type after a space. */
    boolean hasApiKey() {
        return api.contains(" ");
    }

    /** Returns the API key of a block that {@linkplain #hasApiKey has one}. */
    int apiKey() {
        return Integer.parseInt(api.substring(api.indexOf(' ') + 1));
    }

    private boolean is(MessageType type) {
        return api.startsWith(type.kafkaName());
    }

    /** Returns whether one is an event and the other a data message, which can have the same bytes. */
    boolean differsInAnnotation(LockedMessage other) {
        return isEvent() != other.isEvent() && (isEvent() ? other : this).api.equals(MessageType.DATA.kafkaName());
    }

    /** Returns the block without {@link JavaFacts#missing}, which no lock is required to have. */
    LockedMessage withoutMissingValues() {
        return withFields(LockedField.withFacts(fields, facts -> facts.withMissing("")));
    }

    /** Returns the block without the facts that an earlier format lacks. */
    LockedMessage inFormat(int earlier) {
        return new LockedMessage(
                record,
                api,
                versions,
                flexible,
                earlier,
                keepsTags && earlier >= 2,
                typeId,
                statedName,
                LockedField.withFacts(fields, facts -> facts.inFormat(earlier)));
    }

    LockedMessage withFields(List<LockedField> newFields) {
        return new LockedMessage(record, api, versions, flexible, format, keepsTags, typeId, statedName, newFields);
    }

    LockedMessage withTypeId(LockedTypeId id) {
        return new LockedMessage(record, api, versions, flexible, format, keepsTags, id, statedName, fields);
    }

    LockedMessage withRecord(String name) {
        return new LockedMessage(name, api, versions, flexible, format, keepsTags, typeId, statedName, fields);
    }

    LockedMessage withStatedName(String name) {
        return new LockedMessage(record, api, versions, flexible, format, keepsTags, typeId, name, fields);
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

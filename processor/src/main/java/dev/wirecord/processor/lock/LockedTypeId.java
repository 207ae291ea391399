package dev.wirecord.processor.lock;

import dev.wirecord.logical.Events;
import dev.wirecord.logical.TypeIds;
import dev.wirecord.schema.MessageSchema;

/**
 * The type id in the first line of a block. The lock remembers an id that was turned off, because stored values have it.
 *
 * @param name the event name that the id is derived from; empty if the message has never had an id
 * @param isWritten whether new values have the id
 */
record LockedTypeId(String name, boolean isWritten) {

    static final LockedTypeId NONE = new LockedTypeId("", false);

    static LockedTypeId of(MessageSchema message) {
        return TypeIds.of(message).isPresent() ? new LockedTypeId(Events.originalName(message), true) : NONE;
    }

    /** Returns whether a reader with the later id would reject values that were stored with this one. */
    boolean conflictsWith(LockedTypeId later) {
        return !name.isEmpty() && later.isWritten && !name.equals(later.name);
    }

    /** Returns what to lock for a message that had this id, and now declares the given one. */
    LockedTypeId updatedBy(LockedTypeId declared) {
        return declared.isWritten ? declared : new LockedTypeId(name, false);
    }

    /** Returns the end of a block's first line. */
    String text() {
        return name.isEmpty() ? "" : (isWritten ? ", type-id " : ", former-type-id ") + name;
    }
}

package dev.wirecord.json.internal;

import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.logical.Events;
import dev.wirecord.logical.MessageAbout;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;

/** The versions in which the tools write a message by its schema. */
public final class WriteRanges {

    private WriteRanges() {}

    /**
     * Returns the open range to write if the user specifies none.
     *
     * @param setting how the user specifies a range, for the error message
     * @throws UnsupportedVersionException if the message is an event without version 1
     */
    public static Versions byDefault(MessageSchema message, String setting) {
        return Events.defaultRange(message, setting)
                .orElse(Versions.from(message.versions().lowest()));
    }

    /** Returns the last version of a range that may be written. An open range excludes a draft, unless it starts there. */
    public static int highest(MessageSchema message, Versions range) {
        return highest(message, draft(message), range);
    }

    static Versions draft(MessageSchema message) {
        return MessageAbout.draft(message.about()).orElse(Versions.NONE);
    }

    private static int highest(MessageSchema message, Versions draft, Versions range) {
        int highest = Math.min(range.highest(), message.versions().highest());
        boolean excludesDraft = range.isOpen() && range.lowest() < highest && draft.contains(highest);
        return excludesDraft ? highest - 1 : highest;
    }

    /**
     * Returns whether values with unknown tagged fields are converted together with their version. The schemas of earlier
     * releases lack the marker, and their JSON and Connect schemas must stay as they are.
     */
    public static boolean carriesVersion(MessageSchema message) {
        return MessageAbout.draft(message.about()).isPresent()
                && message.versions().lowest() < message.versions().highest()
                && !message.flexible().isNone();
    }

    /** Returns the closed range of the versions that may be written. */
    static Versions usable(MessageForms forms, Versions range) {
        MessageSchema message = forms.schema();
        Versions all = message.versions();
        // Clipping the start would silently change the bytes of every value.
        if (range.isNone() || !all.contains(range.lowest()) || !(range.isOpen() || all.contains(range))) {
            throw new UnsupportedVersionException(
                    message.name() + " does not support the version range " + range + ": it has versions " + all);
        }
        return Versions.range(range.lowest(), highest(message, forms.draft, range));
    }
}

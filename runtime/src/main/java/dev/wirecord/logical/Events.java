package dev.wirecord.logical;

import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.util.Optional;

/** Identifies the schema of a {@code @KafkaEvent}, and defines the versions that writers use for it by default. */
public final class Events {

    private static final int FIRST_VERSION = 1;

    private Events() {}

    /** Returns whether the message was declared with {@code @KafkaEvent}. */
    public static boolean isEvent(MessageSchema message) {
        return MessageAbout.isEvent(message.about());
    }

    /**
     * Returns the range to write if the user specifies none: {@code 1+} for an event, and empty for any other message.
     *
     * @param setting how the user specifies a range, for the error message
     * @throws UnsupportedVersionException if the event does not have version 1
     */
    public static Optional<Versions> defaultRange(MessageSchema message, String setting) {
        if (!isEvent(message)) {
            return Optional.empty();
        }
        // Starting at the lowest declared version would change the bytes of every key when a version is dropped.
        if (!message.versions().contains(FIRST_VERSION)) {
            throw new UnsupportedVersionException("the default version range of a @KafkaEvent is 1+, but "
                    + message.name() + " has versions " + message.versions() + ". Specify a range such as "
                    + message.versions().lowest() + "+ with " + setting);
        }
        return Optional.of(Versions.from(FIRST_VERSION));
    }
}

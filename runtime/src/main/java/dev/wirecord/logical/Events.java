package dev.wirecord.logical;

import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Optional;

/** Identifies the schema of a {@code @KafkaEvent}, and defines the versions that writers use for it by default. */
public final class Events {

    /** The attribute that names the original of a copy. Exported schemas and compiled codecs contain it. */
    public static final String COPY_OF = "copy-of=";

    private static final int FIRST_VERSION = 1;

    private Events() {}

    /** Returns whether the message was declared with {@code @KafkaEvent}. */
    public static boolean isEvent(MessageSchema message) {
        return MessageAbout.isEvent(message.about());
    }

    /** Returns whether the message is an event with the layout of {@code byName = true}. */
    public static boolean isByName(MessageSchema message) {
        List<FieldSchema> fields = message.fields();
        boolean isSealed = fields.size() == 1 && LogicalType.is(fields.get(0), Kind.UNION);
        return isEvent(message) && isByName(message.body(), isSealed);
    }

    /** Checks a struct at every depth. The struct of a logical type, such as a map's entry, keeps its own layout. */
    private static boolean isByName(StructSchema struct, boolean isLogical) {
        for (FieldSchema field : struct.fields()) {
            if (!isLogical && !(field.hasTag() && field.isNullByDefault())) {
                return false;
            }
            Kind kind = LogicalType.of(field).kind();
            StructSchema nested = field.struct();
            if (nested != null && !isByName(nested, kind != Kind.PLAIN && kind != Kind.UNION_CASE)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the event was declared with {@code copyOf}. */
    public static boolean isCopy(MessageSchema message) {
        return copyOf(message).isPresent();
    }

    /** Returns the name that all copies of an event share: that of the original's schema, or else the message's own. */
    public static String originalName(MessageSchema message) {
        return copyOf(message).orElse(message.name());
    }

    private static Optional<String> copyOf(MessageSchema message) {
        for (String attribute : MessageAbout.attributes(message.about())) {
            if (attribute.startsWith(COPY_OF)) {
                return Optional.of(attribute.substring(COPY_OF.length()));
            }
        }
        return Optional.empty();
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

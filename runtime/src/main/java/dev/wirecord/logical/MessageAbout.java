package dev.wirecord.logical;

import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.util.Optional;

/**
 * Stores facts about a message in the last lines of its {@code about} text, which an exported schema keeps as comments.
 * Kafka's generator rejects unknown attributes, and {@code latestVersionUnstable} outside requests.
 */
public final class MessageAbout {

    // Exported schemas and compiled codecs contain these, so they must not change.
    private static final String EVENT = "[wirecord: event]";
    private static final String DRAFT = "[wirecord: draft=";

    private MessageAbout() {}

    /**
     * Returns the {@code about} text of a message. Documentation cannot imitate a marker.
     *
     * @param draft the draft version, or {@link Versions#NONE} to state that there is none; empty to state nothing
     */
    public static String write(String documentation, Optional<Versions> draft, boolean isEvent) {
        String markers =
                draft.map(versions -> "\n" + DRAFT + versions + "]").orElse("") + (isEvent ? "\n" + EVENT : "");
        String text = withoutMarkers(documentation);
        return markers.isEmpty() ? text : (Marker.prefix(text, About.MAX_BYTES) + markers).strip();
    }

    /** Returns whether the message was declared with {@code @KafkaEvent}. */
    public static boolean isEvent(String about) {
        return about.endsWith(EVENT);
    }

    /** Returns the draft version, or {@link Versions#NONE}; empty if the text has no marker, as in earlier releases. */
    public static Optional<Versions> draft(String about) {
        String text = about.endsWith(EVENT) ? withoutLastMarker(about) : about;
        return draftAtEnd(text);
    }

    /** Returns the message's documentation without the markers. */
    public static String documentation(MessageSchema message) {
        return withoutMarkers(message.about());
    }

    private static Optional<Versions> draftAtEnd(String text) {
        int start = text.endsWith("]") ? text.lastIndexOf(DRAFT) : -1;
        if (start < 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(Versions.parse(text.substring(start + DRAFT.length(), text.length() - 1)));
        } catch (IllegalArgumentException e) {
            // The words are part of the documentation.
            return Optional.empty();
        }
    }

    private static String withoutMarkers(String about) {
        String text = about;
        while (text.endsWith(EVENT) || draftAtEnd(text).isPresent()) {
            text = withoutLastMarker(text);
        }
        return text;
    }

    private static String withoutLastMarker(String text) {
        return text.substring(0, text.lastIndexOf('[')).strip();
    }
}

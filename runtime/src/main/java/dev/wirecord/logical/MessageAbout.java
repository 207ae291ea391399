package dev.wirecord.logical;

import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Optional;

/**
 * Stores facts about a message in the last lines of its {@code about} text, which an exported schema keeps as comments.
 * Kafka's generator rejects unknown attributes, and {@code latestVersionUnstable} outside requests.
 */
public final class MessageAbout {

    // Exported schemas and compiled codecs contain these, so they must not change.
    private static final String EVENT = "[wirecord: event]";
    private static final String DRAFT = "[wirecord: draft=";
    private static final String ATTRIBUTES = "[wirecord: attributes ";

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

    /** Returns the attributes that only a {@link MessageMarker} has in a schema file, such as {@code copy-of=Order}. */
    public static List<String> attributes(String about) {
        String text = withoutLastMarker(about, isEvent(about));
        text = withoutLastMarker(text, draftAtEnd(text).isPresent());
        if (!endsWithAttributes(text)) {
            return List.of();
        }
        List<String> words = Marker.words(text.substring(text.lastIndexOf('[')));
        return words.subList(1, words.size());
    }

    /**
     * Replaces the attributes. They precede the other markers, which are parsed from the end of the text.
     *
     * @param attributes words without spaces and brackets
     */
    public static String withAttributes(String about, List<String> attributes) {
        if (attributes.equals(attributes(about))) {
            return about;
        }
        String line = attributes.isEmpty() ? "" : "\n" + ATTRIBUTES + String.join(" ", attributes) + "]";
        String documentation = Marker.prefix(withoutMarkers(about), About.MAX_BYTES - Marker.bytes(line));
        return (documentation + line + "\n" + write("", draft(about), isEvent(about))).strip();
    }

    /** Returns whether the message was declared with {@code @KafkaEvent}. */
    public static boolean isEvent(String about) {
        return about.endsWith(EVENT);
    }

    /** Returns the draft version, or {@link Versions#NONE}; empty if the text has no marker, which a schema file can lack. */
    public static Optional<Versions> draft(String about) {
        return draftAtEnd(withoutLastMarker(about, isEvent(about)));
    }

    /** Returns whether the highest version of a message is a draft. Only a request has a flag for that in its schema. */
    public static boolean hasDraft(MessageSchema message) {
        return message.latestVersionUnstable()
                || !draft(message.about()).orElse(Versions.NONE).isNone();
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
        while (text.endsWith(EVENT) || draftAtEnd(text).isPresent() || endsWithAttributes(text)) {
            text = withoutLastMarker(text, true);
        }
        return text;
    }

    private static boolean endsWithAttributes(String text) {
        int start = text.lastIndexOf('[');
        return text.startsWith(ATTRIBUTES, start) && text.indexOf(']', start) == text.length() - 1;
    }

    private static String withoutLastMarker(String text, boolean hasMarker) {
        return hasMarker ? text.substring(0, text.lastIndexOf('[')).strip() : text;
    }
}

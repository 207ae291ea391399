package dev.wirecord.logical;

import dev.wirecord.schema.FieldSchema;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stores a logical type in a field's {@code about} text: the documentation, followed by a {@link Marker}. Kafka's schema
 * format has no other place for it, and {@link FieldSchema} cannot gain a component. Thread-safe.
 */
public final class About {

    // The text becomes a string constant, which javac limits to 65,534 bytes.
    static final int MAX_BYTES = 65_000;

    /** A parsed text. */
    private record Entry(LogicalType type, String description) {}

    // Only texts with a type are cached, so that arrays do not parse them for each element.
    private static final Map<String, Entry> PARSED = new ConcurrentHashMap<>();

    private About() {}

    /**
     * Returns the {@code about} text that gives a field a type. A plain field without facts gets a marker only if it
     * would otherwise be mistaken for another type, so documentation cannot imitate one.
     *
     * @param field the field, with its documentation as {@code about}
     */
    public static String write(FieldSchema field, LogicalType type, SourceFacts facts) {
        String text = field.about();
        if (type.equals(LogicalType.PLAIN)
                && facts.equals(SourceFacts.NONE)
                && Marker.indexIn(text) < 0
                && typeOf(field).equals(type)) {
            return text;
        }
        String marker = Marker.format(type, facts);
        return text.isEmpty() ? marker : Marker.prefix(text, MAX_BYTES - Marker.bytes(marker)) + " " + marker;
    }

    /** Returns the field's documentation for people: without the marker, and with a sentence about the type. */
    public static String describe(FieldSchema field) {
        String about = field.about();
        return Marker.indexIn(about) < 0 ? about : parse(about).description();
    }

    /** Returns the field's documentation without the marker. */
    public static String documentation(FieldSchema field) {
        int marker = Marker.indexIn(field.about());
        return marker < 0 ? field.about() : field.about().substring(0, marker).strip();
    }

    static LogicalType typeOf(FieldSchema field) {
        String about = field.about();
        LogicalType type = Marker.indexIn(about) >= 0 || Sentences.mayEnd(about)
                ? parse(about).type()
                : Sentences.typeByShape(field);
        return Layouts.fits(field, type) ? type : LogicalType.PLAIN;
    }

    private static Entry parse(String about) {
        Entry known = PARSED.get(about);
        if (known != null) {
            return known;
        }
        int start = Marker.indexIn(about);
        LogicalType type = start < 0 ? Sentences.parse(about) : Marker.parse(about.substring(start));
        Entry entry =
                new Entry(type, start < 0 ? about : Sentences.append(about.substring(0, Math.max(0, start - 1)), type));
        PARSED.put(about, entry);
        return entry;
    }
}

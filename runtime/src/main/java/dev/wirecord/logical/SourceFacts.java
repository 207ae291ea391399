package dev.wirecord.logical;

import dev.wirecord.schema.FieldSchema;
import java.util.ArrayList;
import java.util.List;

/**
 * The facts of a field's Java declaration besides its type. These are attributes of the field's {@link Marker}.
 *
 * @param isRetired whether the record has no component for the field, so that codecs never write a value for it
 * @param component the name of the component if the field's JSON name differs from it, and otherwise empty
 * @param wrappers the component names of the {@code @KafkaValue} records around the value or its elements, outermost first
 * @param keyWrappers the same for the keys of a map
 * @param dropsTags whether the field is a set of records of which none, at any depth, keeps unknown tagged fields
 * @param isInteger whether the field is a decimal that holds a {@code BigInteger}
 * @param aliases the names that Jackson gives a field of a class, if they differ from its JSON name and its component
 * @param typeProperty the member in which Jackson writes the type id of the class; empty for a wrapper object
 * @param typeIds the type ids of the class; only its first field that is not retired has them
 */
public record SourceFacts(
        boolean isRetired,
        String component,
        List<String> wrappers,
        List<String> keyWrappers,
        boolean dropsTags,
        boolean isInteger,
        List<String> aliases,
        String typeProperty,
        List<String> typeIds) {

    /** The facts of an ordinary field. */
    public static final SourceFacts NONE =
            new SourceFacts(false, "", List.of(), List.of(), false, false, List.of(), "", List.of());

    /** The facts of a retired field. */
    public static final SourceFacts OF_RETIRED =
            new SourceFacts(true, "", List.of(), List.of(), false, false, List.of(), "", List.of());

    // Exported schemas and compiled codecs contain these, so they must not change.
    private static final String RETIRED = "retired";
    private static final String COMPONENT = "component=";
    private static final String WRAPPER = "wrapper=";
    private static final String KEY_WRAPPER = "key-wrapper=";
    private static final String DROPS_TAGS = "drops-tags";
    private static final String INTEGER = "integer";
    private static final String ALIAS = "alias=";
    private static final String TYPE_PROPERTY = "type-property=";
    private static final String TYPE_ID = "type-id=";

    /** Parses the facts of a field. The result is not cached. */
    public static SourceFacts of(FieldSchema field) {
        int start = Marker.indexIn(field.about());
        if (start < 0) {
            return NONE;
        }
        List<String> words = Marker.words(field.about().substring(start));
        return new SourceFacts(
                words.contains(RETIRED),
                value(words, COMPONENT),
                values(words, WRAPPER),
                values(words, KEY_WRAPPER),
                words.contains(DROPS_TAGS),
                words.contains(INTEGER),
                values(words, ALIAS),
                value(words, TYPE_PROPERTY),
                values(words, TYPE_ID));
    }

    private static String value(List<String> words, String attribute) {
        List<String> values = values(words, attribute);
        return values.isEmpty() ? "" : values.get(0);
    }

    private static List<String> values(List<String> words, String attribute) {
        List<String> values = new ArrayList<>();
        for (String word : words) {
            if (word.startsWith(attribute)) {
                values.add(word.substring(attribute.length()));
            }
        }
        return List.copyOf(values);
    }

    /** Returns the attributes, each after a space. */
    String format() {
        StringBuilder text = new StringBuilder(isRetired ? " " + RETIRED : "");
        text.append(component.isEmpty() ? "" : " " + COMPONENT + component);
        wrappers.forEach(name -> text.append(' ').append(WRAPPER).append(name));
        keyWrappers.forEach(name -> text.append(' ').append(KEY_WRAPPER).append(name));
        text.append(isInteger ? " " + INTEGER : "");
        aliases.forEach(name -> text.append(' ').append(ALIAS).append(name));
        text.append(typeProperty.isEmpty() ? "" : " " + TYPE_PROPERTY + typeProperty);
        typeIds.forEach(id -> text.append(' ').append(TYPE_ID).append(id));
        return text.append(dropsTags ? " " + DROPS_TAGS : "").toString();
    }
}

package dev.wirecord.processor.copy;

import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.MessageAbout;
import dev.wirecord.logical.SourceFacts;
import dev.wirecord.processor.compiler.Initializer;
import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.model.MessageModel;
import dev.wirecord.schema.DefaultValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schemafile.MessageComments;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;

/**
 * What an event by name reads for each number or boolean that is missing from a value. A primitive and its box have the
 * same schema, so the exported file lists this in attributes of the message marker, as in {@code missing=Line.Count:1}.
 * Schema parsers drop these attributes, so the file still parses to the schema of the codec.
 */
public final class MissingValues {

    // Exported schemas contain this, so it must not change.
    private static final String ATTRIBUTE = "missing=";
    private static final Pattern ENTRY = Pattern.compile(" " + ATTRIBUTE + "([^ :]+):([^ \\]]+)");

    /** The values by the names of the struct and the field. */
    private final Map<String, String> values;

    private MissingValues(Map<String, String> values) {
        this.values = values;
    }

    /**
     * Returns the schema to export for a message.
     *
     * @param isSource tests whether an element is compiled now. A class file has no initializers, so its fields keep the
     *     values that they have in {@code exported}, the text of the last export
     */
    public static MessageSchema addTo(
            MessageModel model,
            MessageDeclaration message,
            Function<FieldDeclaration, Initializer> initializers,
            Predicate<Element> isSource,
            String exported) {
        MessageSchema schema = model.schema();
        if (!message.isByName()) {
            return schema;
        }
        Map<String, String> values = new LinkedHashMap<>();
        parse(exported).collect(message.body(), schema.body(), initializers, isSource, values);
        List<String> attributes = new ArrayList<>(MessageAbout.attributes(schema.about()));
        values.forEach((field, value) -> attributes.add(ATTRIBUTE + field + ":" + value));
        return model.withAbout(MessageAbout.withAttributes(schema.about(), attributes))
                .schema();
    }

    private void collect(
            StructDeclaration declaration,
            StructSchema struct,
            Function<FieldDeclaration, Initializer> initializers,
            Predicate<Element> isSource,
            Map<String, String> collected) {
        List<FieldDeclaration> declarations = declaration.fields();
        for (int i = 0; i < declarations.size(); i++) {
            FieldDeclaration declared = declarations.get(i);
            FieldSchema field = struct.fields().get(i);
            if (field.hasTag() && !SourceFacts.of(field).isRetired()) {
                declaration
                        .missingValue(declared, initializers)
                        .or(() -> of(struct, field)
                                .filter(earlier ->
                                        !isSource.test(declared.anchor().element())))
                        .flatMap(text -> normalize(field, text))
                        .ifPresent(value -> collected.put(key(struct, field), value));
            }
            if (declared.struct() != null) {
                collect(declared.struct(), field.struct(), initializers, isSource, collected);
            }
        }
    }

    /** Parses the text of an exported schema. A file from an earlier release has no values. */
    static MissingValues parse(String schema) {
        Map<String, String> values = new HashMap<>();
        ENTRY.matcher(MessageComments.marker(schema))
                .results()
                .forEach(entry -> values.put(entry.group(1), entry.group(2)));
        return new MissingValues(values);
    }

    /** Returns the normalized value of a field, or empty if the file does not have it. */
    Optional<String> of(StructSchema struct, FieldSchema field) {
        return Optional.ofNullable(values.get(key(struct, field))).flatMap(text -> normalize(field, text));
    }

    /** Returns one spelling for equal defaults; empty unless the field is a number or a boolean that can have the value. */
    static Optional<String> normalize(FieldSchema field, String text) {
        if (!(field.type() instanceof StructSchema box
                && LogicalType.is(field, Kind.OPTIONAL)
                && box.fields().get(0).type() instanceof ScalarType type)) {
            return Optional.empty();
        }
        try {
            return switch (type) {
                case STRING, BYTES, RECORDS, UUID -> Optional.empty();
                default ->
                    Optional.of(
                            text.equals("null")
                                    ? text
                                    : DefaultValues.parse(type, text).toString());
            };
        } catch (IllegalArgumentException e) {
            // An initializer has the Java type, which an adapter may store as another type.
            return Optional.empty();
        }
    }

    private static String key(StructSchema struct, FieldSchema field) {
        return struct.name() + "." + field.name();
    }
}

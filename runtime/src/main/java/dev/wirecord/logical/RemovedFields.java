package dev.wirecord.logical;

import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldSchemaBuilder;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Stores the fields that were removed from an event by name in {@linkplain MessageAbout#attributes attributes} of the
 * message, where they never become components or columns. Each field, at every depth, has one attribute with its path,
 * type, versions, tag and {@link Marker}, as in {@code removed=Lines.Status;string;1+;609775;enum;names=NEW,PAID}.
 */
public final class RemovedFields {

    // Exported schemas and compiled codecs contain these, so they must not change.
    static final String ATTRIBUTE = "removed=";
    static final String RENEWALS = "renewals=";
    private static final String ARRAY = "array-of-";
    private static final String STRUCT = "struct";
    private static final String NULLABLE = "nullable";

    private static final int MARKER_START = 4;
    // Leaves room for documentation in a string constant.
    private static final int MAX_BYTES = 48_000;

    /** The parts of the attributes, by the path of the struct that had the field. */
    private final Map<String, List<List<String>>> byStruct = new HashMap<>();

    private RemovedFields() {}

    /**
     * Returns the attributes for removed fields and their members, as many as fit.
     *
     * @param fields the fields by the path of their struct, which is empty or ends with a dot
     */
    public static List<String> format(Map<String, List<FieldSchema>> fields) {
        List<String> attributes = new ArrayList<>();
        fields.forEach((path, removed) -> format(path, removed, attributes));
        int count = 0;
        for (int bytes = 0; count < attributes.size(); count++) {
            bytes += Marker.bytes(attributes.get(count)) + 1;
            if (bytes > MAX_BYTES) {
                break;
            }
        }
        return attributes.subList(0, count);
    }

    private static void format(String path, List<FieldSchema> fields, List<String> attributes) {
        for (FieldSchema field : fields) {
            StructSchema struct = field.struct();
            String element = struct == null ? Layouts.valueType(field).kafkaName() : STRUCT;
            List<String> parts = new ArrayList<>(List.of(
                    path + field.name(),
                    field.type() instanceof ArrayType ? ARRAY + element : element,
                    field.versions().toString(),
                    field.hasTag() ? String.valueOf(field.tag()) : ""));
            parts.addAll(Marker.words(Marker.format(LogicalType.of(field), SourceFacts.of(field))));
            if (!field.hasTag() && !field.nullable().isNone()) {
                parts.add(NULLABLE);
            }
            attributes.add(ATTRIBUTE + String.join(";", parts));
            if (struct != null) {
                format(path + field.name() + ".", struct.fields(), attributes);
            }
        }
    }

    /** Returns the attribute for how often the fields of an event came back after their removal, or got a new name. */
    public static String formatRenewals(int count) {
        return RENEWALS + count;
    }

    /** Returns the count in the attribute from {@link #formatRenewals}, or 0 if it is missing or malformed. */
    public static int renewals(MessageSchema message) {
        for (String attribute : MessageAbout.attributes(message.about())) {
            if (attribute.matches(RENEWALS + "[0-9]{1,4}")) {
                return Integer.parseInt(attribute.substring(RENEWALS.length()));
            }
        }
        return 0;
    }

    /** Returns the body of a message with its removed fields, which are marked as retired. Ignores malformed attributes. */
    public static StructSchema restore(MessageSchema message) {
        RemovedFields removed = new RemovedFields();
        for (String attribute : MessageAbout.attributes(message.about())) {
            if (attribute.startsWith(ATTRIBUTE)) {
                List<String> parts =
                        List.of(attribute.substring(ATTRIBUTE.length()).split(";", -1));
                String path = parts.get(0);
                removed.byStruct
                        .computeIfAbsent(path.substring(0, path.lastIndexOf('.') + 1), key -> new ArrayList<>())
                        .add(parts);
            }
        }
        return removed.restore(message.body(), "");
    }

    private StructSchema restore(StructSchema struct, String path) {
        if (byStruct.isEmpty()) {
            return struct;
        }
        // Removing the entry bounds the work if a file repeats a path.
        List<List<String>> removed = byStruct.remove(path);
        List<FieldSchema> fields = new ArrayList<>();
        for (FieldSchema field : struct.fields()) {
            StructSchema nested = field.struct();
            fields.add(nested == null ? field : withStruct(field, restore(nested, path + field.name() + ".")));
        }
        for (List<String> parts : removed == null ? List.<List<String>>of() : removed) {
            try {
                if (parts.size() > MARKER_START) {
                    fields.add(parse(parts, path));
                }
            } catch (IllegalArgumentException e) {
                // As with every marker, what is malformed is documentation.
            }
        }
        return new StructSchema(struct.name(), struct.versions(), fields);
    }

    private FieldSchema parse(List<String> parts, String path) {
        String name = parts.get(0).substring(path.length());
        boolean isArray = parts.get(1).startsWith(ARRAY);
        String typeName = parts.get(1).substring(isArray ? ARRAY.length() : 0);
        FieldType element =
                typeName.equals(STRUCT) ? restore(StructSchema.of(name), parts.get(0) + ".") : scalar(typeName);
        Versions versions = Versions.parse(parts.get(2));
        List<String> marker = parts.subList(MARKER_START, parts.size());
        FieldSchemaBuilder field = FieldSchema.of(name, isArray ? new ArrayType(element) : element)
                .versions(versions)
                .about("[wirecord: " + String.join(" ", marker) + SourceFacts.OF_RETIRED.format() + "]");
        boolean hasTag = !parts.get(3).isEmpty();
        if (hasTag) {
            field.tagged(Integer.parseInt(parts.get(3)), versions);
        }
        return field.nullable(hasTag || marker.contains(NULLABLE) ? versions : Versions.NONE)
                .build();
    }

    /**
     * Returns the type with a name from a schema file.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static ScalarType scalar(String kafkaName) {
        for (ScalarType type : ScalarType.values()) {
            if (type.kafkaName().equals(kafkaName)) {
                return type;
            }
        }
        throw new IllegalArgumentException("unknown type " + kafkaName);
    }

    private static FieldSchema withStruct(FieldSchema field, StructSchema struct) {
        return new FieldSchema(
                field.name(),
                field.type() instanceof ArrayType ? new ArrayType(struct) : struct,
                field.versions(),
                field.nullable(),
                field.tagged(),
                field.tag(),
                field.flexible(),
                field.defaultText(),
                field.ignorable(),
                field.mapKey(),
                field.entityType(),
                field.zeroCopy(),
                field.about());
    }
}

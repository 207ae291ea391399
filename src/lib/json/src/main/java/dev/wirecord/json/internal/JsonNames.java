package dev.wirecord.json.internal;

import dev.wirecord.explain.FieldPaths;
import dev.wirecord.logical.SourceFacts;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The names of JSON members. */
public final class JsonNames {

    /** The member of a message for the version that it was read in. */
    public static final String VERSION = "_version";

    /** The member for unknown tagged fields: an object of base64 by tag. Kafka's classes use the same name. */
    public static final String UNKNOWN_TAGS = "_unknownTaggedFields";

    private static final String SIZE_SUFFIX = "SizeInBytes";

    private JsonNames() {}

    /** The member of a field, which is named as in the paths of errors. */
    public static String of(FieldSchema field) {
        return FieldPaths.component(field.name());
    }

    /** Returns the index of each field by the names that input may use: its member's, its Java component's and Jackson's. */
    public static Map<String, Integer> indexes(StructSchema struct) {
        Map<String, Integer> indexes = new HashMap<>();
        List<FieldSchema> fields = struct.fields();
        for (int i = 0; i < fields.size(); i++) {
            String component = SourceFacts.of(fields.get(i)).component();
            if (!component.isEmpty()) {
                indexes.putIfAbsent(component, i);
            }
            // Replaces a component of that name, so that renaming one cannot change the meaning of stored JSON.
            indexes.put(of(fields.get(i)), i);
        }
        for (int i = 0; i < fields.size(); i++) {
            for (String alias : SourceFacts.of(fields.get(i)).aliases()) {
                if (!alias.equals(VERSION) && !alias.equals(UNKNOWN_TAGS)) {
                    indexes.putIfAbsent(alias, i);
                }
            }
        }
        return indexes;
    }

    /** The member that stands for a field of record batches when only its size is written. */
    static String sizeOf(FieldSchema field) {
        return of(field) + SIZE_SUFFIX;
    }
}

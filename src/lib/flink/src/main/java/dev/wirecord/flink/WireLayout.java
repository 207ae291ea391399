package dev.wirecord.flink;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.logical.Layouts;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.Placeholders;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Describes the bytes of a message's versions, to tell whether another generation can read them. Paths have positions and
 * tags instead of names, because fields can be renamed. The entries are stored in snapshots, so their text must not change.
 */
final class WireLayout {

    private static final String TYPE = " type";
    private static final String CODE = " code ";
    private static final String UNKNOWN = CODE + "(unknown)";
    private static final String PLACEHOLDER = " fallback constant";

    private final MessageSchema schema;
    private final SortedMap<String, String> entries = new TreeMap<>();

    // The paths of the enums and sealed interfaces that cannot write back an unknown code.
    private final Set<String> closed = new HashSet<>();

    // The enums and sealed interfaces by path.
    private final Map<String, FieldSchema> coded = new HashMap<>();

    WireLayout(MessageSchema schema, Versions versions) {
        this.schema = schema;
        for (int version = versions.lowest(); version <= versions.highest(); version++) {
            addStruct("version " + version, schema.body(), version);
        }
    }

    SortedMap<String, String> entries() {
        return entries;
    }

    /** Returns why this layout cannot read data that has the stored one. A tag that only one side has is no conflict. */
    Optional<String> conflictWith(SortedMap<String, String> stored) {
        for (Map.Entry<String, String> entry : stored.entrySet()) {
            String path = entry.getKey();
            String current = entries.get(path);
            if (current != null && !current.equals(entry.getValue())) {
                return Optional.of(
                        path + " is " + entry.getValue() + " in the state, but " + current + " in the record");
            }
            if (path.endsWith(PLACEHOLDER) && hasCode(path, entry.getValue())) {
                return Optional.of(path + " is stored as code " + entry.getValue() + ", which the record now uses");
            }
            int code = path.indexOf(CODE);
            if (current == null && code >= 0 && closed.contains(path.substring(0, code))) {
                return Optional.of("the state may have " + path + ", which the record lacks");
            }
        }
        return Optional.empty();
    }

    /** Returns the paths of the tagged fields that only the stored layout has, without those inside them. */
    List<String> tagsRemovedSince(SortedMap<String, String> stored) {
        return stored.keySet().stream()
                .filter(key -> key.endsWith(TYPE) && !entries.containsKey(key) && !key.contains(CODE))
                .map(key -> key.substring(0, key.length() - TYPE.length()))
                .filter(path -> entries.containsKey(path.substring(0, path.lastIndexOf(" tag "))))
                .toList();
    }

    /** Returns the codes of each field that this layout has, and that data of the stored one may have as unknown values. */
    IdentityHashMap<FieldSchema, Set<Integer>> learnedSince(SortedMap<String, String> stored) {
        IdentityHashMap<FieldSchema, Set<Integer>> learned = new IdentityHashMap<>();
        coded.forEach((path, field) -> {
            for (int code : LogicalType.of(field).codes().keySet()) {
                if (stored.containsKey(path + UNKNOWN) && !stored.containsKey(path + CODE + code)) {
                    learned.computeIfAbsent(field, unused -> new HashSet<>()).add(code);
                }
            }
        });
        return learned;
    }

    /** Returns whether a value has a tagged field that the stored layout lacks. */
    static boolean hasNewTag(MessageSchema schema, int version, FieldValues value, SortedMap<String, String> stored) {
        return hasNewTag("version " + version, schema.body(), version, value, stored);
    }

    private static boolean hasNewTag(
            String path,
            StructSchema struct,
            int messageVersion,
            @Nullable Object value,
            SortedMap<String, String> stored) {
        if (value instanceof List<?> elements) {
            return elements.stream().anyMatch(element -> hasNewTag(path, struct, messageVersion, element, stored));
        }
        if (!(value instanceof FieldValues fields)) {
            return false;
        }
        int version = Math.min(messageVersion, struct.versions().highest());
        int position = 0;
        for (FieldSchema field : struct.fields()) {
            String fieldPath =
                    field.isPositional(version) ? path + " field " + position++ : path + " tag " + field.tag();
            Object member = fields.has(field.name()) ? fields.get(field.name()) : null;
            StructSchema nested = field.struct();
            if ((member != null && field.isTagged(version) && !stored.containsKey(fieldPath + TYPE))
                    || (nested != null && hasNewTag(fieldPath, nested, version, member, stored))) {
                return true;
            }
        }
        return false;
    }

    private boolean hasCode(String placeholderPath, String code) {
        return entries.containsKey(placeholderPath.replace(PLACEHOLDER, CODE) + code);
    }

    private void addStruct(String path, StructSchema struct, int messageVersion) {
        // A common struct keeps the layout of its last version.
        int version = Math.min(messageVersion, struct.versions().highest());
        StringJoiner positional = new StringJoiner(", ", schema.isFlexible(version) ? "flexible {" : "{", "}");
        int position = 0;
        for (FieldSchema field : struct.fields()) {
            if (field.isTagged(version)) {
                String tagPath = path + " tag " + field.tag();
                entries.put(tagPath + TYPE, typeOf(field, version));
                addContent(tagPath, field, version);
            } else if (field.isPositional(version)) {
                positional.add(typeOf(field, version));
                addContent(path + " field " + position++, field, version);
            }
        }
        entries.put(path, positional.toString());
    }

    private void addContent(String path, FieldSchema field, int version) {
        LogicalType type = LogicalType.of(field);
        if (type.kind() == LogicalType.Kind.ENUM || type.kind() == LogicalType.Kind.UNION) {
            coded.put(path, field);
            type.codes().keySet().forEach(code -> entries.put(path + CODE + code, ""));
            type.names().forEach(name -> entries.put(path + CODE + name, ""));
            if (type.unknown() == LogicalType.Unknown.PRESERVED) {
                entries.put(path + UNKNOWN, "");
            } else {
                closed.add(path);
            }
            if (type.unknown() == LogicalType.Unknown.REPLACED && !type.codes().isEmpty()) {
                int bits = ((ScalarType) Layouts.valueType(field)).size() * Byte.SIZE;
                entries.put(
                        path + PLACEHOLDER,
                        Integer.toString(Placeholders.code(type.codes().keySet(), bits)));
            }
        }
        StructSchema struct = field.struct();
        if (struct != null) {
            addStruct(path, struct, version);
        }
    }

    private static String typeOf(FieldSchema field, int version) {
        String type = field.struct() == null
                ? field.type().kafkaName()
                : field.type() instanceof ArrayType ? "[]struct" : "struct";
        return field.isNullable(version) ? "nullable " + type : type;
    }
}

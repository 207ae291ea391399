package dev.wirecord.json.internal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.SourceFacts;
import dev.wirecord.logical.ValidValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The fields of a struct in all versions, with the facts from their markers. Immutable and thread-safe. */
public final class StructOutline {

    /**
     * A field.
     *
     * @param name its member in JSON
     * @param struct the outline of its type or element type, if that is a struct
     */
    public record Field(
            FieldSchema schema,
            int index,
            String name,
            LogicalType type,
            SourceFacts facts,
            @Nullable StructOutline struct) {

        /** Returns the kind of the field's type. */
        public Kind kind() {
            return type.kind();
        }
    }

    private final StructSchema schema;
    private final List<Field> fields = new ArrayList<>();
    private final Map<String, Field> byName = new HashMap<>();

    /** The fields that some versions cannot write if the JSON omits them. */
    final List<Field> notOmittable = new ArrayList<>();

    final Versions flexible;

    /** Whether the struct, at every depth, has the same fields and layout in all versions, and so never limits them. */
    final boolean isUniform;

    static StructOutline of(MessageSchema message) {
        return new StructOutline(message, message.body(), new IdentityHashMap<>());
    }

    private StructOutline(
            MessageSchema message, StructSchema schema, IdentityHashMap<StructSchema, StructOutline> known) {
        this.schema = schema;
        this.flexible = schema.flexible(message.flexible());
        for (FieldSchema field : schema.fields()) {
            StructSchema struct = field.struct();
            if (struct != null && !known.containsKey(struct)) {
                known.put(struct, new StructOutline(message, struct, known));
            }
            Field outline = new Field(
                    field,
                    fields.size(),
                    JsonNames.of(field),
                    LogicalType.of(field),
                    SourceFacts.of(field),
                    known.get(struct));
            fields.add(outline);
            if (!outline.facts().isRetired() && limitsVersionIfOmitted(field, message.versions())) {
                notOmittable.add(outline);
            }
        }
        JsonNames.indexes(schema).forEach((name, index) -> byName.put(name, fields.get(index)));
        Versions all = message.versions();
        this.isUniform = flexible.contains(all) && fields.stream().allMatch(field -> isUniform(field, all));
    }

    private static boolean isUniform(Field field, Versions all) {
        FieldSchema schema = field.schema();
        return schema.versions().contains(all)
                && (schema.nullable().isNone() || schema.nullable().contains(all))
                && !schema.hasTag()
                && (field.struct() == null || field.struct().isUniform);
    }

    private static boolean limitsVersionIfOmitted(FieldSchema field, Versions all) {
        Versions present = field.versions().intersect(all);
        if (field.isNullByDefault() && !field.nullable().isNone()) {
            return !field.nullable().contains(present);
        }
        return !field.hasTag() && !present.contains(all) && ValidValues.isRequired(field, present.highest());
    }

    /** Returns the struct. */
    public StructSchema schema() {
        return schema;
    }

    /** Returns the field at an index. */
    public Field field(int index) {
        return fields.get(index);
    }

    /** Returns the field with this member name or component name, or null. */
    public @Nullable Field field(String name) {
        return byName.get(name);
    }

    /** Returns the member with the class's own type id in Jackson's JSON, or null. A wrapper object's member is the id. */
    public @Nullable String typeIdMember(JsonNode json) {
        for (Field field : fields) {
            String property = field.facts().typeProperty();
            for (String id : field.facts().typeIds()) {
                if (property.isEmpty()
                        ? json.size() == 1 && json.path(id).isObject() && field(id) == null
                        : id.equals(json.path(property).textValue())) {
                    return property.isEmpty() ? id : property;
                }
            }
        }
        return null;
    }

    /** Returns whether {@link #typeIdMember} returns this name for some JSON. */
    public boolean mayBeTypeId(String member) {
        for (Field field : fields) {
            SourceFacts facts = field.facts();
            if (facts.typeProperty().isEmpty()
                    ? facts.typeIds().contains(member)
                    : facts.typeProperty().equals(member)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the fields in the order of the schema. */
    public List<Field> fields() {
        return fields;
    }
}

package dev.wirecord.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.json.internal.JsonNames;
import dev.wirecord.json.internal.MessageForms;
import dev.wirecord.json.internal.StructOutline;
import dev.wirecord.json.internal.StructOutline.Field;
import dev.wirecord.logical.LogicalType.Kind;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Converts a source's Connect data to the JSON tree that the encoder reads. The encoder reports what does not fit. */
final class SourceValues {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final String messageName;
    private final StructOutline body;
    private final SourceScalars scalars;
    private final @Nullable String discriminator;

    SourceValues(MessageForms forms, ConverterConfig config) {
        this.messageName = forms.schema().name();
        this.body = forms.outline();
        this.scalars = new SourceScalars(config);
        this.discriminator = config.discriminator();
    }

    JsonNode toJson(@Nullable Schema schema, Object value) {
        try {
            if (!(value instanceof Struct) && !(value instanceof Map)) {
                throw SourceScalars.mismatch("a Struct or a Map", value);
            }
            return object(body, Kind.PLAIN, schema, value);
        } catch (RuntimeException e) {
            throw FieldException.in(messageName, e);
        }
    }

    private JsonNode value(Field field, @Nullable Schema schema, @Nullable Object value) {
        if (value instanceof Collection<?> elements) {
            return array(field, valueSchema(schema), elements);
        }
        StructOutline entry = field.struct();
        return value instanceof Map<?, ?> entries && field.kind() == Kind.MAP && entry != null
                ? map(entry.field(0), entry.field(1), schema, entries)
                : single(field, schema, value);
    }

    private JsonNode single(Field field, @Nullable Schema schema, @Nullable Object given) {
        if (given == null) {
            return NODES.nullNode();
        }
        Object value = DebeziumTypes.toDecimal(given);
        StructOutline struct = field.struct();
        if (struct != null && (value instanceof Struct || value instanceof Map)) {
            return object(struct, field.kind(), schema, value);
        }
        return scalars.toJson(struct != null && field.kind() == Kind.OPTIONAL ? struct.field(0) : field, schema, value);
    }

    private JsonNode array(Field field, @Nullable Schema elementSchema, Collection<?> elements) {
        ArrayNode array = NODES.arrayNode(elements.size());
        try {
            elements.forEach(element -> array.add(single(field, elementSchema, element)));
        } catch (RuntimeException e) {
            throw FieldException.in("[" + array.size() + "]", e);
        }
        return array;
    }

    private JsonNode map(Field key, Field value, @Nullable Schema schema, Map<?, ?> entries) {
        Schema keySchema = schema != null && schema.type() == Schema.Type.MAP ? schema.keySchema() : null;
        ObjectNode object = NODES.objectNode();
        try {
            for (Map.Entry<?, ?> entry : entries.entrySet()) {
                if (entry.getKey() == null) {
                    throw new IllegalArgumentException("a map key must not be null");
                }
                String name = scalars.toJson(key, keySchema, entry.getKey()).asText();
                if (object.has(name)) {
                    throw new IllegalArgumentException("duplicate map key");
                }
                object.set(name, value(value, valueSchema(schema), entry.getValue()));
            }
        } catch (RuntimeException e) {
            throw FieldException.in("[" + object.size() + "]", e);
        }
        return object;
    }

    private JsonNode object(StructOutline struct, Kind kind, @Nullable Schema schema, Object value) {
        ObjectNode object = NODES.objectNode();
        if (value instanceof Struct source) {
            source.schema()
                    .fields()
                    .forEach(field ->
                            put(object, struct, field.name(), field.schema(), source.getWithoutDefault(field.name())));
        } else {
            ((Map<?, ?>) value)
                    .forEach((key, member) -> put(object, struct, String.valueOf(key), valueSchema(schema), member));
        }
        if (discriminator != null && struct.field(discriminator) == null) {
            removeDiscriminator(object, struct, kind, discriminator);
        }
        return object;
    }

    private static void removeDiscriminator(ObjectNode object, StructOutline struct, Kind kind, String name) {
        JsonNode value = kind == Kind.UNION || struct.schema().fields().isEmpty() ? object.remove(name) : null;
        if (kind != Kind.UNION || value == null || value.isNull()) {
            return;
        }
        // A case without components has no field. An unknown case is in the unknown tags, and named by its code.
        Field named = struct.field(value.asText());
        if (named != null && !object.hasNonNull(named.name())) {
            object.putObject(named.name());
        } else if (named == null && !object.path(JsonNames.UNKNOWN_TAGS).has(value.asText())) {
            throw FieldException.in(
                    name, new IllegalArgumentException(struct.schema().name() + " has no case " + value));
        }
    }

    private void put(
            ObjectNode object, StructOutline struct, String name, @Nullable Schema schema, @Nullable Object value) {
        try {
            Field target = struct.field(name);
            if (target != null) {
                putField(object, name, target, schema, value);
            } else {
                putOther(object, name, value);
            }
        } catch (RuntimeException e) {
            throw FieldException.in(name, e);
        }
    }

    private void putOther(ObjectNode object, String name, @Nullable Object value) {
        if (value == null) {
            if (!name.equals(JsonNames.UNKNOWN_TAGS) && !name.equals(JsonNames.VERSION)) {
                object.putNull(name);
            }
        } else if (name.equals(JsonNames.UNKNOWN_TAGS)) {
            object.set(name, UnknownTags.toJson(value));
        } else if (name.equals(JsonNames.VERSION) && value instanceof Number version) {
            object.put(name, version.longValue());
        } else {
            // The encoder rejects an unknown name, and suggests a similar one.
            object.put(
                    name,
                    name.equals(discriminator)
                            ? value.toString()
                            : value.getClass().getSimpleName());
        }
    }

    private void putField(
            ObjectNode object, String name, Field target, @Nullable Schema schema, @Nullable Object value) {
        if (target.facts().isRetired()) {
            return;
        }
        if (value != null) {
            object.set(name, value(target, schema, value));
            return;
        }
        boolean isNullable =
                !target.schema().nullable().isNone() || !target.type().absent().isEmpty();
        // Struct.get would also replace a null that both sides can hold.
        if (schema != null && schema.defaultValue() != null && !(isNullable && schema.isOptional())) {
            object.set(name, value(target, schema, schema.defaultValue()));
        } else if (isNullable) {
            object.putNull(name);
        }
        // Otherwise the field is omitted, which the encoder accepts for tagged and versioned fields.
    }

    private static @Nullable Schema valueSchema(@Nullable Schema container) {
        return container != null && (container.type() == Schema.Type.ARRAY || container.type() == Schema.Type.MAP)
                ? container.valueSchema()
                : null;
    }
}

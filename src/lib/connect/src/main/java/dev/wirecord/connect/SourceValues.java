package dev.wirecord.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.json.internal.JsonNames;
import dev.wirecord.logical.Layouts;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Converts a source's Connect data to the JSON tree that the encoder reads. The encoder reports what does not fit. */
final class SourceValues {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final FieldSchema TAG =
            FieldSchema.of("Key", ScalarType.INT32).build();
    private static final FieldSchema TAG_DATA =
            FieldSchema.of("Value", ScalarType.BYTES).build();

    private SourceValues() {}

    static JsonNode toJson(MessageSchema message, @Nullable Schema schema, Object value) {
        try {
            if (!(value instanceof Struct) && !(value instanceof Map)) {
                throw SourceScalars.mismatch("a Struct or a Map", value);
            }
            return object(message.body(), schema, value);
        } catch (RuntimeException e) {
            throw FieldException.in(message.name(), e);
        }
    }

    private static JsonNode value(FieldSchema field, @Nullable Schema schema, @Nullable Object value) {
        if (value instanceof Collection<?> elements) {
            return array(field, valueSchema(schema), elements);
        }
        return value instanceof Map<?, ?> entries && LogicalType.is(field, Kind.MAP)
                ? map(field.struct().fields().get(0), field.struct().fields().get(1), schema, entries)
                : single(field, schema, value);
    }

    private static JsonNode single(FieldSchema field, @Nullable Schema schema, @Nullable Object value) {
        if (value == null) {
            return NODES.nullNode();
        }
        if (Layouts.valueType(field) instanceof StructSchema struct) {
            if (value instanceof Struct || value instanceof Map) {
                return object(struct, schema, value);
            }
            if (LogicalType.is(field, Kind.OPTIONAL)) {
                return SourceScalars.toJson(struct.fields().get(0), schema, value);
            }
        }
        return SourceScalars.toJson(field, schema, value);
    }

    private static JsonNode array(FieldSchema field, @Nullable Schema elementSchema, Collection<?> elements) {
        ArrayNode array = NODES.arrayNode(elements.size());
        try {
            elements.forEach(element -> array.add(single(field, elementSchema, element)));
        } catch (RuntimeException e) {
            throw FieldException.in("[" + array.size() + "]", e);
        }
        return array;
    }

    private static JsonNode map(FieldSchema key, FieldSchema value, @Nullable Schema schema, Map<?, ?> entries) {
        Schema keySchema = schema != null && schema.type() == Schema.Type.MAP ? schema.keySchema() : null;
        ObjectNode object = NODES.objectNode();
        try {
            for (Map.Entry<?, ?> entry : entries.entrySet()) {
                if (entry.getKey() == null) {
                    throw new IllegalArgumentException("a map key must not be null");
                }
                String name =
                        SourceScalars.toJson(key, keySchema, entry.getKey()).asText();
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

    private static JsonNode object(StructSchema struct, @Nullable Schema schema, Object value) {
        Map<String, FieldSchema> targets = new HashMap<>();
        struct.fields().forEach(field -> targets.put(JsonNames.of(field), field));
        ObjectNode object = NODES.objectNode();
        if (value instanceof Struct source) {
            for (Field field : source.schema().fields()) {
                put(
                        object,
                        field.name(),
                        targets.get(field.name()),
                        field.schema(),
                        source.getWithoutDefault(field.name()));
            }
        } else {
            ((Map<?, ?>) value).forEach((key, member) -> {
                String name = String.valueOf(key);
                put(object, name, targets.get(name), valueSchema(schema), member);
            });
        }
        return object;
    }

    private static void put(
            ObjectNode object,
            String name,
            @Nullable FieldSchema target,
            @Nullable Schema schema,
            @Nullable Object value) {
        try {
            if (target != null) {
                putField(object, name, target, schema, value);
            } else if (!name.equals(StructConversion.UNKNOWN_TAGS)) {
                // The encoder rejects the name, and suggests a similar one.
                object.put(name, value == null ? null : value.getClass().getSimpleName());
            } else if (value instanceof Map<?, ?> tags) {
                object.set(name, map(TAG, TAG_DATA, schema, tags));
            } else if (value != null) {
                throw SourceScalars.mismatch("a Map", value);
            }
        } catch (RuntimeException e) {
            throw FieldException.in(name, e);
        }
    }

    private static void putField(
            ObjectNode object, String name, FieldSchema target, @Nullable Schema schema, @Nullable Object value) {
        if (value != null) {
            object.set(name, value(target, schema, value));
            return;
        }
        boolean isNullable =
                !target.nullable().isNone() || !LogicalType.of(target).absent().isEmpty();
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

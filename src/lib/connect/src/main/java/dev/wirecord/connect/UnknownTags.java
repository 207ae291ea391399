package dev.wirecord.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.json.internal.StructValues;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Converts the tagged fields that the schema lacks: a map of bytes by tag, or its entries. */
final class UnknownTags {

    private static final Schema MAP = SchemaBuilder.map(Schema.INT32_SCHEMA, Schema.BYTES_SCHEMA)
            .optional()
            .build();

    // No struct of a message has a name that starts with an underscore.
    private static final Schema ENTRY = SchemaBuilder.struct()
            .name("_UnknownTaggedField")
            .field("key", Schema.INT32_SCHEMA)
            .field("value", Schema.BYTES_SCHEMA)
            .build();

    private static final FieldSchema TAG =
            FieldSchema.of("Key", ScalarType.INT32).build();
    private static final FieldSchema DATA =
            FieldSchema.of("Value", ScalarType.BYTES).build();

    private UnknownTags() {}

    /** Returns the mapping for sinks. It takes the struct that has the tags, and returns null if there are none. */
    static Mapping mapping(boolean hasEntries) {
        Schema schema = hasEntries ? SchemaBuilder.array(ENTRY).optional().build() : MAP;
        return new Mapping(schema, struct -> {
            Map<Integer, byte[]> tags = new TreeMap<>();
            ((StructValues) struct).unknownTags().forEach((tag, data) -> tags.put(tag, ScalarMappings.bytes(data)));
            return tags.isEmpty() ? null : hasEntries ? entries(tags) : tags;
        });
    }

    private static List<Struct> entries(Map<Integer, byte[]> tags) {
        return tags.entrySet().stream()
                .map(tag -> new Struct(ENTRY).put("key", tag.getKey()).put("value", tag.getValue()))
                .toList();
    }

    /** Converts a source's tags in either form. */
    static JsonNode toJson(Object value) {
        ObjectNode tags = JsonNodeFactory.instance.objectNode();
        if (value instanceof Map<?, ?> map) {
            map.forEach((tag, data) -> put(tags, tag, data));
        } else if (value instanceof List<?> entries) {
            entries.forEach(entry -> put(tags, part(entry, "key"), part(entry, "value")));
        } else {
            throw SourceScalars.mismatch("a Map", value);
        }
        return tags;
    }

    private static @Nullable Object part(@Nullable Object entry, String name) {
        return entry instanceof Struct struct
                ? struct.get(name)
                : entry instanceof Map<?, ?> map ? map.get(name) : null;
    }

    private static void put(ObjectNode tags, @Nullable Object tag, @Nullable Object data) {
        if (tag == null || data == null) {
            throw new IllegalArgumentException("a tag and its bytes must not be null");
        }
        String name = SourceScalars.toJson(TAG, LogicalType.PLAIN, null, tag).asText();
        if (tags.replace(name, SourceScalars.toJson(DATA, LogicalType.PLAIN, null, data)) != null) {
            throw new IllegalArgumentException("duplicate tag " + name);
        }
    }
}

package dev.wirecord.explorer.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.json.internal.JsonNames;
import dev.wirecord.json.internal.JsonWriter;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.DefaultValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;

/**
 * Generates a JSON template for a message, with every field of the version at its default. Nested structures are
 * present even if their default is null, and every array has one element, so that users see what they can set. {@link
 * JsonEncoder} accepts it unchanged.
 */
public final class JsonTemplate {

    private final int version;

    private JsonTemplate(int version) {
        this.version = version;
    }

    /**
     * The template of a message.
     *
     * @throws UnsupportedVersionException when the message does not have that version
     */
    public static ObjectNode of(MessageSchema message, int version) {
        message.requireVersion(version);
        return new JsonTemplate(version).struct(message.body());
    }

    private ObjectNode struct(StructSchema struct) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        for (FieldSchema field : struct.fields()) {
            if (field.isPresent(version)) {
                json.set(JsonNames.of(field), field(field));
            }
        }
        return json;
    }

    private JsonNode field(FieldSchema field) {
        if (!(field.type() instanceof ScalarType type)) {
            return value(field.type());
        }
        if (field.isNullByDefault() && field.isNullable(version)) {
            return NullNode.instance;
        }
        return hasBytes(type) || field.isNullByDefault()
                ? TextNode.valueOf("")
                : JsonWriter.scalar(type, field.scalarDefault());
    }

    private JsonNode value(FieldType type) {
        if (type instanceof StructSchema struct) {
            return struct(struct);
        }
        if (type instanceof ArrayType array) {
            return JsonNodeFactory.instance.arrayNode().add(value(array.element()));
        }
        ScalarType scalar = (ScalarType) type;
        return hasBytes(scalar) ? TextNode.valueOf("") : JsonWriter.scalar(scalar, DefaultValues.parse(scalar, null));
    }

    private static boolean hasBytes(ScalarType type) {
        return type == ScalarType.BYTES || type == ScalarType.RECORDS;
    }
}

package dev.wirecord.json.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.ShortNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.wirecord.explain.FieldDefaults;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.type.LongText;
import dev.wirecord.type.Uuids;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Converts the field values of one message version to JSON. Immutable. */
public final class JsonWriter {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final MessageSchema message;
    private final int version;
    private final boolean recordsAsSize;
    private final boolean enumNames;

    /**
     * Creates a writer.
     *
     * @param recordsAsSize whether to write the size of record batches instead of their bytes
     * @param enumNames whether to write enum constants and error codes by name
     */
    public JsonWriter(MessageSchema message, int version, boolean recordsAsSize, boolean enumNames) {
        this.message = message;
        this.version = version;
        this.recordsAsSize = recordsAsSize;
        this.enumNames = enumNames;
    }

    /** Converts a message body, omitting missing fields, tagged fields at their default, and unknown tagged fields. */
    public ObjectNode write(FieldValues values) {
        return struct(message.body(), values);
    }

    private ObjectNode struct(StructSchema struct, FieldValues values) {
        ObjectNode node = NODES.objectNode();
        for (FieldSchema field : struct.fields()) {
            if (isShown(field, values)) {
                add(node, field, values.get(field.name()));
            }
        }
        return node;
    }

    private boolean isShown(FieldSchema field, FieldValues values) {
        if (!values.has(field.name())) {
            return false;
        }
        return field.isPositional(version) || !FieldDefaults.isDefault(field, values.get(field.name()));
    }

    private void add(ObjectNode node, FieldSchema field, @Nullable Object value) {
        if (field.type() == ScalarType.RECORDS && recordsAsSize && value instanceof ByteBuffer bytes) {
            node.set(JsonNames.sizeOf(field), IntNode.valueOf(bytes.remaining()));
        } else {
            JsonNode json = value == null ? NullNode.instance : value(field, field.type(), value);
            node.set(JsonNames.of(field), enumNames ? NumberNames.toNames(message.name(), field, json) : json);
        }
    }

    private JsonNode value(FieldSchema field, FieldType type, Object value) {
        if (type instanceof StructSchema struct) {
            return struct(struct, (FieldValues) value);
        }
        if (type instanceof ArrayType array) {
            ArrayNode node = NODES.arrayNode();
            ((List<?>) value).forEach(element -> node.add(value(field, array.element(), element)));
            return node;
        }
        return type == ScalarType.BYTES && LogicalType.of(field).kind().isText()
                ? TextNode.valueOf(LongText.fromWire((ByteBuffer) value))
                : scalar((ScalarType) type, value);
    }

    /** Converts a scalar that has the Java type documented in {@link FieldValues}. */
    public static JsonNode scalar(ScalarType type, Object value) {
        return switch (type) {
            case BOOL -> BooleanNode.valueOf((Boolean) value);
            case INT8 -> ShortNode.valueOf((Byte) value);
            case INT16 -> ShortNode.valueOf((Short) value);
            case UINT16, INT32 -> IntNode.valueOf((Integer) value);
            case UINT32, INT64 -> LongNode.valueOf((Long) value);
            case FLOAT64 -> DoubleNode.valueOf((Double) value);
            case UUID -> TextNode.valueOf(Uuids.toBase64((UUID) value));
            case STRING -> TextNode.valueOf((String) value);
            case BYTES, RECORDS -> BinaryNode.valueOf(bytes((ByteBuffer) value));
        };
    }

    private static byte[] bytes(ByteBuffer value) {
        byte[] bytes = new byte[value.remaining()];
        value.get(value.position(), bytes);
        return bytes;
    }
}

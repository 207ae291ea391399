package dev.wirecord.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** A field of a source's {@code Struct}, or an entry of a {@code Map} that stands for one. */
record SourceMember(
        String name, @Nullable Schema schema, @Nullable Object value) {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    static boolean isObject(@Nullable Object value) {
        return value instanceof Struct || value instanceof Map;
    }

    /** Returns the members of a {@code Struct} or a {@code Map}. */
    static List<SourceMember> allOf(@Nullable Schema schema, Object object) {
        if (object instanceof Struct struct) {
            return allOf(struct);
        }
        List<SourceMember> members = new ArrayList<>();
        ((Map<?, ?>) object)
                .forEach(
                        (key, value) -> members.add(new SourceMember(String.valueOf(key), valueSchema(schema), value)));
        return members;
    }

    private static List<SourceMember> allOf(Struct struct) {
        List<Field> fields = struct.schema().fields();
        List<SourceMember> members = new ArrayList<>(fields.size());
        for (Field field : fields) {
            // Only a field with a default needs the slower lookup by name.
            Object value =
                    field.schema().defaultValue() == null ? struct.get(field) : struct.getWithoutDefault(field.name());
            members.add(new SourceMember(field.name(), field.schema(), value));
        }
        return members;
    }

    static @Nullable Schema valueSchema(@Nullable Schema container) {
        return container != null && (container.type() == Schema.Type.ARRAY || container.type() == Schema.Type.MAP)
                ? container.valueSchema()
                : null;
    }

    /**
     * Returns the JSON that a value stands for, whichever field it is written to. Returns null if that depends on the field,
     * as for bytes, dates, floats and the numbers of a logical type.
     */
    static @Nullable JsonNode literal(@Nullable Schema schema, @Nullable Object value) {
        if (value == null) {
            return NODES.nullNode();
        }
        if (isObject(value)) {
            return literalObject(schema, value);
        }
        if (value instanceof Collection<?> elements) {
            ArrayNode array = NODES.arrayNode(elements.size());
            for (Object element : elements) {
                JsonNode json = literal(valueSchema(schema), element);
                if (json == null) {
                    return null;
                }
                array.add(json);
            }
            return array;
        }
        return literalScalar(schema, value);
    }

    private static @Nullable JsonNode literalObject(@Nullable Schema schema, Object value) {
        if (value instanceof Map<?, ?> map && !map.keySet().stream().allMatch(String.class::isInstance)) {
            return null;
        }
        ObjectNode object = NODES.objectNode();
        for (SourceMember member : allOf(schema, value)) {
            JsonNode json = literal(member.schema, member.value);
            if (json == null) {
                return null;
            }
            object.set(member.name, json);
        }
        return object;
    }

    private static @Nullable JsonNode literalScalar(@Nullable Schema schema, Object value) {
        if (value instanceof String text) {
            return NODES.textNode(text);
        }
        if (value instanceof Boolean flag) {
            return NODES.booleanNode(flag);
        }
        if (value instanceof BigDecimal decimal) {
            return DecimalNode.valueOf(decimal);
        }
        if (schema != null && schema.name() != null) {
            return null;
        }
        if (value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte) {
            return NODES.numberNode(((Number) value).longValue());
        }
        return value instanceof Double number && Double.isFinite(number) ? NODES.numberNode(number) : null;
    }
}

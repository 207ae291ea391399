package dev.wirecord.json.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts between Jackson's nodes and the JDK's types, so that {@code AsJson} has one reader and one writer. */
public final class JsonNodes {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonNodes() {}

    /** Converts a result of {@link JsonValueReader} to a tree. */
    public static JsonNode toTree(@Nullable Object value) {
        if (value == null) {
            return NODES.nullNode();
        }
        if (value instanceof Map<?, ?> map) {
            ObjectNode object = NODES.objectNode();
            map.forEach((key, member) -> object.set((String) key, toTree(member)));
            return object;
        }
        if (value instanceof List<?> list) {
            ArrayNode array = NODES.arrayNode(list.size());
            list.forEach(element -> array.add(toTree(element)));
            return array;
        }
        if (value instanceof Number number) {
            return number(number);
        }
        return value instanceof Boolean flag ? NODES.booleanNode(flag) : NODES.textNode((String) value);
    }

    private static JsonNode number(Number value) {
        if (value instanceof Integer) {
            return NODES.numberNode(value.intValue());
        }
        if (value instanceof Long) {
            return NODES.numberNode(value.longValue());
        }
        if (value instanceof BigInteger integer) {
            return NODES.numberNode(integer);
        }
        return value instanceof BigDecimal decimal
                ? DecimalNode.valueOf(decimal)
                : NODES.numberNode(value.doubleValue());
    }

    /** Converts one level of a tree, so the children remain nodes. Returns the node itself if it is not a JSON value. */
    static @Nullable Object unwrap(JsonNode node) {
        return switch (node.getNodeType()) {
            case NULL -> null;
            case BOOLEAN -> node.booleanValue();
            case NUMBER -> node.numberValue();
            case STRING -> node.textValue();
            case ARRAY -> {
                List<JsonNode> elements = new ArrayList<>(node.size());
                node.forEach(elements::add);
                yield elements;
            }
            case OBJECT -> {
                Map<String, JsonNode> members = new HashMap<>();
                node.properties().forEach(member -> members.put(member.getKey(), member.getValue()));
                yield members;
            }
            case BINARY, MISSING, POJO -> node;
        };
    }
}

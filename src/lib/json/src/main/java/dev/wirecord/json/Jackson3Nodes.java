package dev.wirecord.json;

import dev.wirecord.json.internal.JsonValueReader;
import dev.wirecord.json.internal.JsonValueWriter;
import dev.wirecord.type.LongText;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes a {@code JsonNode} of Jackson 3 as {@link AsJson} encodes one of Jackson 2. It is a separate class, so that
 * {@code AsJson} loads without Jackson 3. Generated code uses this class; programs do not need it. Thread-safe.
 */
@SuppressWarnings("exports") // Jackson 3 is optional.
public final class Jackson3Nodes {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private Jackson3Nodes() {}

    /** Encodes a tree without binary, POJO or missing nodes. A {@code NullNode} becomes JSON's {@code null}. */
    public static ByteBuffer toWire(JsonNode node) {
        Objects.requireNonNull(node, "node must not be null");
        return LongText.toWire(JsonValueWriter.writeTree(node, value -> unwrap((JsonNode) value)));
    }

    /** Decodes any JSON value as a new tree. */
    public static JsonNode fromWire(ByteBuffer bytes) {
        return toTree(JsonValueReader.read(LongText.fromWire(bytes)));
    }

    private static @Nullable Object unwrap(JsonNode node) {
        return switch (node.getNodeType()) {
            case NULL -> null;
            case BOOLEAN -> node.booleanValue();
            case NUMBER -> node.numberValue();
            case STRING -> node.stringValue();
            case ARRAY -> List.copyOf(node.values());
            case OBJECT -> {
                Map<String, JsonNode> members = new HashMap<>();
                node.forEachEntry(members::put);
                yield members;
            }
            case BINARY, MISSING, POJO -> node;
        };
    }

    private static JsonNode toTree(@Nullable Object value) {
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
        return value instanceof Boolean flag ? NODES.booleanNode(flag) : NODES.stringNode((String) value);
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
}

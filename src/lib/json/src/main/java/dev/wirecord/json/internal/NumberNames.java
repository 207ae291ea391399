package dev.wirecord.json.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import java.util.function.UnaryOperator;

/** Turns numbers in JSON into their names. */
public final class NumberNames {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private NumberNames() {}

    /** The JSON of a field with names for the numbers that have one. */
    public static JsonNode toNames(String message, FieldSchema field, JsonNode json) {
        return Enumerations.of(message, field)
                .map(numbers -> each(field, json, value -> name(numbers, value)))
                .orElse(json);
    }

    private static JsonNode name(Enumeration numbers, JsonNode value) {
        List<String> names = value.isIntegralNumber() ? numbers.namesOf(value.longValue()) : List.of();
        if (numbers.isBits() && (!names.isEmpty() || value.intValue() == 0)) {
            ArrayNode set = NODES.arrayNode();
            names.forEach(set::add);
            return set;
        }
        return names.isEmpty() ? value : TextNode.valueOf(names.get(0));
    }

    private static JsonNode each(FieldSchema field, JsonNode json, UnaryOperator<JsonNode> change) {
        if (!(field.type() instanceof ArrayType) || !json.isArray()) {
            return change.apply(json);
        }
        ArrayNode changed = NODES.arrayNode(json.size());
        json.forEach(element -> changed.add(change.apply(element)));
        return changed;
    }
}

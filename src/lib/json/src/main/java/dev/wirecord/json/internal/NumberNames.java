package dev.wirecord.json.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.StreamSupport;

/** Turns numbers in JSON into their names, and back. */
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

    /** The JSON of a field with numbers for the names that there are. */
    static JsonNode toNumbers(String message, FieldSchema field, JsonNode json) {
        if (!json.isTextual() && !json.isArray()) {
            return json;
        }
        return Enumerations.of(message, field)
                .map(numbers -> each(field, json, value -> number(numbers, value)))
                .orElse(json);
    }

    /** The names that a field takes in the place of numbers, as the end of a sentence; empty when it takes none. */
    static String instead(String message, FieldSchema field) {
        return Enumerations.of(message, field)
                .map(numbers -> numbers.fields().isEmpty()
                        ? ", or the name of an error"
                        : ", or " + String.join(", ", numbers.names().values()))
                .orElse("");
    }

    private static JsonNode number(Enumeration numbers, JsonNode value) {
        Optional<String[]> names = value.isTextual()
                ? Optional.of(new String[] {value.textValue()})
                : Optional.of(value)
                        .filter(array -> numbers.isBits() && array.isArray())
                        .map(NumberNames::texts);
        OptionalInt number = names.map(numbers::valueOf).orElse(OptionalInt.empty());
        return number.isPresent() ? IntNode.valueOf(number.getAsInt()) : value;
    }

    private static String[] texts(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false)
                .map(JsonNode::asText)
                .toArray(String[]::new);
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

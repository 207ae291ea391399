package dev.wirecord.explorer.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.explain.FieldPaths;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.NodeKind;
import dev.wirecord.explorer.json.NumbersForm;
import dev.wirecord.json.internal.NumberNames;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.type.Uuids;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;

/** Messages that records have, as JSON: name, type and version, and in {@code data} the fields as Kafka's tools write them. */
final class MessageJson {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final NumbersForm numbers;

    /** @param numbers what stands for a number that has a name */
    MessageJson(NumbersForm numbers) {
        this.numbers = numbers;
    }

    ObjectNode of(MessageNode message) {
        ObjectNode json = NODES.objectNode().put("message", message.name());
        ObjectNode data = NODES.objectNode();
        for (MessageNode child : message.children()) {
            if (child.kind() == NodeKind.PART) {
                json.set(child.name(), value(child, message.name()));
            } else {
                add(data, child, message.name());
            }
        }
        return json.set("data", data);
    }

    /** Adds a field; tagged ones are among the others. */
    private void add(ObjectNode fields, MessageNode part, String message) {
        switch (part.kind()) {
            case TAG_SECTION ->
                part.children().stream()
                        .filter(child -> child.kind() == NodeKind.TAGGED_FIELD)
                        .forEach(child -> add(fields, child, message));
            case TAGGED_FIELD -> part.children().forEach(child -> add(fields, child, message));
            case TAG, SIZE -> {}
            default -> fields.set(FieldPaths.component(part.name()), value(part, message));
        }
    }

    private JsonNode value(MessageNode part, String message) {
        Optional<MessageNode> nested = part.child(NodeKind.NESTED_MESSAGE);
        if (nested.isPresent()) {
            return of(nested.get());
        }
        Object value = part.value();
        if (value instanceof FieldValues) {
            ObjectNode fields = NODES.objectNode();
            part.children().forEach(child -> add(fields, child, message));
            return fields;
        }
        if (part.kind() == NodeKind.ARRAY && value != null) {
            ArrayNode elements = NODES.arrayNode();
            part.children().forEach(child -> elements.add(value(child, message)));
            return elements;
        }
        JsonNode json = value == null ? NODES.nullNode() : scalar(value);
        FieldSchema field = part.schema();
        return numbers == NumbersForm.NAME && field != null ? NumberNames.toNames(message, field, json) : json;
    }

    private static JsonNode scalar(Object value) {
        if (value instanceof Boolean flag) {
            return NODES.booleanNode(flag);
        }
        if (value instanceof Double number) {
            return NODES.numberNode(number);
        }
        if (value instanceof Number number) {
            return NODES.numberNode(number.longValue());
        }
        if (value instanceof ByteBuffer bytes) {
            return NODES.binaryNode(ContentText.copy(bytes));
        }
        return NODES.textNode(value instanceof UUID uuid ? Uuids.toBase64(uuid) : value.toString());
    }
}

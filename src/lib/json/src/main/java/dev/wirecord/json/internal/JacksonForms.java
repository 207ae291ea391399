package dev.wirecord.json.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.json.internal.StructOutline.Field;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.LogicalType.Unknown;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Rewrites what Jackson writes for a record into the forms that the encoder reads. It is applied only to JSON that the
 * encoder has rejected, so it cannot change the meaning of other JSON. What it does not recognize stays as it is.
 */
final class JacksonForms {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** What Jackson writes for empty {@code TaggedFields} without Wirecord's module. */
    static final JsonNode NO_TAGGED_FIELDS = NODES.objectNode().put("empty", true);

    private final MessageSchema message;

    private JacksonForms(MessageSchema message) {
        this.message = message;
    }

    /** Returns a converted copy of a document. */
    static JsonNode convert(MessageForms forms, JsonNode document) {
        StructOutline body = forms.outline();
        JacksonForms converter = new JacksonForms(forms.schema());
        Field value = JacksonCases.sealedEvent(forms);
        if (value != null) {
            boolean isWrapped =
                    document.size() == 1 && document.path(value.name()).isObject();
            JsonNode union =
                    value.struct() == null || isWrapped ? null : JacksonCases.toUnion(value.struct(), document);
            if (union != null) {
                return converter.struct(body, NODES.objectNode().set(value.name(), union));
            }
        }
        return converter.struct(body, document);
    }

    private JsonNode struct(StructOutline struct, JsonNode json) {
        if (!json.isObject()) {
            return json;
        }
        String typeId = struct.typeIdMember(json);
        if (typeId != null && json.get(typeId).isObject()) {
            return struct(struct, json.get(typeId));
        }
        ObjectNode converted = NODES.objectNode();
        Map<Integer, JsonNode> seen = new HashMap<>();
        for (Map.Entry<String, JsonNode> member : json.properties()) {
            Field field = struct.field(member.getKey());
            JsonNode value = member.getValue();
            // Jackson writes a value twice if its getter and its visible field have different names.
            boolean isRepeated = field != null
                    && !field.facts().aliases().isEmpty()
                    && value.equals(seen.putIfAbsent(field.index(), value));
            if (isRepeated || (field == null && member.getKey().equals(typeId))) {
                continue;
            }
            if (field == null
                    ? !value.equals(NO_TAGGED_FIELDS)
                    : !(value.isNull() && isNullAsDefault(field.schema()))) {
                converted.set(member.getKey(), field == null ? value : value(field, value));
            }
        }
        return converted;
    }

    // Codecs write the default for null in a field that has ended.
    private boolean isNullAsDefault(FieldSchema field) {
        return message.type() == MessageType.DATA
                && field.nullable().isNone()
                && field.versions().highest() < message.versions().highest();
    }

    private JsonNode value(Field field, JsonNode json) {
        return value(field, json, field.facts().wrappers(), field.schema().type() instanceof ArrayType);
    }

    /** Converts a field or an element. Jackson writes each of the {@code @KafkaValue} records around it as an object. */
    private JsonNode value(Field field, JsonNode json, List<String> wrappers, boolean isArray) {
        if (!wrappers.isEmpty() && json.size() == 1 && json.has(wrappers.get(0))) {
            return value(field, json.get(wrappers.get(0)), wrappers.subList(1, wrappers.size()), isArray);
        }
        if (!isArray) {
            return single(field, json);
        }
        if (json.isArray()) {
            ArrayNode elements = NODES.arrayNode(json.size());
            json.forEach(element -> elements.add(value(field, element, wrappers, /* isArray= */ false)));
            return elements;
        }
        StructOutline entry = field.struct();
        if (json.isObject() && field.kind() == Kind.MAP && entry != null) {
            ObjectNode entries = NODES.objectNode();
            json.properties().forEach(each -> entries.set(each.getKey(), value(entry.field(1), each.getValue())));
            return entries;
        }
        return json;
    }

    private JsonNode single(Field field, JsonNode json) {
        StructOutline struct = field.struct();
        if (json.isNull()) {
            return json;
        }
        if (struct == null) {
            return scalar(field, json);
        }
        if (field.kind() == Kind.OPTIONAL) {
            return scalar(struct.field(0), json);
        }
        JsonNode union = field.kind() == Kind.UNION ? JacksonCases.toUnion(struct, json) : null;
        return struct(struct, union == null ? json : union);
    }

    private static JsonNode scalar(Field field, JsonNode json) {
        if (field.kind().isJson() && !json.isTextual()) {
            return NODES.textNode(json.toString());
        }
        boolean isOpenEnum = field.kind() == Kind.ENUM && field.type().unknown() == Unknown.PRESERVED;
        if (!isOpenEnum || !json.has("constant") || !json.has("name") || !json.has("code")) {
            return json;
        }
        return json.get(json.hasNonNull("constant") ? "constant" : json.hasNonNull("name") ? "name" : "code");
    }
}

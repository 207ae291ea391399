package dev.wirecord.net.raw;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * Converts between JSON and message bodies, using the schemas of kafka-clients and the field names of Kafka's protocol guide.
 *
 * <p>One JSON request serves all versions: fields that a version lacks are dropped, omitted fields get a default, and a topic id
 * is looked up by the topic's name. Bytes are UTF-8 strings, and records are Base64.
 */
final class JsonCodec {

    static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES, JsonReadFeature.ALLOW_SINGLE_QUOTES)
            .build();

    /** The defaults other than zero, empty and null. */
    private static final JsonNode DEFAULTS = parse("""
            {timeout_ms: 30000, acks: -1, replica_id: -1, node_id: -1, max_bytes: 1000000, partition_max_bytes: 1000000,
             session_epoch: -1, current_leader_epoch: -1, last_fetched_epoch: -1, log_start_offset: -1, producer_id: -1,
             producer_epoch: -1, transaction_timeout_ms: 60000, generation_id_or_member_epoch: -1, member_epoch: -1,
             retention_time_ms: -1, committed_leader_epoch: -1, session_timeout_ms: 60000, rebalance_timeout_ms: 60000,
             duration_filter: -1, response_partition_limit: 2000, endpoint_type: 1}""");

    private JsonCodec() {}

    static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(json, e);
        }
    }

    static ByteBuffer encode(ApiKeys api, int version, JsonNode request, Function<String, Uuid> topicIds) {
        Set<String> known = new HashSet<>();
        for (int each = api.oldestVersion(); each <= api.latestVersion(); each++) {
            collectNames(api.messageType.requestSchemas()[each], known);
        }
        requireKnown(request, known);
        Struct body = struct(api.messageType.requestSchemas()[version], request, topicIds);
        ByteBuffer bytes = ByteBuffer.allocate(body.sizeOf());
        body.writeTo(bytes);
        return bytes.flip();
    }

    private static void collectNames(Type type, Set<String> names) {
        if (type.arrayElementType().orElse(type) instanceof Schema schema) {
            for (BoundField field : schema.fields()) {
                names.add(field.def.name);
                collectNames(field.def.type, names);
            }
        }
    }

    /** Rejects misspelled fields, which would otherwise be dropped in every version. */
    private static void requireKnown(JsonNode json, Set<String> known) {
        json.fieldNames().forEachRemaining(name -> {
            if (!known.contains(name)) {
                throw new IllegalArgumentException("Unknown field " + name + ", expected one of " + known);
            }
        });
        json.forEach(child -> requireKnown(child, known));
    }

    private static Struct struct(Schema schema, JsonNode json, Function<String, Uuid> topicIds) {
        Struct struct = new Struct(schema);
        for (BoundField field : schema.fields()) {
            String name = field.def.name;
            if (name.equals("topic_id") && !json.has(name) && schema.get("name") == null) {
                struct.set(
                        field,
                        topicIds.apply(
                                json.path(json.has("name") ? "name" : "topic").asText()));
            } else {
                struct.set(
                        field, value(field.def.type, json.has(name) ? json.get(name) : DEFAULTS.path(name), topicIds));
            }
        }
        return struct;
    }

    private static @Nullable Object value(Type type, JsonNode json, Function<String, Uuid> topicIds) {
        if (type instanceof TaggedFields) {
            return new TreeMap<Integer, Object>();
        }
        if (type.isNullable() && (json.isNull() || json.isMissingNode())) {
            return null;
        }
        if (type instanceof Schema schema) {
            return struct(schema, json, topicIds);
        }
        if (type.isArray()) {
            List<@Nullable Object> elements = new ArrayList<>();
            json.forEach(element -> elements.add(value(type.arrayElementType().orElseThrow(), element, topicIds)));
            return elements.toArray();
        }
        return switch (type.toString().replaceAll("COMPACT_|NULLABLE_", "")) {
            case "BOOLEAN" -> json.asBoolean();
            case "INT8" -> (byte) json.asInt();
            case "INT16" -> (short) json.asInt();
            case "INT32" -> json.asInt();
            case "INT64" -> json.asLong();
            case "FLOAT64" -> json.asDouble();
            case "STRING" -> json.asText("");
            case "UUID" -> json.isMissingNode() ? Uuid.ZERO_UUID : Uuid.fromString(json.asText());
            case "BYTES" -> ByteBuffer.wrap(json.asText().getBytes(StandardCharsets.UTF_8));
            case "RECORDS" ->
                MemoryRecords.readableRecords(
                        ByteBuffer.wrap(Base64.getDecoder().decode(json.asText())));
            default -> throw new IllegalArgumentException("Unsupported type " + type);
        };
    }

    static ObjectNode decode(ApiKeys api, int version, ByteBuffer body) {
        Schema schema = api.messageType.responseSchemas()[version];
        return (ObjectNode) json(schema, schema.read(body));
    }

    private static JsonNode json(Type type, @Nullable Object value) {
        if (value instanceof Struct struct) {
            ObjectNode object = JSON.createObjectNode();
            for (BoundField field : struct.schema().fields()) {
                if (field.def.type instanceof TaggedFields tagged) {
                    Map<?, ?> present = (Map<?, ?>) struct.get(field);
                    for (Map.Entry<Integer, Field> tag : tagged.fields().entrySet()) {
                        if (present.containsKey(tag.getKey())) {
                            object.set(tag.getValue().name, json(tag.getValue().type, present.get(tag.getKey())));
                        }
                    }
                } else {
                    object.set(field.def.name, json(field.def.type, struct.get(field)));
                }
            }
            return object;
        }
        if (value instanceof Object[] elements) {
            ArrayNode array = JSON.createArrayNode();
            for (Object element : elements) {
                array.add(json(type.arrayElementType().orElseThrow(), element));
            }
            return array;
        }
        if (value instanceof MemoryRecords records) {
            return JSON.valueToTree(Batches.describe(records));
        }
        if (value instanceof ByteBuffer bytes) {
            return JSON.valueToTree(StandardCharsets.UTF_8.decode(bytes).toString());
        }
        return value == null ? JSON.nullNode() : JSON.valueToTree(value instanceof Uuid id ? id.toString() : value);
    }
}

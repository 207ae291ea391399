package dev.wirecord.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.wirecord.json.internal.JsonValueWriter;
import java.time.Instant;
import java.time.temporal.Temporal;
import java.util.Collection;
import java.util.Date;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Time;
import org.jspecify.annotations.Nullable;

/** Converts a source's value for a field that holds free-form JSON, to the JSON that a Java producer would store. */
final class FreeFormJson {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private FreeFormJson() {}

    static JsonNode toJson(@Nullable Schema schema, @Nullable Object given) {
        if (given == null) {
            return NODES.nullNode();
        }
        Object value = DebeziumTypes.toDecimal(given);
        if (SourceMember.isObject(value)) {
            return object(schema, value);
        }
        if (value instanceof Collection<?> elements) {
            return array(SourceMember.valueSchema(schema), elements);
        }
        JsonNode literal = SourceMember.literal(schema, value);
        if (literal != null) {
            return literal;
        }
        if (!(value instanceof Number || value instanceof Date)) {
            throw SourceScalars.mismatch("a Struct, Map, List, String, Number, Boolean or Date", value);
        }
        Object scalar = value instanceof Date date ? toTime(schema, date) : value;
        // Not a text node, because the encoder would parse a field's whole text as JSON.
        return NODES.rawValueNode(new RawValue(JsonValueWriter.writeImplicit(scalar)));
    }

    private static JsonNode object(@Nullable Schema schema, Object value) {
        if (value instanceof Map<?, ?> map && !map.keySet().stream().allMatch(String.class::isInstance)) {
            throw new IllegalArgumentException("the keys of a map in free-form JSON must be strings");
        }
        ObjectNode object = NODES.objectNode();
        for (SourceMember member : SourceMember.allOf(schema, value)) {
            try {
                object.set(member.name(), toJson(member.schema(), member.value()));
            } catch (RuntimeException e) {
                throw FieldException.in(member.name(), e);
            }
        }
        return object;
    }

    private static JsonNode array(@Nullable Schema elementSchema, Collection<?> elements) {
        ArrayNode array = NODES.arrayNode(elements.size());
        try {
            elements.forEach(element -> array.add(toJson(elementSchema, element)));
        } catch (RuntimeException e) {
            throw FieldException.in("[" + array.size() + "]", e);
        }
        return array;
    }

    /** Converts Connect's Date, Time or Timestamp. They have the same class, so a value without a schema is a timestamp. */
    private static Temporal toTime(@Nullable Schema schema, Date date) {
        Instant instant = TimeMappings.toInstant(date);
        String type = schema == null ? null : schema.name();
        if (org.apache.kafka.connect.data.Date.LOGICAL_NAME.equals(type)) {
            return TimeMappings.toDate(instant);
        }
        return Time.LOGICAL_NAME.equals(type) ? TimeMappings.toTimeOfDay(instant) : instant;
    }
}

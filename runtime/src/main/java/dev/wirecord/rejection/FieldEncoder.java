package dev.wirecord.rejection;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.plan.StructPlan;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes single fields of a response, with values that are valid for their Java types. */
record FieldEncoder(MessagePlan response) {

    byte[] defaultOf(FieldPlan field) {
        return encodeField(field, Map.of());
    }

    byte[] encode(FieldPlan field, @Nullable Object value) {
        return encodeField(field, Collections.singletonMap(field.schema().name(), value));
    }

    /** Returns the tag section of a struct without tagged values; no bytes if the struct has none. */
    byte[] tagSection(StructPlan struct) {
        return struct.hasTagSection()
                ? encodeBody(
                        struct.schema().fields().stream()
                                .filter(field -> field.isTagged(response.version()))
                                .toList(),
                        Map.of())
                : new byte[0];
    }

    private byte[] encodeField(FieldPlan field, Map<String, Object> values) {
        byte[] body = encodeBody(List.of(field.schema()), values);
        // Without the empty tag section of the body.
        return response.schema().isFlexible(response.version()) ? Arrays.copyOf(body, body.length - 1) : body;
    }

    private byte[] encodeBody(List<FieldSchema> fields, Map<String, Object> values) {
        MessageSchema message = messageOf(response, fields);
        FieldValues valid = new RequiredValues(response.version())
                .complete(message.body(), new FieldValues(values, Collections.emptySortedMap()));
        return ValueWriter.write(message, response.version(), valid);
    }

    /** Returns a message like another, with other fields. */
    static MessageSchema messageOf(MessagePlan plan, List<FieldSchema> fields) {
        MessageSchema like = plan.schema();
        StructSchema body = new StructSchema(like.name(), Versions.ALL, fields);
        return new MessageSchema(
                like.name(), like.type(), like.apiKey(), like.versions(), like.flexible(), List.of(), false, body, "");
    }
}

package dev.wirecord.conversation;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Replaces the secrets in one decoded message with asterisks.
 *
 * @param apiKey the API of the message
 * @param keepsRecords whether record values and headers stay
 * @param masksErrorMessages whether error messages are masked, too
 */
record FieldMasker(int apiKey, boolean keepsRecords, boolean masksErrorMessages) {

    private static final String MASK = "***";

    FieldValues mask(FrameBody body) {
        return maskStruct(body.message().body(), body.values(), false);
    }

    private FieldValues maskStruct(StructSchema struct, FieldValues values, boolean isParentSensitive) {
        // The synonyms of a sensitive config have no flag of their own.
        boolean isSensitive = isParentSensitive || (values.get("IsSensitive") instanceof Boolean flag && flag);
        Map<String, Object> fields = new LinkedHashMap<>(values.fields());
        for (FieldSchema field : struct.fields()) {
            fields.computeIfPresent(field.name(), (name, value) -> maskField(field, value, values, isSensitive));
        }
        SortedMap<Integer, ByteBuffer> unknownTags = new TreeMap<>(values.unknownTags());
        if (Secrets.areIn(apiKey)) {
            unknownTags.replaceAll((tag, bytes) -> RecordValues.asterisks(bytes.remaining()));
        }
        return new FieldValues(fields, unknownTags);
    }

    private Object maskField(FieldSchema field, Object value, FieldValues parent, boolean isSensitive) {
        StructSchema parts = field.struct();
        if (parts != null) {
            return value instanceof List<?> elements
                    ? elements.stream()
                            .map(each -> maskStruct(parts, (FieldValues) each, isSensitive))
                            .toList()
                    : maskStruct(parts, (FieldValues) value, isSensitive);
        }
        if (field.type() == ScalarType.RECORDS) {
            return keepsRecords ? value : RecordValues.hide((ByteBuffer) value);
        }
        if (Secrets.isSecret(apiKey, field, parent, isSensitive)
                || (masksErrorMessages && field.name().equals("ErrorMessage") && !value.equals(""))) {
            return value instanceof String ? MASK : RecordValues.asterisks(MASK.length());
        }
        return value;
    }
}

package dev.wirecord.explain;

import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.logical.TypeIds;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Writes messages from their values and their schema alone, without records and generated codecs: the other direction of
 * {@link MessageTree#values}.
 */
public final class ValueWriter {

    private final MessageSchema message;
    private final int version;
    private final ByteWriter out;

    private ValueWriter(MessageSchema message, int version, ByteWriter out) {
        this.message = message;
        this.version = version;
        this.out = out;
    }

    /**
     * The bytes of a body.
     *
     * @param values values with nulls only where the version allows them. A field that they lack holds its default; values
     *     of fields that the version lacks are ignored
     * @throws UnsupportedVersionException when the message does not have that version
     */
    public static byte[] write(MessageSchema message, int version, FieldValues values) {
        message.requireVersion(version);
        ByteWriter out = new ByteWriter();
        new ValueWriter(message, version, out).struct(message.body(), withTypeId(message, values));
        return out.toByteArray();
    }

    private static FieldValues withTypeId(MessageSchema message, FieldValues values) {
        OptionalInt id = TypeIds.of(message);
        if (id.isEmpty()) {
            return values;
        }
        SortedMap<Integer, ByteBuffer> tags = new TreeMap<>(values.unknownTags());
        tags.put(TypeIds.TAG, ByteBuffer.allocate(Integer.BYTES).putInt(0, id.getAsInt()));
        return new FieldValues(values.fields(), tags);
    }

    private void struct(StructSchema struct, FieldValues values) {
        Versions flexible = struct.flexible(message.flexible());
        for (FieldSchema field : struct.fields()) {
            if (field.isPositional(version)) {
                Object value = values.has(field.name())
                        ? values.get(field.name())
                        : FieldDefaults.of(field, field.isNullable(version));
                if (field.type() instanceof StructSchema && field.isNullable(version)) {
                    out.writeStructMarker(value != null);
                }
                value(field.type(), value, field.isCompact(version, flexible));
            }
        }
        if (flexible.contains(version)) {
            tagSection(struct, values);
        }
    }

    private void tagSection(StructSchema struct, FieldValues values) {
        List<FieldSchema> written = struct.fields().stream()
                .filter(field -> field.isTagged(version) && values.has(field.name()))
                .filter(field -> !FieldDefaults.isDefault(field, values.get(field.name())))
                .sorted(Comparator.comparingInt(FieldSchema::tag))
                .toList();
        out.writeUnsignedVarint(written.size() + values.unknownTags().size());
        int nextUnknown = 0;
        for (FieldSchema field : written) {
            // The tags of a class can have gaps, which later releases may fill.
            unknownTags(values, nextUnknown, field.tag());
            nextUnknown = field.tag();
            int start = out.beginTaggedField(field.tag());
            Object value = values.get(field.name());
            if (field.type() instanceof StructSchema && field.isNullable(version)) {
                out.writeTaggedStructMarker(value != null);
            }
            value(field.type(), value, true);
            out.endTaggedField(start);
        }
        unknownTags(values, nextUnknown, Long.MAX_VALUE);
    }

    private void unknownTags(FieldValues values, long from, long to) {
        values.unknownTags().forEach((tag, data) -> {
            if (Integer.toUnsignedLong(tag) >= from && Integer.toUnsignedLong(tag) < to) {
                int start = out.beginTaggedField(tag);
                out.writeRaw(data);
                out.endTaggedField(start);
            }
        });
    }

    private void value(FieldType type, Object value, boolean compact) {
        if (type instanceof StructSchema struct) {
            if (value != null) {
                struct(struct, (FieldValues) value);
            }
        } else if (type instanceof ArrayType array) {
            array(array.element(), (List<?>) value, compact);
        } else {
            scalar((ScalarType) type, value, compact);
        }
    }

    private void array(FieldType element, List<?> values, boolean compact) {
        if (compact) {
            out.writeCompactArrayLength(values);
        } else {
            out.writeArrayLength(values);
        }
        if (values != null) {
            values.forEach(each -> value(element, each, compact));
        }
    }

    private void scalar(ScalarType type, Object value, boolean compact) {
        switch (type) {
            case BOOL -> out.writeBoolean((Boolean) value);
            case INT8 -> out.writeInt8((Byte) value);
            case INT16 -> out.writeInt16((Short) value);
            case UINT16 -> out.writeUint16((Integer) value);
            case INT32 -> out.writeInt32((Integer) value);
            case UINT32 -> out.writeUint32((Long) value);
            case INT64 -> out.writeInt64((Long) value);
            case FLOAT64 -> out.writeFloat64((Double) value);
            case UUID -> out.writeUuid((UUID) value);
            case STRING -> string((String) value, compact);
            case BYTES, RECORDS -> bytes((ByteBuffer) value, compact);
        }
    }

    private void string(String value, boolean compact) {
        if (compact) {
            out.writeCompactNullableString(value);
        } else {
            out.writeNullableString(value);
        }
    }

    private void bytes(ByteBuffer value, boolean compact) {
        if (compact) {
            out.writeCompactBytes(value);
        } else {
            out.writeBytes(value);
        }
    }
}

package dev.wirecord.jmh.message;

import dev.wirecord.io.ByteWriter;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.nio.charset.StandardCharsets;

/**
 * Writes a random body of any message from its schema. An array has 1 to 4 elements, a quarter of the nullable fields are
 * null, and no tagged field is set.
 */
public final class RandomBody {

    private static final int MAX_ELEMENTS = 4;
    private static final int BYTES_LENGTH = 32;
    private static final int RECORDS_LENGTH = 256;
    private static final int MIN_STRING_LENGTH = 3;

    /** Each entry is the limit of a fifth of the strings. */
    private static final int[] MAX_STRING_LENGTHS = {7, 32, 32, 72, 72};

    private final ByteWriter out = new ByteWriter();
    private final MessageSchema message;
    private final int version;
    private final Draw draw;

    private RandomBody(MessageSchema message, int version, Draw draw) {
        this.message = message;
        this.version = version;
        this.draw = draw;
    }

    /** Returns the bytes of a body. */
    public static byte[] of(MessageSchema message, int version, Draw draw) {
        RandomBody body = new RandomBody(message, version, draw);
        body.struct(message.body());
        return body.out.toByteArray();
    }

    private void struct(StructSchema struct) {
        Versions flexible = struct.flexible(message.flexible());
        for (FieldSchema field : struct.fields()) {
            if (field.isPositional(version)) {
                field(field, field.isCompact(version, flexible));
            }
        }
        if (flexible.contains(version)) {
            out.writeUnsignedVarint(0);
        }
    }

    private void field(FieldSchema field, boolean compact) {
        boolean nullable = field.isNullable(version);
        boolean isNull = nullable && draw.below(4) == 0;
        if (nullable && field.type() instanceof StructSchema) {
            out.writeStructMarker(!isNull);
        } else if (isNull) {
            length(-1, compact, field.type());
        }
        if (!isNull) {
            value(field.type(), compact);
        }
    }

    private void value(FieldType type, boolean compact) {
        if (type instanceof StructSchema struct) {
            struct(struct);
        } else if (type instanceof ArrayType array) {
            int count = 1 + draw.below(MAX_ELEMENTS);
            length(count, compact, type);
            for (int i = 0; i < count; i++) {
                value(array.element(), compact);
            }
        } else {
            scalar((ScalarType) type, compact);
        }
    }

    private void scalar(ScalarType type, boolean compact) {
        switch (type) {
            case BOOL, INT8 -> out.writeInt8((byte) draw.below(2));
            case INT16, UINT16 -> out.writeInt16(draw.int16(100));
            case INT32, UINT32 -> out.writeInt32(draw.below(1_000));
            case INT64 -> out.writeInt64(draw.offset());
            case FLOAT64 -> out.writeFloat64(draw.below(1_000));
            case UUID -> out.writeUuid(draw.uuid());
            case STRING -> sized(draw.string(stringLength()).getBytes(StandardCharsets.UTF_8), compact, type);
            case BYTES -> sized(draw.bytes(BYTES_LENGTH), compact, type);
            // Neither library parses the batches when it decodes a message.
            case RECORDS -> sized(draw.bytes(RECORDS_LENGTH), compact, type);
        }
    }

    /** Returns a length as in real traffic, which has words such as "range", longer names, and member ids with a UUID. */
    private int stringLength() {
        int max = MAX_STRING_LENGTHS[draw.below(MAX_STRING_LENGTHS.length)];
        return MIN_STRING_LENGTH + draw.below(max - MIN_STRING_LENGTH + 1);
    }

    private void sized(byte[] bytes, boolean compact, ScalarType type) {
        length(bytes.length, compact, type);
        out.writeRaw(bytes);
    }

    private void length(int length, boolean compact, FieldType type) {
        if (compact) {
            out.writeCompactLength(length);
        } else if (type == ScalarType.STRING) {
            out.writeInt16((short) length);
        } else {
            out.writeLength(length);
        }
    }
}

package dev.wirecord.oracle.draw;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Requests whose arrays have two elements, and whose names and numbers are all different. */
public final class TwoOfEach {

    private final int version;
    private int last;

    private TwoOfEach(int version) {
        this.version = version;
    }

    /** Returns the body of a request. */
    public static byte[] request(MessageSchema request, int version) {
        return ValueWriter.write(request, version, new TwoOfEach(version).struct(request.body()));
    }

    private FieldValues struct(StructSchema struct) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (FieldSchema field : struct.fields()) {
            if (field.isPositional(version)) {
                fields.put(field.name(), value(field.type()));
            }
        }
        return new FieldValues(fields, Collections.emptySortedMap());
    }

    private Object value(FieldType type) {
        if (type instanceof StructSchema struct) {
            return struct(struct);
        }
        if (type instanceof ArrayType array) {
            return List.of(value(array.element()), value(array.element()));
        }
        int next = ++last;
        return switch ((ScalarType) type) {
            case BOOL -> false;
            // Kafka's classes refuse most numbers for what is an enum; they all have a 2 and a 3.
            case INT8 -> (byte) (2 + next % 2);
            case INT16 -> (short) 1;
            case UINT16, INT32 -> next;
            case UINT32, INT64 -> (long) next;
            case FLOAT64 -> (double) next;
            case UUID -> new UUID(next, next);
            case STRING -> "name" + next;
            case BYTES, RECORDS -> ByteBuffer.allocate(0);
        };
    }
}

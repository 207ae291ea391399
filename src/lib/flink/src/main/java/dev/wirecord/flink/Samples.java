package dev.wirecord.flink;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.ValidValues;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.DefaultValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Creates a fixed series of stored values from a schema. Each field takes turns with its enum constants, sealed cases, null
 * and common forms of text, so that the values differ and a validating constructor accepts some of them.
 */
final class Samples {

    private static final List<String> TEXTS = List.of("Sample", "12345", "sample", "EUR", "US", "ann@example.com");

    // A prime, so that the turns of null do not always hide the same constant or case.
    private static final int NULL_PERIOD = 7;

    private final MessageSchema message;
    private final IdentityHashMap<FieldSchema, Integer> turns = new IdentityHashMap<>();
    private int sample;
    private int number;

    Samples(MessageSchema message) {
        this.message = message;
    }

    /** Returns the next value, with its version prefix. The codec may reject it. */
    byte[] next(int version) {
        sample++;
        byte[] body = ValueWriter.write(message, version, struct(message.fields(), version));
        return ByteBuffer.allocate(Short.BYTES + body.length)
                .putShort((short) version)
                .put(body)
                .array();
    }

    private FieldValues struct(List<FieldSchema> fields, int version) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        for (FieldSchema field : fields) {
            if (field.isPresent(version)) {
                boolean isNull = field.isNullable(version)
                        && !LogicalType.is(field, Kind.UNION_CASE)
                        && sample % NULL_PERIOD == 0;
                values.put(field.name(), isNull ? null : value(field, field.type(), version));
            }
        }
        return new FieldValues(values, Collections.emptySortedMap());
    }

    private Object value(FieldSchema field, FieldType type, int version) {
        if (type instanceof ArrayType array) {
            return List.of(value(field, array.element(), version));
        }
        int turn = turns.merge(field, 1, Integer::sum) - 1;
        Kind kind = LogicalType.of(field).kind();
        if (type instanceof StructSchema struct) {
            List<FieldSchema> fields = struct.fields();
            return struct(kind == Kind.UNION ? List.of(fields.get(turn % fields.size())) : fields, version);
        }
        if (kind == Kind.ENUM) {
            List<?> constants = List.copyOf(ValidValues.constants(field));
            return DefaultValues.parse(
                    (ScalarType) type, constants.get(turn % constants.size()).toString());
        }
        return kind.isStandardText() ? kind.example() : scalar(field, (ScalarType) type, kind);
    }

    private Object scalar(FieldSchema field, ScalarType type, Kind kind) {
        // Neighboring fields get different numbers, so that a hash code of swapped fields differs too.
        number = number % 9 + 1;
        String text = TEXTS.get(sample % TEXTS.size());
        return switch (type) {
            case BOOL -> (sample + number) % 3 == 0;
            case INT8, INT16, UINT16, INT32, UINT32, INT64, FLOAT64 ->
                DefaultValues.parse(type, Integer.toString(number));
            case UUID -> new UUID(sample, number);
            // The zone of a ZonedDateTime.
            case STRING -> field.name().equals("Zone") ? "UTC" : sample <= TEXTS.size() ? text : text + number;
            case BYTES ->
                kind.isJson()
                        ? ValidValues.bytes(field)
                        : ByteBuffer.wrap((text + number).getBytes(StandardCharsets.UTF_8));
            case RECORDS -> ByteBuffer.allocate(0);
        };
    }
}

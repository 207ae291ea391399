package dev.wirecord.connect;

import dev.wirecord.codec.Conversions;
import dev.wirecord.json.internal.DecimalText;
import dev.wirecord.json.internal.StructValues;
import dev.wirecord.logical.Layouts;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.ValidValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.SchemaBuilder;

/** Maps the types that are one value in Connect, including decimals and times that are structs on the wire. */
final class ScalarMappings {

    private final OptionalInt decimalScale;
    private final boolean truncatesToMillis;

    ScalarMappings(ConverterConfig config) {
        this.decimalScale = config.decimalScale();
        this.truncatesToMillis = config.truncatesToMillis();
    }

    /** Returns the mapping of a field, or of its elements. */
    Mapping of(FieldSchema field, boolean isOptional) {
        ScalarMapping scalar = scalar(field);
        return new Mapping(Mapping.build(scalar.schema(), isOptional), scalar.conversion());
    }

    private ScalarMapping scalar(FieldSchema field) {
        Kind kind = LogicalType.of(field).kind();
        return switch (kind.category()) {
            case ENUM -> enumName(field);
            case TEXT -> new ScalarMapping(SchemaBuilder.string(), wire -> wire);
            case FLOAT32 -> new ScalarMapping(SchemaBuilder.float32(), wire -> Conversions.toFloat((Double) wire));
            case DECIMAL -> decimal();
            case TIME -> TimeMappings.of(kind, truncatesToMillis);
            case PLAIN, ERROR_CODE, OPTIONAL, MAP, UNION, UNION_CASE -> plain((ScalarType) Layouts.valueType(field));
        };
    }

    private static ScalarMapping plain(ScalarType type) {
        return switch (type) {
            case BOOL -> new ScalarMapping(SchemaBuilder.bool(), wire -> wire);
            case INT8 -> new ScalarMapping(SchemaBuilder.int8(), wire -> ((Long) wire).byteValue());
            case INT16 -> new ScalarMapping(SchemaBuilder.int16(), wire -> ((Long) wire).shortValue());
            case UINT16, INT32 -> new ScalarMapping(SchemaBuilder.int32(), wire -> ((Long) wire).intValue());
            case UINT32, INT64 -> new ScalarMapping(SchemaBuilder.int64(), wire -> wire);
            case FLOAT64 -> new ScalarMapping(SchemaBuilder.float64(), wire -> wire);
            case STRING, UUID -> new ScalarMapping(SchemaBuilder.string(), Object::toString);
            // Struct.getBytes returns a buffer's whole backing array, so a slice of the record would be wrong.
            case BYTES, RECORDS -> new ScalarMapping(SchemaBuilder.bytes(), wire -> bytes((ByteBuffer) wire));
        };
    }

    private static ScalarMapping enumName(FieldSchema field) {
        LogicalType type = LogicalType.of(field);
        Set<String> names = Set.copyOf(type.names());
        boolean isClosed = ValidValues.isClosedEnum(field);
        return new ScalarMapping(SchemaBuilder.string(), wire -> {
            String name = wire instanceof Number code ? type.codes().get(code.intValue()) : (String) wire;
            if (isClosed && (wire instanceof Number ? name == null : !names.contains(name))) {
                throw new IllegalArgumentException("unknown enum value " + wire + "; the schema file may be outdated");
            }
            return name == null ? wire.toString() : name;
        });
    }

    private ScalarMapping decimal() {
        if (decimalScale.isEmpty()) {
            return new ScalarMapping(SchemaBuilder.string(), wire -> DecimalText.of(decimal(wire)));
        }
        int scale = decimalScale.getAsInt();
        return new ScalarMapping(Decimal.builder(scale), wire -> {
            BigDecimal value = decimal(wire);
            try {
                return value.setScale(scale);
            } catch (ArithmeticException e) {
                throw new IllegalArgumentException(value + " would need rounding to fit decimal.scale=" + scale, e);
            }
        });
    }

    private static BigDecimal decimal(Object wire) {
        List<Object> parts = ((StructValues) wire).parts();
        return Conversions.toDecimal(((Long) parts.get(0)).intValue(), bytes((ByteBuffer) parts.get(1)));
    }

    static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }
}

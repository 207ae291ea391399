package dev.wirecord.connect;

import dev.wirecord.codec.Conversions;
import dev.wirecord.codec.TimeConversions;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.json.internal.DecimalText;
import dev.wirecord.logical.Layouts;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.ValidValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.type.LongText;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Date;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/** Maps the types that are one value in Connect, including decimals and times that are structs on the wire. */
@SuppressWarnings("JavaUtilDate") // Connect's logical types require it
final class ScalarMappings {

    private final OptionalInt decimalScale;
    private final boolean truncatesToMillis;

    /** A mapping whose schema can still be made optional. */
    private record Scalar(SchemaBuilder schema, Function<Object, Object> conversion) {}

    ScalarMappings(ConverterConfig config) {
        this.decimalScale = config.decimalScale();
        this.truncatesToMillis = config.truncatesToMillis();
    }

    /** Returns the mapping of a field, or of its elements. */
    Mapping of(FieldSchema field, boolean isOptional) {
        Scalar scalar = scalar(field);
        return new Mapping(Mapping.build(scalar.schema(), isOptional), scalar.conversion());
    }

    private Scalar scalar(FieldSchema field) {
        return switch (LogicalType.of(field).kind()) {
            case ENUM -> enumName(field);
            case TEXT -> new Scalar(SchemaBuilder.string(), wire -> LongText.fromWire((ByteBuffer) wire));
            case FLOAT32 -> new Scalar(SchemaBuilder.float32(), wire -> Conversions.toFloat((Double) wire));
            case DECIMAL -> decimal();
            case EPOCH_MILLIS -> new Scalar(Timestamp.builder(), wire -> new Date(asLong(wire)));
            case EPOCH_DAYS ->
                new Scalar(
                        org.apache.kafka.connect.data.Date.builder(),
                        wire -> new Date(TimeUnit.DAYS.toMillis(asLong(wire))));
            case TIME_NANOS ->
                truncatesToMillis
                        ? truncated(
                                Time.builder(),
                                wire -> LocalDate.EPOCH.atTime(time(wire)).toInstant(ZoneOffset.UTC))
                        : iso(DateTimeFormatter.ISO_LOCAL_TIME, ScalarMappings::time);
            case INSTANT ->
                truncatesToMillis
                        ? truncated(Timestamp.builder(), ScalarMappings::instant)
                        : iso(DateTimeFormatter.ISO_INSTANT, ScalarMappings::instant);
            case LOCAL_DATE_TIME ->
                truncatesToMillis
                        ? truncated(Timestamp.builder(), ScalarMappings::instant)
                        : iso(
                                DateTimeFormatter.ISO_LOCAL_DATE_TIME,
                                wire -> TimeConversions.toLocalDateTime(seconds(wire), nanos(wire)));
            case OFFSET_DATE_TIME ->
                iso(
                        DateTimeFormatter.ISO_OFFSET_DATE_TIME,
                        wire -> TimeConversions.toOffsetDateTime(
                                seconds(wire), nanos(wire), (Integer) part(wire, "OffsetSeconds")));
            case ZONED_DATE_TIME ->
                iso(
                        DateTimeFormatter.ISO_ZONED_DATE_TIME,
                        wire -> TimeConversions.toZonedDateTime(
                                seconds(wire), nanos(wire), (String) part(wire, "Zone")));
            default -> plain((ScalarType) Layouts.valueType(field));
        };
    }

    private static Scalar plain(ScalarType type) {
        return switch (type) {
            case BOOL -> new Scalar(SchemaBuilder.bool(), wire -> wire);
            case INT8 -> new Scalar(SchemaBuilder.int8(), wire -> wire);
            case INT16 -> new Scalar(SchemaBuilder.int16(), wire -> wire);
            case UINT16, INT32 -> new Scalar(SchemaBuilder.int32(), wire -> wire);
            case UINT32, INT64 -> new Scalar(SchemaBuilder.int64(), wire -> wire);
            case FLOAT64 -> new Scalar(SchemaBuilder.float64(), wire -> wire);
            case STRING, UUID -> new Scalar(SchemaBuilder.string(), Object::toString);
            // Struct.getBytes returns a buffer's whole backing array, so a slice of the record would be wrong.
            case BYTES, RECORDS -> new Scalar(SchemaBuilder.bytes(), wire -> bytes((ByteBuffer) wire));
        };
    }

    private static Scalar enumName(FieldSchema field) {
        LogicalType type = LogicalType.of(field);
        boolean isClosed = ValidValues.isClosedEnum(field);
        return new Scalar(SchemaBuilder.string(), wire -> {
            String name = wire instanceof Number code ? type.codes().get(code.intValue()) : (String) wire;
            if (isClosed
                    && (wire instanceof Number ? name == null : !type.names().contains(name))) {
                throw new IllegalArgumentException("unknown enum value " + wire + "; the schema file may be outdated");
            }
            return name == null ? wire.toString() : name;
        });
    }

    private Scalar decimal() {
        if (decimalScale.isEmpty()) {
            return new Scalar(SchemaBuilder.string(), wire -> DecimalText.of(decimal(wire)));
        }
        int scale = decimalScale.getAsInt();
        return new Scalar(Decimal.builder(scale), wire -> {
            BigDecimal value = decimal(wire);
            try {
                return value.setScale(scale);
            } catch (ArithmeticException e) {
                throw new IllegalArgumentException(value + " would need rounding to fit decimal.scale=" + scale, e);
            }
        });
    }

    private static BigDecimal decimal(Object wire) {
        return Conversions.toDecimal((Integer) part(wire, "Scale"), bytes((ByteBuffer) part(wire, "Unscaled")));
    }

    private static Scalar iso(DateTimeFormatter format, Function<Object, TemporalAccessor> time) {
        return new Scalar(SchemaBuilder.string(), wire -> format.format(time.apply(wire)));
    }

    private static Scalar truncated(SchemaBuilder schema, Function<Object, Instant> instant) {
        return new Scalar(schema, wire -> new Date(Conversions.toMillis(instant.apply(wire))));
    }

    private static LocalTime time(Object wire) {
        return LocalTime.ofNanoOfDay(asLong(wire));
    }

    private static Instant instant(Object wire) {
        return TimeConversions.toInstant(seconds(wire), nanos(wire));
    }

    private static long seconds(Object wire) {
        return (Long) part(wire, "Seconds");
    }

    private static int nanos(Object wire) {
        return (Integer) part(wire, "Nanos");
    }

    private static Object part(Object struct, String name) {
        return ((FieldValues) struct).get(name);
    }

    private static long asLong(Object wire) {
        return ((Number) wire).longValue();
    }

    static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }
}

package dev.wirecord.explorer.site;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.logical.Layouts;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.DefaultValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/** Provides the example values of decimals and times, which depend on the type and not on the field's name. */
final class JavaTypeExamples {

    /** 2026-01-01T09:30:00Z. */
    private static final long SECONDS = 1_767_259_800L;

    private static final long SECONDS_PER_DAY = 86_400;

    private JavaTypeExamples() {}

    /** Returns the wire value of a field, or of one of its elements; empty for other types. */
    static Optional<Object> of(FieldSchema field) {
        return switch (LogicalType.of(field).kind()) {
            case DECIMAL ->
                struct(Map.of(
                        "Scale",
                        2,
                        "Unscaled",
                        ByteBuffer.wrap(BigInteger.valueOf(1999).toByteArray())));
            case INSTANT, LOCAL_DATE_TIME -> struct(Map.of("Seconds", SECONDS));
            case OFFSET_DATE_TIME -> struct(Map.of("Seconds", SECONDS, "OffsetSeconds", 3600));
            case ZONED_DATE_TIME -> struct(Map.of("Seconds", SECONDS, "Zone", "Europe/Paris"));
            case EPOCH_MILLIS -> number(field, SECONDS * 1000);
            case EPOCH_DAYS -> number(field, SECONDS / SECONDS_PER_DAY);
            case TIME_NANOS -> number(field, SECONDS % SECONDS_PER_DAY * 1_000_000_000);
            case DURATION_MILLIS -> number(field, 30_000);
            default -> Optional.empty();
        };
    }

    private static Optional<Object> struct(Map<String, Object> fields) {
        return Optional.of(new FieldValues(fields, Collections.emptySortedMap()));
    }

    private static Optional<Object> number(FieldSchema field, long value) {
        ScalarType type = (ScalarType) Layouts.valueType(field);
        long fitting = type == ScalarType.UINT32 && value > 0xffffffffL ? 0 : value;
        return Optional.of(DefaultValues.parse(type, Long.toString(fitting)));
    }
}

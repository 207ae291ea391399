package dev.wirecord.codec;

import dev.wirecord.io.Input;
import dev.wirecord.io.Output;
import dev.wirecord.logical.ValueLimits;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the structs that encode one Java value: a nullable number, UUID or date, a decimal, or a time with
 * nanoseconds. Generated code uses this class; programs do not need it. Immutable and thread-safe.
 *
 * <p>A {@code put} method returns the index after the value. It rejects a value before it writes any part of it, so the
 * codec finds the field from the position.
 */
@SuppressWarnings("exports") // callers do not need JSpecify
public final class ScalarStructs {

    /** The encoding in versions that are not flexible. */
    public static final ScalarStructs CLASSIC = new ScalarStructs(/* flexible= */ false, /* tagged= */ false);

    /** The encoding in flexible versions, where a struct ends with a tag section. */
    public static final ScalarStructs FLEXIBLE = new ScalarStructs(/* flexible= */ true, /* tagged= */ false);

    /** The encoding of a tagged field, which has another marker for null. */
    public static final ScalarStructs TAGGED = new ScalarStructs(/* flexible= */ true, /* tagged= */ true);

    private static final int TIME_SIZE = Long.BYTES + Integer.BYTES;

    private final boolean flexible;
    private final boolean tagged;

    private ScalarStructs(boolean flexible, boolean tagged) {
        this.flexible = flexible;
        this.tagged = tagged;
    }

    /** Reads a boolean, or null. */
    public @Nullable Boolean readNullableBoolean(Input in) {
        return isPresent(in) ? end(in, in.readBoolean()) : null;
    }

    /** Writes a boolean, or null. */
    public int putNullableBoolean(Output out, int at, @Nullable Boolean value) {
        return value == null ? putNull(out, at) : end(out, out.setBoolean(begin(out, at, 1), value));
    }

    /** Reads an int8, or null. */
    public @Nullable Byte readNullableInt8(Input in) {
        return isPresent(in) ? end(in, in.readInt8()) : null;
    }

    /** Writes an int8, or null. */
    public int putNullableInt8(Output out, int at, @Nullable Byte value) {
        return value == null ? putNull(out, at) : end(out, out.setInt8(begin(out, at, 1), value));
    }

    /** Reads an int16, or null. */
    public @Nullable Short readNullableInt16(Input in) {
        return isPresent(in) ? end(in, in.readInt16()) : null;
    }

    /** Writes an int16, or null. */
    public int putNullableInt16(Output out, int at, @Nullable Short value) {
        return value == null ? putNull(out, at) : end(out, out.setInt16(begin(out, at, 2), value));
    }

    /** Reads a uint16, or null. */
    public @Nullable Integer readNullableUint16(Input in) {
        return isPresent(in) ? end(in, in.readUint16()) : null;
    }

    /** Writes a uint16, or null. */
    public int putNullableUint16(Output out, int at, @Nullable Integer value) {
        return value == null ? putNull(out, at) : end(out, out.putUint16(begin(out, at, 2), value));
    }

    /** Reads an int32, or null. */
    public @Nullable Integer readNullableInt32(Input in) {
        return isPresent(in) ? end(in, in.readInt32()) : null;
    }

    /** Writes an int32, or null. */
    public int putNullableInt32(Output out, int at, @Nullable Integer value) {
        return value == null ? putNull(out, at) : end(out, out.setInt32(begin(out, at, 4), value));
    }

    /** Reads a uint32, or null. */
    public @Nullable Long readNullableUint32(Input in) {
        return isPresent(in) ? end(in, in.readUint32()) : null;
    }

    /** Writes a uint32, or null. */
    public int putNullableUint32(Output out, int at, @Nullable Long value) {
        return value == null ? putNull(out, at) : end(out, out.putUint32(begin(out, at, 4), value));
    }

    /** Reads an int64, or null. */
    public @Nullable Long readNullableInt64(Input in) {
        return isPresent(in) ? end(in, in.readInt64()) : null;
    }

    /** Writes an int64, or null. */
    public int putNullableInt64(Output out, int at, @Nullable Long value) {
        return value == null ? putNull(out, at) : end(out, out.setInt64(begin(out, at, 8), value));
    }

    /** Reads a float64, or null. */
    public @Nullable Double readNullableFloat64(Input in) {
        return isPresent(in) ? end(in, in.readFloat64()) : null;
    }

    /** Writes a float64, or null. */
    public int putNullableFloat64(Output out, int at, @Nullable Double value) {
        return value == null ? putNull(out, at) : end(out, out.setFloat64(begin(out, at, 8), value));
    }

    /** Reads a UUID, or null. */
    public @Nullable UUID readNullableUuid(Input in) {
        return isPresent(in) ? end(in, in.readUuid()) : null;
    }

    /** Writes a UUID, or null. */
    public int putNullableUuid(Output out, int at, @Nullable UUID value) {
        return value == null ? putNull(out, at) : end(out, out.setUuid(begin(out, at, 16), value));
    }

    /** Reads a float64 as a float, or null. */
    public @Nullable Float readNullableFloat(Input in) {
        if (!isPresent(in)) {
            return null;
        }
        double wire = in.readFloat64();
        try {
            return end(in, Conversions.toFloat(wire));
        } catch (IllegalArgumentException e) {
            throw ConversionException.atPosition(e);
        }
    }

    /** Writes a float as a float64, or null. */
    public int putNullableFloat(Output out, int at, @Nullable Float value) {
        return value == null ? putNull(out, at) : end(out, out.setFloat64(begin(out, at, 8), value));
    }

    /** Reads a date as int32 days, or null. */
    public @Nullable LocalDate readNullableLocalDate(Input in) {
        return isPresent(in) ? end(in, LocalDate.ofEpochDay(in.readInt32())) : null;
    }

    /** Writes a date as int32 days, or null. */
    public int putNullableLocalDate(Output out, int at, @Nullable LocalDate value) {
        if (value == null) {
            return putNull(out, at);
        }
        int wire;
        try {
            wire = Conversions.toDays(value);
        } catch (IllegalArgumentException e) {
            throw ConversionException.atPosition(e);
        }
        return end(out, out.setInt32(begin(out, at, 4), wire));
    }

    /** Reads a time of day as int64 nanoseconds, or null. */
    public @Nullable LocalTime readNullableLocalTime(Input in) {
        if (!isPresent(in)) {
            return null;
        }
        long wire = in.readInt64();
        try {
            return end(in, LocalTime.ofNanoOfDay(wire));
        } catch (DateTimeException e) {
            throw ConversionException.atPosition(e);
        }
    }

    /** Writes a time of day as int64 nanoseconds, or null. */
    public int putNullableLocalTime(Output out, int at, @Nullable LocalTime value) {
        return value == null ? putNull(out, at) : end(out, out.setInt64(begin(out, at, 8), value.toNanoOfDay()));
    }

    /** Reads an instant as int64 milliseconds, or null. */
    public @Nullable Instant readNullableInstantMillis(Input in) {
        return isPresent(in) ? end(in, Instant.ofEpochMilli(in.readInt64())) : null;
    }

    /** Writes an instant as int64 milliseconds, or null. */
    public int putNullableInstantMillis(Output out, int at, @Nullable Instant value) {
        if (value == null) {
            return putNull(out, at);
        }
        long wire;
        try {
            wire = Conversions.toMillis(value);
        } catch (IllegalArgumentException e) {
            throw ConversionException.atPosition(e);
        }
        return end(out, out.setInt64(begin(out, at, 8), wire));
    }

    /** Reads a duration as int64 milliseconds, or null. */
    public @Nullable Duration readNullableDurationMillis(Input in) {
        return isPresent(in) ? end(in, Duration.ofMillis(in.readInt64())) : null;
    }

    /** Writes a duration as int64 milliseconds, or null. */
    public int putNullableDurationMillis(Output out, int at, @Nullable Duration value) {
        if (value == null) {
            return putNull(out, at);
        }
        long wire;
        try {
            wire = Conversions.toMillis(value);
        } catch (IllegalArgumentException e) {
            throw ConversionException.atPosition(e);
        }
        return end(out, out.setInt64(begin(out, at, 8), wire));
    }

    /** Reads a decimal. */
    public BigDecimal readBigDecimal(Input in) {
        int scale = in.readInt32();
        int length = flexible ? in.readCompactBytesLength() : in.readBytesLength();
        int at = in.take(0);
        if (length > Long.BYTES || at + length < Long.BYTES || !isValidScale(scale)) {
            return readAnyDecimal(in, scale, length);
        }
        return end(in, BigDecimal.valueOf(getUnscaled(in, in.take(length) + length, length), scale));
    }

    /** Returns the number of up to eight bytes that ends at index {@code end}, which must be at least eight. */
    static long getUnscaled(Input in, int end, int length) {
        // The eight bytes that end with the number, so that no branch depends on its length.
        long last = in.getInt64(end - Long.BYTES);
        int unused = Long.SIZE - Byte.SIZE * length;
        return length == 0 ? 0 : last << unused >> unused;
    }

    private BigDecimal readAnyDecimal(Input in, int scale, int length) {
        byte[] unscaled = in.readByteArray(length);
        try {
            return end(in, Conversions.toDecimal(scale, unscaled));
        } catch (IllegalArgumentException e) {
            throw ConversionException.atPosition(e);
        }
    }

    /** Writes a decimal. */
    public int putBigDecimal(Output out, int at, BigDecimal value) {
        ConversionException.requireElement(value);
        return isSmallDecimal(out, value)
                ? putSmallDecimal(out, at, value.scale(), Conversions.toUnscaledLong(value))
                : putAnyDecimal(out, at, value);
    }

    /** Returns whether {@link #putSmallDecimal} may write the value. */
    static boolean isSmallDecimal(Output out, BigDecimal value) {
        // After a failure, the last written byte identifies the field, so the padding must not be written.
        return value.precision() <= Conversions.MAX_LONG_DIGITS && isValidScale(value.scale()) && !out.looksForNulls();
    }

    /** Writes a decimal whose unscaled number is a long, and may overwrite a few bytes after it. */
    int putSmallDecimal(Output out, int at, int scale, long number) {
        int length = Conversions.sizeOf(number);
        out.requireRoom(at, 2 * Integer.BYTES + Long.BYTES + 1);
        int next = out.setInt32(at, scale);
        next = flexible ? out.setInt8(next, (byte) (length + 1)) : out.setInt32(next, length);
        out.setInt64(next, number << (Long.SIZE - Byte.SIZE * length));
        return end(out, next + length);
    }

    private int putAnyDecimal(Output out, int at, BigDecimal value) {
        byte[] unscaled;
        try {
            unscaled = Conversions.toUnscaled(value);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw ConversionException.atPosition(e);
        }
        int next = out.putInt32(at, value.scale());
        return flexible ? out.putNoTaggedFields(out.putCompactBytes(next, unscaled)) : out.putBytes(next, unscaled);
    }

    static boolean isValidScale(int scale) {
        return scale >= -ValueLimits.MAX_SCALE && scale <= ValueLimits.MAX_SCALE;
    }

    /** Reads a decimal, or null. */
    public @Nullable BigDecimal readNullableBigDecimal(Input in) {
        return isPresent(in) ? readBigDecimal(in) : null;
    }

    /** Writes a decimal, or null. */
    public int putNullableBigDecimal(Output out, int at, @Nullable BigDecimal value) {
        return value == null ? putNull(out, at) : putBigDecimal(out, out.putInt8(at, (byte) 1), value);
    }

    /** Reads an instant. */
    public Instant readInstant(Input in) {
        long seconds = in.readInt64();
        int nanos = in.readInt32();
        skipTagSection(in);
        return toInstant(seconds, nanos);
    }

    static Instant toInstant(long seconds, int nanos) {
        try {
            return TimeConversions.toInstant(seconds, nanos);
        } catch (RuntimeException e) {
            throw ConversionException.atPosition(e);
        }
    }

    /** Writes an instant. */
    public int putInstant(Output out, int at, Instant value) {
        ConversionException.requireElement(value);
        return end(out, putTime(out, at, value.getEpochSecond(), value.getNano()));
    }

    /** Reads an instant, or null. */
    public @Nullable Instant readNullableInstant(Input in) {
        return isPresent(in) ? readInstant(in) : null;
    }

    /** Writes an instant, or null. */
    public int putNullableInstant(Output out, int at, @Nullable Instant value) {
        return value == null ? putNull(out, at) : putInstant(out, out.putInt8(at, (byte) 1), value);
    }

    /** Reads a duration. */
    public Duration readDuration(Input in) {
        long seconds = in.readInt64();
        int nanos = in.readInt32();
        skipTagSection(in);
        try {
            return TimeConversions.toDuration(seconds, nanos);
        } catch (RuntimeException e) {
            throw ConversionException.atPosition(e);
        }
    }

    /** Writes a duration. */
    public int putDuration(Output out, int at, Duration value) {
        ConversionException.requireElement(value);
        return end(out, putTime(out, at, value.getSeconds(), value.getNano()));
    }

    /** Reads a duration, or null. */
    public @Nullable Duration readNullableDuration(Input in) {
        return isPresent(in) ? readDuration(in) : null;
    }

    /** Writes a duration, or null. */
    public int putNullableDuration(Output out, int at, @Nullable Duration value) {
        return value == null ? putNull(out, at) : putDuration(out, out.putInt8(at, (byte) 1), value);
    }

    /** Reads a date and time. */
    public LocalDateTime readLocalDateTime(Input in) {
        long seconds = in.readInt64();
        int nanos = in.readInt32();
        skipTagSection(in);
        try {
            return TimeConversions.toLocalDateTime(seconds, nanos);
        } catch (RuntimeException e) {
            throw ConversionException.atPosition(e);
        }
    }

    /** Writes a date and time. */
    public int putLocalDateTime(Output out, int at, LocalDateTime value) {
        ConversionException.requireElement(value);
        return end(out, putTime(out, at, value.toEpochSecond(ZoneOffset.UTC), value.get(ChronoField.NANO_OF_SECOND)));
    }

    /** Reads a date and time, or null. */
    public @Nullable LocalDateTime readNullableLocalDateTime(Input in) {
        return isPresent(in) ? readLocalDateTime(in) : null;
    }

    /** Writes a date and time, or null. */
    public int putNullableLocalDateTime(Output out, int at, @Nullable LocalDateTime value) {
        return value == null ? putNull(out, at) : putLocalDateTime(out, out.putInt8(at, (byte) 1), value);
    }

    /** Reads a time with its offset. */
    public OffsetDateTime readOffsetDateTime(Input in) {
        long seconds = in.readInt64();
        int nanos = in.readInt32();
        int offset = in.readInt32();
        skipTagSection(in);
        try {
            return TimeConversions.toOffsetDateTime(seconds, nanos, offset);
        } catch (RuntimeException e) {
            throw ConversionException.atPosition(e);
        }
    }

    /** Writes a time with its offset. */
    public int putOffsetDateTime(Output out, int at, OffsetDateTime value) {
        ConversionException.requireElement(value);
        int next = putTime(out, at, value.toEpochSecond(), value.getNano());
        next = out.putInt32(next, value.getOffset().getTotalSeconds());
        return flexible ? out.putNoTaggedFields(next) : next;
    }

    /** Reads a time with its offset, or null. */
    public @Nullable OffsetDateTime readNullableOffsetDateTime(Input in) {
        return isPresent(in) ? readOffsetDateTime(in) : null;
    }

    /** Writes a time with its offset, or null. */
    public int putNullableOffsetDateTime(Output out, int at, @Nullable OffsetDateTime value) {
        return value == null ? putNull(out, at) : putOffsetDateTime(out, out.putInt8(at, (byte) 1), value);
    }

    /** Reads a time with its zone. */
    public ZonedDateTime readZonedDateTime(Input in) {
        long seconds = in.readInt64();
        int nanos = in.readInt32();
        String zone = flexible ? in.readCompactString() : in.readString();
        skipTagSection(in);
        try {
            return TimeConversions.toZonedDateTime(seconds, nanos, zone);
        } catch (RuntimeException e) {
            throw ConversionException.atPosition(e);
        }
    }

    /** Writes a time with its zone. */
    public int putZonedDateTime(Output out, int at, ZonedDateTime value) {
        ConversionException.requireElement(value);
        int next = putTime(out, at, value.toEpochSecond(), value.getNano());
        String zone = TimeConversions.zoneId(value);
        return flexible ? out.putNoTaggedFields(out.putCompactString(next, zone)) : out.putString(next, zone);
    }

    /** Reads a time with its zone, or null. */
    public @Nullable ZonedDateTime readNullableZonedDateTime(Input in) {
        return isPresent(in) ? readZonedDateTime(in) : null;
    }

    /** Writes a time with its zone, or null. */
    public int putNullableZonedDateTime(Output out, int at, @Nullable ZonedDateTime value) {
        return value == null ? putNull(out, at) : putZonedDateTime(out, out.putInt8(at, (byte) 1), value);
    }

    private boolean isPresent(Input in) {
        return tagged ? in.readTaggedStructMarker() : in.readStructMarker();
    }

    private <T> T end(Input in, T value) {
        skipTagSection(in);
        return value;
    }

    private void skipTagSection(Input in) {
        if (flexible) {
            in.skipTaggedFields();
        }
    }

    private int putNull(Output out, int at) {
        return tagged ? out.putTaggedStructMarker(at, false) : out.putStructMarker(at, false);
    }

    /** Writes the marker of a present struct, and ensures capacity for a value of this size and for {@link #end}. */
    static int begin(Output out, int at, int size) {
        out.requireRoom(at, size + 2);
        return out.setInt8(at, (byte) 1);
    }

    /** Writes seconds and nanoseconds, and ensures capacity for {@link #end}. */
    private static int putTime(Output out, int at, long seconds, int nanos) {
        out.requireRoom(at, TIME_SIZE + 1);
        return out.setInt32(out.setInt64(at, seconds), nanos);
    }

    int end(Output out, int at) {
        return flexible ? out.setInt8(at, (byte) 0) : at;
    }
}

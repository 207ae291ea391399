package dev.wirecord.codec;

import dev.wirecord.error.InvalidValueException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Converts between Java types and wire types for generated code. Programs do not need this class.
 *
 * <p>Methods that reject a value throw an unchecked exception, which generated code passes to {@link #rejected}.
 */
public final class Conversions {

    // Arithmetic on a decimal takes time and memory in proportion to its scale, which four bytes could set to billions.
    private static final int MAX_SCALE = 10_000;
    private static final int MAX_UNSCALED_BYTES = 4096;

    private Conversions() {}

    /** Creates the exception for a field whose conversion failed. The codec adds the message and the field path. */
    public static RuntimeException rejected(String struct, String field, RuntimeException cause) {
        return ConversionException.inField(struct, field, cause);
    }

    /** Wraps a checked exception from an adapter, so that it becomes the cause of the codec's exception. */
    public static RuntimeException unchecked(Throwable cause) {
        if (cause instanceof Error error) {
            throw error;
        }
        return ConversionException.inElement("", cause);
    }

    /** Creates the exception for a component that was not set in a builder and whose default is invalid. */
    public static RuntimeException notSet(String component, RuntimeException cause) {
        Throwable original = ConversionException.unwrap(cause);
        RuntimeException error = InvalidValueException.of(
                component + " must be set, because it has no valid default: " + ConversionException.reason(original));
        error.initCause(original);
        return error;
    }

    /** Returns the milliseconds since 1970, rounded down. */
    public static long toMillis(Instant value) {
        try {
            return value.toEpochMilli();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(value + " is out of range for int64 milliseconds", e);
        }
    }

    /** Returns the milliseconds, rounded toward zero. */
    public static long toMillis(Duration value) {
        try {
            return value.toMillis();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(value + " is out of range for int64 milliseconds", e);
        }
    }

    /** Returns the days since 1970. */
    public static int toDays(LocalDate value) {
        long days = value.toEpochDay();
        if (days != (int) days) {
            throw new IllegalArgumentException(value + " is out of range for int32 days");
        }
        return (int) days;
    }

    /** Returns the nearest float, and rejects a finite number that would become infinite. */
    public static float toFloat(double value) {
        float rounded = (float) value;
        if (Float.isInfinite(rounded) && Double.isFinite(value)) {
            throw new IllegalArgumentException(value + " is out of range for a float");
        }
        return rounded;
    }

    /** Returns the unscaled value in big-endian two's complement. Zero is empty, so that it equals Kafka's default. */
    public static byte[] toUnscaled(BigDecimal value) {
        byte[] unscaled =
                value.signum() == 0 ? new byte[0] : value.unscaledValue().toByteArray();
        checkDecimal(value.scale(), unscaled);
        return unscaled;
    }

    /** Returns the decimal with this scale and unscaled value. */
    public static BigDecimal toDecimal(int scale, byte[] unscaled) {
        checkDecimal(scale, unscaled);
        return new BigDecimal(unscaled.length == 0 ? BigInteger.ZERO : new BigInteger(unscaled), scale);
    }

    private static void checkDecimal(int scale, byte[] unscaled) {
        if (scale < -MAX_SCALE || scale > MAX_SCALE) {
            throw new IllegalArgumentException(
                    "scale must be from " + -MAX_SCALE + " to " + MAX_SCALE + ", but was " + scale);
        }
        if (unscaled.length > MAX_UNSCALED_BYTES) {
            throw new IllegalArgumentException(
                    "unscaled value must have at most " + MAX_UNSCALED_BYTES + " bytes, but had " + unscaled.length);
        }
    }

    /** Returns an unmodifiable list of the converted elements. */
    public static <A, B> List<B> toList(List<A> elements, Function<A, B> conversion) {
        return WireCollections.toList(elements, conversion);
    }

    /** Returns the wire values of a set in ascending order, and rejects duplicates among them. */
    public static <E, W> List<W> toSortedList(Set<E> elements, Function<E, W> toWire) {
        return WireCollections.toSortedList(elements, toWire);
    }

    /** Returns the entries of a map in ascending order of their wire keys, and rejects duplicates among those. */
    public static <K, V, W, E> List<E> toSortedList(
            Map<K, V> map, Function<K, W> keyToWire, BiFunction<W, V, E> entry) {
        return WireCollections.toSortedList(map, keyToWire, entry);
    }

    /** Returns an unmodifiable set in wire order, and rejects duplicate wire values. */
    public static <W, E> Set<E> toSet(List<W> wire, Function<W, E> fromWire) {
        return WireCollections.toSet(wire, fromWire);
    }

    /** Returns an unmodifiable map in wire order, and rejects duplicate keys. */
    public static <E, K, V> Map<K, V> toMap(List<E> entries, Function<E, K> key, Function<E, V> value) {
        return WireCollections.toMap(entries, key, value);
    }
}

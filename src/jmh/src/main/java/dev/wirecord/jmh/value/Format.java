package dev.wirecord.jmh.value;

import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;

/**
 * Serializes and deserializes the values of one shape with one library, through Kafka's interfaces.
 *
 * @param <T> the application's record
 */
public final class Format<T> {

    private static final String TOPIC = "events";
    private static final Headers NO_HEADERS = new RecordHeaders();

    // Too many for the branch predictor to learn, and few enough to stay in the CPU caches.
    private static final int SLOTS = 256;

    private final Supplier<T> source;
    private final T[] values;
    private final byte[][] serialized = new byte[SLOTS][];
    private final ByteBuffer[] fetched = new ByteBuffer[SLOTS];
    private final Serializer<T> serializer;
    private final Deserializer<?> deserializer;
    private int slot;

    /**
     * Generates the values and verifies the round trip of each.
     *
     * @param expected converts a record to what the deserializer must return for it
     */
    Format(
            Shape shape,
            Class<T> type,
            Serializer<T> serializer,
            Deserializer<?> deserializer,
            Function<T, ?> expected) {
        this(new Values(shape)::next, type, serializer, deserializer, expected);
    }

    /** Creates a format for values that are not of a {@link Shape}. */
    @SuppressWarnings("unchecked") // The array is created for that type.
    Format(
            Supplier<?> source,
            Class<T> type,
            Serializer<T> serializer,
            Deserializer<?> deserializer,
            Function<T, ?> expected) {
        this.source = () -> type.cast(source.get());
        this.serializer = serializer;
        this.deserializer = deserializer;
        this.values = (T[]) Array.newInstance(type, SLOTS);
        for (int i = 0; i < SLOTS; i++) {
            values[i] = this.source.get();
        }
        for (int i = 0; i < SLOTS; i++) {
            serialized[i] = serializer.serialize(TOPIC, values[i]);
        }
        ByteBuffer response = ByteBuffer.allocate(
                Stream.of(serialized).mapToInt(bytes -> bytes.length).sum());
        for (int i = 0; i < SLOTS; i++) {
            fetched[i] = response.slice(response.position(), serialized[i].length);
            response.put(serialized[i]);
            verify(expected.apply(values[i]), deserializer.deserialize(TOPIC, serialized[i]));
            verify(expected.apply(values[i]), deserializer.deserialize(TOPIC, NO_HEADERS, fetched[i]));
        }
    }

    private static void verify(Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new IllegalStateException("round trip of " + expected + " returned " + actual);
        }
    }

    /** Serializes and deserializes every shape that many times, so that the JIT does not compile a library for one alone. */
    public static void warmUp(Function<Shape, Format<?>> library, int rounds) {
        warmUp(Stream.of(Shape.values()).map(library).toList(), rounds);
    }

    /** Serializes and deserializes with each format in turn, that many times. */
    public static void warmUp(List<Format<?>> formats, int rounds) {
        for (int i = 0; i < rounds; i++) {
            for (Format<?> format : formats) {
                format.serialize();
                format.deserialize();
            }
        }
    }

    /** Returns the next value. */
    public T next() {
        return values[slot++ & (SLOTS - 1)];
    }

    /** Generates more values, for a benchmark in which those of {@link #next} would repeat too soon. */
    public List<T> generate(int count) {
        return Stream.generate(source).limit(count).toList();
    }

    public Serializer<T> serializer() {
        return serializer;
    }

    public Deserializer<?> deserializer() {
        return deserializer;
    }

    /** Serializes the next value. */
    public byte[] serialize() {
        return serializer.serialize(TOPIC, next());
    }

    /** Deserializes the next value. */
    public Object deserialize() {
        return deserializer.deserialize(TOPIC, serialized[slot++ & (SLOTS - 1)]);
    }

    /** Deserializes the next value from a part of a larger buffer, as a consumer does. */
    public Object deserializeFetched() {
        return deserializer.deserialize(TOPIC, NO_HEADERS, fetched[slot++ & (SLOTS - 1)]);
    }

    /** Returns the mean serialized size in bytes. */
    long meanSize() {
        return Math.round(
                Stream.of(serialized).mapToInt(bytes -> bytes.length).average().orElseThrow());
    }
}

package dev.wirecord.testing;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Checks that a codec decodes what it encodes, in every version, on seeded random values and on examples.
 *
 * <pre>{@code
 * RoundTrip.check(Order.class);
 * RoundTrip.of(Order.class).seed(42).iterations(500).examples(order).check();
 * }</pre>
 *
 * <p>Random values that a constructor or an adapter rejects are skipped. A record that rejects all of them needs an
 * example. Instances are immutable and thread-safe.
 *
 * <p>In a named module, open the package to {@code dev.wirecord.testing} for the full comparison. Otherwise a record
 * that is not public and exported is compared by its encoding, and by {@code equals} unless it contains arrays,
 * floating-point numbers or dropped fields.
 *
 * @param <T> the record of the message
 */
public final class RoundTrip<T> {

    private static final long DEFAULT_SEED = 0;
    private static final int DEFAULT_ITERATIONS = 200;

    private final MessageCodec<T> codec;
    private final long seed;
    private final int iterations;
    private final List<T> examples;

    private RoundTrip(MessageCodec<T> codec, long seed, int iterations, List<T> examples) {
        this.codec = codec;
        this.seed = seed;
        this.iterations = iterations;
        this.examples = examples;
    }

    /**
     * Creates a check for the codec of a record, which is looked up with the record's class loader.
     *
     * @throws dev.wirecord.error.UnknownApiException if the record has no codec
     */
    public static <T> RoundTrip<T> of(Class<T> recordType) {
        Objects.requireNonNull(recordType, "recordType must not be null");
        return of(CodecRegistry.codecOf(recordType));
    }

    /** Creates a check for a generated or hand-written codec. */
    public static <T> RoundTrip<T> of(MessageCodec<T> codec) {
        Objects.requireNonNull(codec, "codec must not be null");
        return new RoundTrip<>(codec, DEFAULT_SEED, DEFAULT_ITERATIONS, List.of());
    }

    /**
     * Returns a copy that uses the given seed for random values. The default is 0.
     *
     * <p>The same seed, schema and Wirecord release give the same values.
     */
    public RoundTrip<T> seed(long seed) {
        return new RoundTrip<>(codec, seed, iterations, examples);
    }

    /**
     * Returns a copy that checks the given number of random values per version. The default is 200; 0 checks only the
     * examples.
     *
     * @throws IllegalArgumentException if the number is negative
     */
    public RoundTrip<T> iterations(int iterations) {
        if (iterations < 0) {
            throw new IllegalArgumentException("iterations must not be negative, but was " + iterations);
        }
        return new RoundTrip<>(codec, seed, iterations, examples);
    }

    /** Returns a copy with additional examples. Each is checked in every version that can encode it. */
    @SafeVarargs
    public final RoundTrip<T> examples(T... examples) {
        List<T> all = new ArrayList<>(this.examples);
        for (T example : examples) {
            all.add(Objects.requireNonNull(example, "examples must not contain null"));
        }
        return new RoundTrip<>(codec, seed, iterations, all);
    }

    /**
     * Checks the codec of a record with the default seed and iterations.
     *
     * @throws AssertionError as {@link #check()} does
     * @throws dev.wirecord.error.UnknownApiException if the record has no codec
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public static <T> void check(Class<T> recordType, T... examples) {
        of(recordType).examples(examples).check();
    }

    /**
     * Runs the check, and stops at the first failure.
     *
     * <p>It checks that the bytes match the schema, and that the decoded copy equals the original and has the same
     * encoding. Adjacent versions must encode the fields that they share to the same values. A version may drop an
     * {@code ignorable} field that it lacks.
     *
     * <p>Arrays are compared by content, and a {@code Collection} in iteration order. NaN equals NaN, and -0.0 equals
     * 0.0. A class is compared by its fields, and an adapted class without {@code equals} only by its encoding.
     *
     * <p>Rejected random values are skipped for up to ten attempts per iteration, and at least 2,000 per version. A
     * version also needs an example if a collection, optional, nullable field or sealed case was accepted only when
     * empty or unset. Fill its collections and optionals, because their elements may be checked nowhere else.
     *
     * @throws AssertionError if a value does not round-trip, no version can encode an example, or a version needs an
     *     example because its random values were rejected
     */
    public void check() {
        new CodecCheck<>(codec, seed, iterations, examples).run();
    }
}

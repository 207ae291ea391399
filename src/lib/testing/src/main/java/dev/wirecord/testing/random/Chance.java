package dev.wirecord.testing.random;

import java.util.List;
import java.util.Random;

/** Decisions by chance. {@link Random} rather than a faster generator: its sequence is the same on every Java. */
public final class Chance {

    private final Random random;

    public Chance(Random random) {
        this.random = random;
    }

    /** True in {@code permille} of a thousand cases. */
    public boolean permille(int permille) {
        return random.nextInt(1000) < permille;
    }

    /** A number from 0 to below {@code bound}. */
    public int below(int bound) {
        return random.nextInt(bound);
    }

    /** One of the elements, all alike. */
    public <E> E of(List<E> elements) {
        return elements.get(random.nextInt(elements.size()));
    }

    /** One of the numbers, all alike. */
    public int of(int... numbers) {
        return numbers[random.nextInt(numbers.length)];
    }

    /** Any 64 bits. */
    public long bits() {
        return random.nextLong();
    }

    /** Bytes of that number. */
    public byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}

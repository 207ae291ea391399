package dev.wirecord.jmh.value;

import dev.wirecord.jmh.message.Draw;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;

/** Generates random topic values. Every instance for the same shape generates the same sequence. */
public final class Values {

    private static final int VOCABULARY = 1_000;
    private static final List<String> LABELS =
            List.of("region", "tier", "channel", "experiment", "device", "locale", "source");

    private final Shape shape;
    private final Random random = new Random(1);
    private final List<String> words;
    private long clock = 1_790_000_000_000L;

    public Values(Shape shape) {
        this.shape = shape;
        this.words = Draw.list(VOCABULARY, i -> newWord());
    }

    /** Returns the next value of the shape. */
    public Record next() {
        return switch (shape) {
            case TICK ->
                new Tick(random.nextInt(5_000), now(), decimal(1_000), random.nextInt(1_000), random.nextBoolean());
            case CLICK ->
                new Click(id(), now(), random.nextInt(8), "user-" + random.nextInt(999_999), "/shop/" + word());
            case ORDER -> order(20);
            case ASCII, LATIN, CYRILLIC ->
                new Article(
                        id(),
                        text(random.nextInt(40, 80)),
                        text(random.nextInt(200, 400)),
                        text(random.nextInt(1_500, 3_000)));
            case SERIES -> series(random.nextInt(224, 288));
            case RICH -> rich();
        };
    }

    /** Returns an order with the given number of lines. */
    public Order order(int lines) {
        return new Order(id(), "customer-" + random.nextInt(99_999), now(), Draw.list(lines, i -> line()));
    }

    private Order.Line line() {
        return new Order.Line("sku-" + random.nextInt(999_999), random.nextInt(1, 10), random.nextInt(99_999));
    }

    /** Returns a series with the given number of points, one second apart. */
    private Series series(int points) {
        long[] times =
                LongStream.iterate(now(), time -> time + 1_000).limit(points).toArray();
        double[] values = new double[points];
        Arrays.setAll(values, i -> decimal(100));
        return new Series(id(), times, values);
    }

    private Rich rich() {
        int size = random.nextInt(3, 7);
        Map<String, String> labels = new HashMap<>();
        while (labels.size() < size) {
            labels.put(anyOf(LABELS), word());
        }
        Optional<String> note = random.nextBoolean() ? Optional.of(text(20)) : Optional.empty();
        return new Rich(id(), anyOf(List.of(Rich.Status.values())), Instant.ofEpochMilli(now()), note, labels);
    }

    Invoice invoice() {
        Map<String, BigDecimal> prices = new HashMap<>();
        for (int remaining = random.nextInt(1, 6); remaining > 0; remaining--) {
            prices.put(word(), BigDecimal.valueOf(random.nextInt(99_999), 2));
        }
        return new Invoice(
                new UUID(random.nextLong(), random.nextLong()),
                Instant.ofEpochMilli(now()),
                LocalDate.ofEpochDay(random.nextInt(20_000, 21_000)),
                random.nextBoolean() ? OptionalInt.of(random.nextInt(5)) : OptionalInt.empty(),
                prices.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add),
                prices);
    }

    private long id() {
        return random.nextInt(1 << 30);
    }

    private long now() {
        clock += random.nextInt(80);
        return clock;
    }

    private double decimal(int bound) {
        return random.nextInt(bound * 100) / 100.0;
    }

    private String text(int minLength) {
        StringBuilder text = new StringBuilder();
        do {
            text.append(word()).append(' ');
        } while (text.length() < minLength);
        return text.toString();
    }

    private String word() {
        return anyOf(words);
    }

    private <E> E anyOf(List<E> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String newWord() {
        StringBuilder word = new StringBuilder();
        for (int remaining = random.nextInt(2, 10); remaining > 0; remaining--) {
            word.appendCodePoint(letter());
        }
        return word.toString();
    }

    private int letter() {
        if (shape == Shape.CYRILLIC) {
            return random.nextInt(0x430, 0x450);
        }
        boolean accented = shape == Shape.LATIN && random.nextInt(30) == 0;
        return accented ? random.nextInt(0xe4, 0xec) : random.nextInt('a', 'z' + 1);
    }
}

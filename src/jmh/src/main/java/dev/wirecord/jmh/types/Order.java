package dev.wirecord.jmh.types;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.MillisDuration;
import dev.wirecord.type.MillisInstant;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

/** An order as a program would model it. */
@KafkaMessage(
        type = MessageType.DATA,
        versions = "0",
        flexible = "0+",
        adapters = {MillisInstant.class, MillisDuration.class})
public record Order(
        Id id,
        Status status,
        Instant placedAt,
        Duration timeout,
        LocalDate due,
        float weight,
        BigDecimal total,
        Optional<String> note,
        OptionalInt priority,
        Payment payment,
        List<Status> history,
        Set<String> labels,
        Map<Id, Line> lines) {

    @KafkaValue
    record Id(UUID value) {}

    enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaCode(1)
        PAID,
        @KafkaCode(2)
        SENT
    }

    sealed interface Payment {}

    @KafkaCode(0)
    record Card(String token) implements Payment {}

    @KafkaCode(1)
    record Cash() implements Payment {}

    record Line(int quantity, Status status) {}

    /** Creates an order with random values, and {@code size} elements in each collection. */
    public static Order random(Random random, int size) {
        List<Status> history = new ArrayList<>();
        Set<String> labels = new HashSet<>();
        Map<Id, Line> lines = new HashMap<>();
        for (int i = 0; i < size; i++) {
            history.add(status(random));
            labels.add("label-" + random.nextInt(1_000_000));
            lines.put(id(random), new Line(random.nextInt(100), status(random)));
        }
        return new Order(
                id(random),
                status(random),
                Instant.ofEpochMilli(1_800_000_000_000L + random.nextInt()),
                Duration.ofMillis(random.nextInt(60_000)),
                LocalDate.ofEpochDay(20_000L + random.nextInt(1000)),
                random.nextFloat(),
                BigDecimal.valueOf(1L + random.nextInt(1_000_000), 2),
                random.nextBoolean() ? Optional.of("leave at the door") : Optional.empty(),
                random.nextBoolean() ? OptionalInt.of(random.nextInt(5)) : OptionalInt.empty(),
                random.nextBoolean() ? new Card("token-" + random.nextInt()) : new Cash(),
                history,
                labels,
                lines);
    }

    private static Id id(Random random) {
        return new Id(new UUID(random.nextLong(), random.nextLong()));
    }

    private static Status status(Random random) {
        return Status.values()[random.nextInt(Status.values().length)];
    }
}

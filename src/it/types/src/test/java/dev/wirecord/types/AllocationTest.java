package dev.wirecord.types;

import static dev.wirecord.types.Codecs.codec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.support.Allocation;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks that codecs create no objects between a record and its bytes. No result depends on escape analysis. */
class AllocationTest {

    private static final int COUNT = 1000;

    // Less than the smallest object for each element.
    private static final int SLACK = 4 * COUNT;

    enum Color {
        RED,
        GREEN
    }

    record Stop(
            UUID parcel,
            Instant planned,
            Duration waited,
            OffsetDateTime signed,
            LocalDate day,
            LocalTime time,
            Long meters,
            Integer floor,
            Double weight,
            Float load,
            List<Instant> scans,
            @KafkaField(tag = 0) Long parcels,
            @KafkaField(tag = 1) Instant left) {}

    @KafkaEvent(byName = false)
    record Route(List<Stop> stops) {}

    @Test
    void writingNullableScalarsAndTimesOfAnEventAllocatesNothing() {
        Instant time = Instant.ofEpochSecond(1_800_000_000, 7);
        Stop stop = new Stop(
                new UUID(1, 2),
                time,
                Duration.ofSeconds(3),
                time.atOffset(ZoneOffset.ofHours(2)),
                LocalDate.of(2026, 1, 31),
                LocalTime.NOON,
                1000L,
                1000,
                1.5,
                2.5f,
                List.of(time, time),
                1000L,
                time);
        assertAtMost(0, written(Route.class, new Route(Collections.nCopies(COUNT, stop))));
    }

    record Lease(
            Optional<Instant> expires,
            @KafkaField(nullable = "0+") Duration timeout) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Leases(List<Lease> all) {}

    @Test
    void writingNullableTimesOfAMessageAllocatesNothing() {
        Lease lease = new Lease(Optional.of(Instant.ofEpochMilli(1000)), Duration.ofSeconds(30));
        assertAtMost(0, written(Leases.class, new Leases(Collections.nCopies(COUNT, lease))));
    }

    @KafkaEvent(byName = false)
    record Prices(List<BigDecimal> all) {}

    @Test
    void aDecimalTakesNoByteArray() {
        Prices prices = new Prices(Collections.nCopies(COUNT, new BigDecimal("1234.56")));
        // BigDecimal has no accessor for its unscaled long, so writing creates one decimal too.
        long decimals = Allocation.of(() -> {
            for (int i = 0; i < COUNT; i++) {
                sink[i] = BigDecimal.valueOf(123_456 + i, 2);
            }
        });
        assertAtMost(decimals, written(Prices.class, prices));
        assertAtMost(decimals + arrayOfReferences(), read(Prices.class, prices));
    }

    record Paint(Color plain, OpenEnum<Color> open) {}

    @KafkaEvent(byName = false)
    record Paints(List<Paint> all) {}

    @Test
    void readingEnumNamesAllocatesOnlyTheRecords() {
        OpenEnum<Color> green = OpenEnum.of(Color.GREEN);
        Paints paints = new Paints(Collections.nCopies(COUNT, new Paint(Color.RED, green)));
        long records = Allocation.of(() -> {
            for (int i = 0; i < COUNT; i++) {
                sink[i] = new Paint(Color.RED, green);
            }
        });
        assertAtMost(records + arrayOfReferences(), read(Paints.class, paints));
    }

    sealed interface Step {
        @KafkaCode(0)
        record Picked(long id) implements Step {}

        @KafkaCode(1)
        record Packed(long id) implements Step {}

        @KafkaCode(2)
        record Shipped(long id) implements Step {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Step {}
    }

    @KafkaEvent(byName = false)
    record Steps(List<Step> all) {}

    @Test
    void aSealedValueAllocatesOnlyItsCase() {
        Steps steps = new Steps(Collections.nCopies(COUNT, new Step.Packed(7)));
        long cases = Allocation.of(() -> {
            for (int i = 0; i < COUNT; i++) {
                sink[i] = new Step.Packed(i);
            }
        });
        assertAtMost(0, written(Steps.class, steps));
        assertAtMost(cases + arrayOfReferences(), read(Steps.class, steps));
    }

    record Tick(long at, int size, float price, double volume, boolean isBuy, byte venue) {}

    @KafkaEvent(byName = true)
    record Ticks(List<Tick> all) {}

    @Test
    void primitivesOfAnEventByNameAreNotBoxed() {
        Ticks ticks = new Ticks(Collections.nCopies(COUNT, new Tick(1000, 1000, 1.5f, 2.5, true, (byte) -100)));
        long records = Allocation.of(() -> {
            for (int i = 0; i < COUNT; i++) {
                sink[i] = new Tick(i, i, i, i, true, (byte) 1);
            }
        });
        assertAtMost(0, written(Ticks.class, ticks));
        assertAtMost(records + arrayOfReferences(), read(Ticks.class, ticks));
    }

    private Object[] sink = new Object[COUNT];

    private long arrayOfReferences() {
        return Allocation.of(() -> sink = new Object[COUNT]);
    }

    private static void assertAtMost(long expected, long allocated) {
        assertTrue(allocated < expected + SLACK, allocated + " bytes were allocated, but " + expected + " are needed");
    }

    private static <T> long written(Class<T> type, T value) {
        MessageCodec<T> codec = codec(type);
        ByteWriter out = new ByteWriter();
        return Allocation.of(() -> {
            out.clear();
            codec.write(out, value, codec.versions().lowest());
        });
    }

    private static <T> long read(Class<T> type, T value) {
        MessageCodec<T> codec = codec(type);
        byte[] bytes = codec.encodeWithVersion(value, codec.versions().lowest());
        assertEquals(value, codec.decodeWithVersion(bytes));
        return Allocation.of(() -> codec.decodeWithVersion(bytes));
    }
}

package org.library;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEnum;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/** The types that fields.txt refers to. */
public interface Types {

    /** Marks wrappers for the tests, because @KafkaValue is not visible at run time. */
    interface Wrapper {}

    enum Status {
        @KafkaUnknown
        UNKNOWN,
        @KafkaCode(1)
        PAID,
        @KafkaCode(0)
        NEW,
        @KafkaCode(-128)
        VOID
    }

    @KafkaEnum(type = short.class)
    enum Size {
        @KafkaCode(300)
        LARGE,
        @KafkaCode(1)
        SMALL
    }

    @KafkaEnum(type = int.class)
    enum Region {
        @KafkaCode(70_000)
        EAST,
        @KafkaCode(0)
        WEST
    }

    enum Color {
        RED,
        @KafkaUnknown
        UNKNOWN,
        GREEN
    }

    record Snake(int order_id, Long line_2_total) {}

    record Line(String sku, Status status, BigDecimal price) {}

    record Span(int years, int months, int days) {}

    @KafkaStruct
    record Audit(
            @KafkaField(adapter = Adapters.class) URI source,
            @KafkaField(absent = "-1") OptionalInt epoch,
            @KafkaField(tag = 1) Status status) {
        @KafkaRetired
        record Retired(@KafkaField(tag = 0) Duration timeout) {}
    }

    @KafkaValue
    record OrderId(UUID value) implements Wrapper {}

    @KafkaValue
    record ParentId(OrderId id) implements Wrapper {}

    @KafkaValue
    record Sku(String text) implements Wrapper {}

    @KafkaValue
    record Count(int value) implements Wrapper {}

    @KafkaValue
    record Ratio(Float value) implements Wrapper {}

    @KafkaValue
    record Blob(byte[] bytes) implements Wrapper {}

    @KafkaValue
    record Offsets(long[] values) implements Wrapper {}

    @KafkaValue
    record History(List<Status> statuses) implements Wrapper {}

    @KafkaValue
    record Stock(Map<Sku, Count> counts) implements Wrapper {}

    @KafkaValue
    record FirstLine(Line line) implements Wrapper {}

    @KafkaValue
    record Price(BigDecimal amount) implements Wrapper {}

    @KafkaValue
    record Note(Optional<String> text) implements Wrapper {}

    @KafkaValue
    record Deadline(Optional<Instant> time) implements Wrapper {}

    @KafkaValue
    record Link(@KafkaField(adapter = Adapters.class) URI uri) implements Wrapper {}

    sealed interface Payment {}

    @KafkaCode(1)
    record Cash() implements Payment {}

    @KafkaCode(0)
    record Card(Sku number, Optional<LocalDate> expiry) implements Payment {}

    @KafkaUnknown
    record Unknown(TaggedFields fields) implements Payment {}

    final class MoreAdapters extends Adapters {
        private MoreAdapters() {}
    }

    class Adapters {
        Adapters() {}

        public static String toWire(URI value) {
            return value.toString();
        }

        public static Span toWire(Period value) {
            return new Span(value.getYears(), value.getMonths(), value.getDays());
        }

        public static int toWire(ZoneOffset value) {
            return value.getTotalSeconds();
        }

        public static URI fromWire(String wire) throws java.net.URISyntaxException {
            return new URI(wire);
        }

        public static Period fromWire(Span wire) {
            return Period.of(wire.years(), wire.months(), wire.days());
        }

        public static ZoneOffset fromWire(int wire) {
            return ZoneOffset.ofTotalSeconds(wire);
        }
    }
}

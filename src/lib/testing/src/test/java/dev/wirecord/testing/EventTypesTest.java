package dev.wirecord.testing;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.ExactInstant;
import dev.wirecord.type.LongText;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Random values are valid for the types that event records have, so these need no examples. */
class EventTypesTest {

    enum Status {
        @KafkaCode(1)
        PAID
    }

    record Line(
            @KafkaField(versions = "1+", ignorable = true) int rank, String sku) {}

    @SuppressWarnings("ArrayRecordComponent") // arrays are supported components
    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Event(
            Long order_id,
            @KafkaField(nullable = "0+") UUID customer,
            @KafkaField(nullable = "0+", absent = "-1") Integer count,
            OffsetDateTime offset,
            List<ZonedDateTime> zoned,
            @KafkaField(versions = "1+", tag = 0) LocalDateTime local,
            LocalTime time,
            @KafkaField(adapter = ExactInstant.class) Instant exact,
            @KafkaField(adapter = LongText.class) String text,
            DayOfWeek day,
            Map<OpenEnum<DayOfWeek>, OpenEnum<Status>> open,
            DayOfWeek[] days,
            Set<Line> lines) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Drifting(OffsetDateTime paid_at) {
        Drifting {
            paid_at = paid_at.plusNanos(1);
        }
    }

    @KafkaEvent(byName = false, versions = "1-2", adapters = LongText.class)
    record Shorthand(
            Long id,
            Instant at,
            Set<Duration> delays,
            URI link,
            Collection<Line> lines,
            DayOfWeek day,
            @KafkaField(tag = 0) String note,
            @KafkaField(versions = "2+") Duration timeout) {}

    @KafkaEvent(byName = false)
    record LosesNull(String note) {
        @Override
        public String note() {
            return note == null ? "" : note;
        }
    }

    @KafkaEvent(byName = false, versions = "1-2")
    sealed interface Change {
        @KafkaCode(0)
        record Renamed(
                String value,

                @KafkaField(versions = "2+", ignorable = true)
                int rank,

                TaggedFields unknown) implements Change {}

        @KafkaCode(1)
        record Counted(int value) implements Change {
            @Override
            public int value() {
                return value == 41_000_041 ? 0 : value;
            }
        }

        @KafkaUnknown
        record Other(TaggedFields fields) implements Change {}
    }

    @Test
    void aSealedEventIsCheckedCaseByCase() {
        RoundTrip.of(Change.class).examples(new Change.Renamed("a", 1, null)).check();

        AssertionError error = assertThrows(
                AssertionError.class,
                () -> RoundTrip.of(Change.class)
                        .examples(new Change.Counted(41_000_041))
                        .check());
        assertTrue(error.toString().contains("v1"), error.toString());
    }

    @Test
    void anEventIsCheckedWithNulls() {
        RoundTrip.check(Shorthand.class);
        assertThrows(AssertionError.class, () -> RoundTrip.check(LosesNull.class));
    }

    @Test
    void correctRecordsPass() {
        RoundTrip.check(Event.class);
    }

    @Test
    void aFaultInOneOfTheseTypesIsFound() {
        AssertionError error = assertThrows(AssertionError.class, () -> RoundTrip.check(Drifting.class));

        assertTrue(String.valueOf(error.getMessage()).contains("paid_at"), error.getMessage());
    }
}

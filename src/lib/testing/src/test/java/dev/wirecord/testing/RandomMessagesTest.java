package dev.wirecord.testing;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.annotation.WireType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.type.OpenEnum;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that a codec accepts every random value, so that only the user's validation can reject one. */
class RandomMessagesTest {

    sealed interface Amount {}

    @KafkaCode(0)
    record Exact(BigDecimal value) implements Amount {}

    @KafkaCode(1)
    record Free() implements Amount {}

    record Flags(
            boolean on,
            Set<Boolean> seen,
            @KafkaField(tag = 0) double weight) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Numbers(BigDecimal total, Amount amount, float ratio, Optional<Float> share, List<BigDecimal> prices) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Times(
            Instant at,
            Duration timeout,
            LocalDate date,
            LocalTime time,
            @KafkaField(type = WireType.UINT32) LocalTime early,
            LocalDateTime local,
            OffsetDateTime offset,
            Set<ZonedDateTime> zoned,
            @KafkaField(absent = "-1") Optional<LocalTime> until) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Distinct(
            Set<String> names,
            Set<Float> ratios,
            Set<BigDecimal> prices,
            Set<Flags> flags,
            Set<Amount> amounts,
            Set<OpenEnum<DayOfWeek>> days,
            Map<Integer, DayOfWeek> byNumber,
            Map<Float, String> byRatio,
            Map<String, Optional<DayOfWeek>> byName) {}

    @Test
    void numbersAreValid() {
        assertAllValid(Numbers.class);
    }

    @Test
    void timesAreValid() {
        assertAllValid(Times.class);
    }

    @Test
    void setsAndMapsHaveNoDuplicates() {
        assertAllValid(Distinct.class);
    }

    private static <T> void assertAllValid(Class<T> type) {
        MessageCodec<T> codec = CodecRegistry.load().codec(type);
        int version = codec.versions().highest();
        RandomMessages messages = new RandomMessages(codec.schema(), version, 0);
        for (int i = 0; i < 1_000; i++) {
            byte[] bytes = ValueWriter.write(codec.schema(), version, messages.next());
            T value = assertDoesNotThrow(() -> codec.at(version).decode(bytes));
            assertDoesNotThrow(() -> codec.at(version).encode(value));
        }
    }
}

package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.invalid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.ExactInstant;
import dev.wirecord.type.LongText;
import java.time.Instant;
import java.time.Year;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The {@code adapters} of a whole message. */
class MessageAdaptersTest {

    static final class Years {
        static short toWire(Year year) {
            return (short) year.getValue();
        }

        static Year fromWire(short wire) {
            return Year.of(wire);
        }
    }

    static final class YearText {
        static String toWire(Year year) {
            return year.toString();
        }

        static Year fromWire(String wire) {
            return Year.of(Integer.parseInt(wire));
        }
    }

    static final class FirstYear {
        static byte toWire(List<Year> years) {
            return (byte) years.get(0).getValue();
        }

        static List<Year> fromWire(byte wire) {
            return List.of(Year.of(wire));
        }
    }

    @KafkaValue
    record Vintage(Year year) {}

    @KafkaStruct(name = "Named")
    record Part(Year year) {}

    sealed interface Source {
        @KafkaCode(0)
        record Cellar(Year year) implements Source {}
    }

    @KafkaMessage(
            type = MessageType.DATA,
            versions = "0",
            flexible = "0+",
            adapters = {Years.class, ExactInstant.class, Years.class})
    record Deep(
            Year year,
            @KafkaField(nullable = "0+") Year missing,
            Map<Year, Optional<Year>> map,
            Vintage wrapped,
            List<Part> parts,
            Source source) {}

    @KafkaMessage(
            type = MessageType.DATA,
            versions = "0",
            adapters = {Years.class, FirstYear.class})
    record Precedence(
            List<Year> outermost,
            @KafkaField(adapter = YearText.class) Year own,
            @KafkaField(adapter = YearText.class) List<Year> ownInside,
            @KafkaField(adapter = LongText.class) Map<String, Year> mixed) {}

    @KafkaMessage(
            type = MessageType.DATA,
            versions = "0",
            adapters = {YearText.class, LongText.class})
    record Results(Year year, String text) {}

    record Stamp(Instant at) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", adapters = ExactInstant.class)
    record Exact(Stamp stamp) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Millis(Stamp stamp) {}

    private static final Year ONE = Year.of(1);
    private static final Year TWO = Year.of(2);

    @Test
    void applyAtEveryDepth() {
        assertBytes(
                "0001 ff 02 0001 01 0002 00 00 0002 02 0001 00 01 00 04 01 0002 00 00",
                new Deep(
                        ONE,
                        null,
                        Map.of(ONE, Optional.of(TWO)),
                        new Vintage(TWO),
                        List.of(new Part(ONE)),
                        new Source.Cellar(TWO)),
                0);
    }

    @Test
    void theFieldsAdapterWinsAndThenTheOutermostType() {
        assertBytes(
                "01 0001 32 00000001 0001 31 00000001 00000001 61 0002",
                new Precedence(List.of(ONE), TWO, List.of(ONE), Map.of("a", TWO)),
                0);
    }

    @Test
    void doNotConvertTheResultOfAnotherAdapter() {
        assertBytes("0001 31 00000001 61", new Results(ONE, "a"), 0);
    }

    @Test
    void doNotChangeOtherMessagesWithTheSameRecord() {
        Stamp stamp = new Stamp(Instant.ofEpochSecond(1));
        assertBytes("0000000000000001 00000000", new Exact(stamp), 0);
        assertBytes("00000000000003e8", new Millis(stamp), 0);
    }

    @Test
    void failuresHaveTheFieldPath() {
        assertEquals(
                "outermost",
                invalid(new Precedence(List.of(), ONE, List.of(), Map.of()), 0)
                        .fieldPath()
                        .orElseThrow());
    }

    @Test
    void buildersUseThemForDefaults() {
        assertEquals(new Part(Year.of(0)), new MessageAdaptersTest_PartBuilder().build());
    }
}

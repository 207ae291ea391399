package dev.wirecord.testing;

import static dev.wirecord.annotation.MessageType.DATA;
import static dev.wirecord.testing.Failures.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Faults in adapters, constructors and accessors are found. */
class FaultyRecordsTest {

    interface Cents {
        static long toWire(BigDecimal price) {
            return price.longValue() * 100;
        }

        static BigDecimal fromWire(long cents) {
            return BigDecimal.valueOf(cents, 2);
        }
    }

    interface Hex {
        static String toWire(StringBuilder text) {
            return "0x" + text;
        }

        static StringBuilder fromWire(String text) {
            return new StringBuilder(text);
        }
    }

    record Line(@KafkaField(adapter = Cents.class) BigDecimal price) {}

    @KafkaMessage(type = DATA, versions = "0")
    record Lossy(List<Line> lines) {}

    @KafkaMessage(type = DATA, versions = "0")
    record Asymmetric(@KafkaField(adapter = Hex.class) StringBuilder id) {}

    @KafkaMessage(type = DATA, versions = "0")
    record Growing(String path) {
        Growing {
            path = path + "/";
        }
    }

    @KafkaMessage(type = DATA, versions = "0-1")
    record Clamped(@KafkaField(versions = "1+") int count) {
        @Override
        public int count() {
            return Math.max(0, count);
        }
    }

    @KafkaMessage(type = DATA, versions = "0-1")
    record Event(
            @KafkaField(versions = "0", ignorable = true) String name,
            @KafkaField(versions = "1+", ignorable = true) int id,
            Map<String, Optional<Instant>> times) {}

    @Test
    void lossyAdapter() {
        assertFails(RoundTrip.of(Lossy.class), "Lossy v0, seed 0: random value", "].price\n");

        Line whole = new Line(new BigDecimal("5.00"));
        Lossy example = new Lossy(List.of(whole, whole, new Line(new BigDecimal("19.99"))));
        assertFails(
                RoundTrip.of(Lossy.class).examples(example),
                "field:    lines[2].price\n",
                "expected: 19.99\n",
                "actual:   19.00\n");
    }

    @Test
    void asymmetricAdapterOfAClassWithoutEquals() {
        assertFails(RoundTrip.of(Asymmetric.class), "field:    id\n", "actual:   \"0x0x");
    }

    @Test
    void nonIdempotentConstructor() {
        assertFails(RoundTrip.of(Growing.class), "field:    path\n", "//\"\n");
    }

    @Test
    void accessorThatReturnsAnotherValue() {
        assertFails(RoundTrip.of(Clamped.class), "Clamped v1", "field:    count\n", "expected: -", "actual:   0\n");
    }

    @Test
    void droppedIgnorableFieldsDoNotHideAFault() {
        Event event = new Event("a", 1, Map.of("sent", Optional.of(Instant.ofEpochSecond(0, 1))));
        assertFails(RoundTrip.of(Event.class).examples(event), "field:    times[sent]\n");
    }

    @Test
    void theSeedDeterminesTheFailure() {
        RoundTrip<Growing> check = RoundTrip.of(Growing.class);
        String first = assertFails(check.seed(42), "seed 42", ".seed(42L).iterations(200)");

        assertEquals(first, assertFails(check.seed(42)));
        assertNotEquals(first, assertFails(check.seed(43)).replace("43", "42"));
        assertFails(check, "seed 0");
    }

    @Test
    void valuesAreShortenedAroundTheDifferenceAndEscaped() {
        Growing example = new Growing("x".repeat(10_000) + "\033\n");
        String message =
                assertFails(RoundTrip.of(Growing.class).examples(example), "expected: ...x", "x\\u001b\\u000a//\"");
        assertTrue(message.length() < 500, message);
    }

    @KafkaMessage(type = DATA, versions = "0")
    record Escaped(String text) {
        Escaped {
            text = text.replace("&", "&amp;");
        }
    }

    @Test
    void findsRepeatedEscaping() {
        assertFails(RoundTrip.of(Escaped.class), "Escaped v0", "text");
    }

    @KafkaMessage(type = DATA, versions = "0")
    record Deduplicated(List<String> labels) {
        @Override
        public List<String> labels() {
            return labels.stream().distinct().toList();
        }
    }

    @Test
    void findsAnAccessorThatDropsDuplicates() {
        assertFails(RoundTrip.of(Deduplicated.class), "Deduplicated v0", "labels");
    }
}

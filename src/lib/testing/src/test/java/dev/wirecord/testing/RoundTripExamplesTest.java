package dev.wirecord.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs typical checks, and compares the text of a failure. */
class RoundTripExamplesTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Order(String id, List<Line> lines) {}

    record Line(BigDecimal price, Instant added) {}

    @Test
    void orderRoundTrips() {
        RoundTrip.check(Order.class);
    }

    @Test
    void examplesAndSettings() {
        Order order = new Order("A-17", List.of(new Line(new BigDecimal("19.99"), Instant.EPOCH)));

        RoundTrip.check(Order.class, order);
        RoundTrip.of(Order.class).seed(42).iterations(500).examples(order).check();
    }

    @Test
    void nanosecondsFailWithTheFieldAndBothValues() {
        AssertionError failure = assertThrows(AssertionError.class, RoundTripExamplesTest::checkNanoseconds);
        assertEquals("""
                Order v0, seed 0: example 1 changed in a round trip
                  field:    lines[0].added
                  expected: 2030-01-31T12:00:00.123456789Z
                  actual:   2030-01-31T12:00:00.123Z
                  rerun with .seed(0L).iterations(200)
                """, failure.getMessage() + "\n");
    }

    private static void checkNanoseconds() {
        Line line = new Line(BigDecimal.ONE, Instant.parse("2030-01-31T12:00:00.123456789Z"));
        RoundTrip.check(Order.class, new Order("A-17", List.of(line)));
    }
}

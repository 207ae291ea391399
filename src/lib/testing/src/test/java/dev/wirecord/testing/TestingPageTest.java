package dev.wirecord.testing;

import static dev.wirecord.support.Page.withoutWhitespace;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.support.JavaSource;
import dev.wirecord.support.Page;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the examples of the manual page. */
class TestingPageTest {

    private static final Page PAGE = Page.read("reference/testing.md");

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
    void nanosecondsFailAsShown() {
        AssertionError failure = assertThrows(AssertionError.class, TestingPageTest::checkNanoseconds);
        assertEquals(PAGE.blocks("text"), List.of(failure.getMessage()));
    }

    private static void checkNanoseconds() {
        Line line = new Line(BigDecimal.ONE, Instant.parse("2030-01-31T12:00:00.123456789Z"));
        RoundTrip.check(Order.class, new Order("A-17", List.of(line)));
    }

    @Test
    void everyJavaBlockIsInThisTest() {
        String source =
                withoutWhitespace(JavaSource.ofTest(TestingPageTest.class).text());
        assertFalse(PAGE.blocks("java").isEmpty());
        for (String block : PAGE.blocks("java")) {
            assertTrue(source.contains(withoutWhitespace(block)), block);
        }
    }
}

package dev.wirecord.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Runs the examples of the manual page. */
class TestingPageTest {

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
    void nanosecondsFailAsShown() throws IOException {
        AssertionError failure = assertThrows(AssertionError.class, TestingPageTest::checkNanoseconds);
        assertEquals(blocks("text"), List.of(failure.getMessage()));
    }

    private static void checkNanoseconds() {
        Line line = new Line(BigDecimal.ONE, Instant.parse("2030-01-31T12:00:00.123456789Z"));
        RoundTrip.check(Order.class, new Order("A-17", List.of(line)));
    }

    @Test
    void everyJavaBlockIsInThisTest() throws IOException {
        String source = Files.readString(Path.of("src/test/java/dev/wirecord/testing/TestingPageTest.java"));
        assertFalse(blocks("java").isEmpty());
        for (String block : blocks("java")) {
            assertTrue(source.replaceAll("\\s", "").contains(block.replaceAll("\\s", "")), block);
        }
    }

    private static List<String> blocks(String language) throws IOException {
        String page = Files.readString(Path.of(System.getProperty("wirecord.root"), "src/site/testing.md"));
        return Pattern.compile("(?s)```" + language + "\n(.*?)\n```")
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}

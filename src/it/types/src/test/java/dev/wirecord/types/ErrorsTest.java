package dev.wirecord.types;

import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.decode;
import static dev.wirecord.types.Codecs.invalid;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnsupportedVersionException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ErrorsTest {

    @SuppressWarnings("StaticAssignmentOfThrowable") // a cached exception must not collect one context per throw
    private static final IllegalStateException NEGATIVE = new IllegalStateException("quantity must not be negative");

    record Line(Sku sku, List<Status> history, byte quantity) {
        Line {
            if (quantity < 0) {
                throw NEGATIVE;
            }
        }
    }

    record Extra(Status status) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Order(List<Line> lines, @KafkaField(tag = 0) Extra extra) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Sized(String name, Size size) {}

    private static final Extra NONE = new Extra(Status.NEW);

    private static Line line(String sku, Status... history) {
        return new Line(new Sku(sku), Arrays.asList(history), (byte) 1);
    }

    @Test
    void readErrorHasPathOffsetAndCause() {
        MalformedMessageException error = malformed(Order.class, 0, "04 0261010100 01010100 0261010100 00");
        assertEquals("Order v0, lines[1].sku, byte 6: sku must not be empty (10 bytes left)", error.getMessage());
        assertInstanceOf(IllegalArgumentException.class, error.getCause());
    }

    @Test
    void writeErrorHasPath() {
        assertEquals(
                Optional.of("lines[1].history[2]"),
                invalid(new Order(List.of(line("a"), line("b", Status.NEW, Status.PAID, Status.UNKNOWN)), NONE), 0)
                        .fieldPath());
        assertEquals(
                "Order v0, lines[0].history[1]: element must not be null; remove or replace it",
                invalid(new Order(List.of(line("a", Status.NEW, null)), NONE), 0)
                        .getMessage());
        assertEquals(
                "Order v0, lines[0].sku: Sku.value returned null",
                invalid(new Order(List.of(line(null)), NONE), 0).getMessage());
        assertEquals(
                Optional.of("extra.status"),
                invalid(new Order(List.of(line("a")), new Extra(Status.UNKNOWN)), 0)
                        .fieldPath());
    }

    @Test
    void truncationWinsOverAnUnknownCodeAfterTheEnd() {
        byte[] bytes = HexFormat.of().parseHex("000161" + "7777");
        for (int length = 3; length < bytes.length; length++) {
            ByteBuffer cut = ByteBuffer.wrap(bytes, 0, length);
            MalformedMessageException error = assertThrows(
                    MalformedMessageException.class,
                    () -> codec(Sized.class).at(0).decode(cut));
            assertEquals(
                    malformed(Sized.class, 0, HexFormat.of().formatHex(bytes, 0, length))
                            .getMessage(),
                    error.getMessage());
            assertTrue(error.reason().startsWith("expected"), error.reason());
        }
    }

    @Test
    void constructorExceptionIsRethrownWithMessageAndVersion() {
        assertThrows(IllegalStateException.class, () -> decode(Order.class, 0, "03 0261010100 026101ff00 00"));
        for (int i = 0; i < 2; i++) {
            assertSame(
                    NEGATIVE,
                    assertThrows(IllegalStateException.class, () -> decode(Order.class, 0, "02 026101ff00 00")));
        }
        assertEquals(
                List.of("while decoding Order v0, record Line at lines[0]"),
                Stream.of(NEGATIVE.getSuppressed()).map(Throwable::getMessage).toList());
    }

    /** Throws an exception without a message for {@code code}, and one without a stack trace for its negation. */
    private static void rejectIf(byte value, int code) {
        if (Math.abs(value) == code) {
            NullPointerException error = new NullPointerException();
            if (value < 0) {
                error.setStackTrace(new StackTraceElement[0]);
            }
            throw error;
        }
    }

    record Inner(byte value) {
        Inner {
            rejectIf(value, 1);
        }
    }

    record Middle(List<Inner> inners) {
        Middle {
            inners.forEach(inner -> rejectIf(inner.value(), 2));
        }
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Outer(Map<Byte, Middle> middles) {
        Outer {
            middles.values().forEach(middle -> middle.inners().forEach(inner -> rejectIf(inner.value(), 3)));
        }
    }

    private static String context(Class<?> type, int version, String hex) {
        return assertThrows(NullPointerException.class, () -> decode(type, version, hex))
                .getSuppressed()[0]
                .getMessage();
    }

    @Test
    void constructorExceptionNamesItsRecordAmongThoseThatEndAtOneOffset() {
        String start = "00000001 07 00000002 00";
        assertEquals(
                "while decoding Outer v0, record Inner at middles[0].value.inners[1]",
                context(Outer.class, 0, start + "01"));
        assertEquals(
                "while decoding Outer v0, record Middle at middles[0].value", context(Outer.class, 0, start + "02"));
        assertEquals("while decoding Outer v0", context(Outer.class, 0, start + "03"));
    }

    @Test
    void constructorExceptionWithoutAStackTraceNamesEveryRecordThatEndsThere() {
        assertEquals(
                "while decoding Outer v1, record Inner at middles[0].value.inners[0]",
                context(Outer.class, 1, "02 07 02 ff00 00 00 00"));
        assertEquals(
                "while decoding Outer v0, record Inner at middles[0].value.inners[0] or Middle at middles[0].value or Outer",
                context(Outer.class, 0, "00000001 07 00000001 fe"));
    }

    sealed interface Choice {}

    @KafkaCode(0)
    record Checked(byte value) implements Choice {
        Checked {
            rejectIf(value, 1);
        }
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Vote(Choice choice, int after) {}

    @Test
    void constructorExceptionNamesTheCaseAlthoughTheRestIsTruncated() {
        assertEquals(
                "while decoding Vote v0, record Checked at choice.checked", context(Vote.class, 0, "01 00 03 01 0100"));
    }

    @KafkaStruct(name = "url")
    record Lower(
            int id,

            @KafkaField(versions = "1+", defaultValue = "80")
            int port) {}

    @KafkaStruct(name = "Url")
    record Upper(
            int id,

            @KafkaField(versions = "1+", defaultValue = "443")
            int port) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Addresses(Lower lower, Upper upper) {}

    @Test
    void anAbsentFieldNamesTheDefaultOfItsOwnStruct() {
        String message = assertThrows(
                        UnsupportedVersionException.class,
                        () -> Codecs.encode(new Addresses(new Lower(1, 80), new Upper(2, 1)), 0))
                .getMessage();

        assertTrue(message.contains("upper.port") && message.contains("443"), message);
    }
}

package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code Date}, {@code Timestamp} and {@code BigInteger}. The expected bytes follow Kafka's protocol guide. */
@SuppressWarnings({"JavaUtilDate", "NullAway"})
class JdkTypesTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Block(
            @KafkaField(defaultValue = "1970-01-01T00:00:01Z")
            Date day,

            Timestamp at,
            BigInteger number) {}

    @KafkaEvent(byName = false)
    record Mined(Date day, Timestamp at, BigInteger number, Map<Date, BigInteger> fees) {}

    static final class Seconds {
        static int toWire(Date date) {
            return (int) (date.getTime() / 1000);
        }

        static Date fromWire(int seconds) {
            return new Date(seconds * 1000L);
        }
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", adapters = Seconds.class)
    record Adapted(Date day) {}

    private static final Timestamp AT = Timestamp.from(Instant.ofEpochSecond(-2, 7));

    @Test
    void encodesMillisecondsAnExactInstantAndADecimal() {
        assertBytes(
                "0000000000000100 fffffffffffffffe 00000007 00000000 00000009 010000000000000000",
                new Block(new Date(256), AT, BigInteger.ONE.shiftLeft(64)),
                0);
    }

    @Test
    void isNullableInAnEvent() {
        assertBytes("ff ff ff 00 00", new Mined(null, null, null, null), 1);
        assertBytes(
                "01 0000000000000001 00  01 fffffffffffffffe 00000007 00  01 00000000 02ff 00"
                        + " 02 0000000000000002 00000000 01 00 00  00",
                new Mined(new Date(1), AT, BigInteger.valueOf(-1), Map.of(new Date(2), BigInteger.ZERO)),
                1);
    }

    @Test
    void encodesASqlDateAsItsMilliseconds() {
        assertEquals(
                encode(new Mined(new Date(5), null, null, null), 1),
                encode(new Mined(new java.sql.Date(5), null, null, null), 1));
    }

    @Test
    void aDefaultIsNotShared() {
        Block first = new JdkTypesTest_BlockBuilder().build();

        assertEquals(new Block(new Date(1000), new Timestamp(0), BigInteger.ZERO), first);
        assertNotSame(first.day(), new JdkTypesTest_BlockBuilder().build().day());
    }

    @Test
    void rejectsStoredValuesThatTheTypeCannotHold() {
        assertEquals(
                "number",
                malformed(Mined.class, 1, "ff ff 01 00000001 020f 00 00 00")
                        .fieldPath()
                        .orElseThrow());
        assertEquals(
                "at",
                malformed(Mined.class, 1, "ff 01 0040000000000000 00000000 00 ff 00 00")
                        .fieldPath()
                        .orElseThrow());
    }

    @Test
    void limitsTheDigitsThatAScaleAddsToABigInteger() {
        assertEquals(
                BigInteger.TEN.pow(400),
                Codecs.decode(Mined.class, 1, "ff ff 01 fffffe70 0201 00 00 00").number());
        assertEquals(
                "scale of a BigInteger must be at least -400, but was -401",
                malformed(Mined.class, 1, "ff ff 01 fffffe6f 0201 00 00 00").reason());
    }

    @Test
    void anAdapterReplacesTheMapping() {
        assertBytes("00000002", new Adapted(new Date(2000)), 0);
    }
}

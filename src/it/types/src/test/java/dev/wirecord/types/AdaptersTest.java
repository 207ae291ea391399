package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.invalid;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.error.MalformedMessageException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AdaptersTest {

    static final class Uris {
        private Uris() {}

        static String toWire(URI uri) {
            return uri.isOpaque() ? null : uri.toString();
        }

        static URI fromWire(String text) throws URISyntaxException {
            return new URI(text);
        }
    }

    static final class Timeouts {
        private Timeouts() {}

        static int toWire(Duration timeout) {
            return Math.toIntExact(timeout.toMillis());
        }

        static Duration fromWire(int millis) {
            return Duration.ofMillis(millis);
        }
    }

    @KafkaValue
    record Homepage(@KafkaField(adapter = Uris.class) URI value) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Links(
            @KafkaField(adapter = Uris.class, nullable = "0+")
            URI self,

            @KafkaField(adapter = Uris.class) Map<URI, List<URI>> graph,
            Optional<Homepage> home) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Call(
            @KafkaField(adapter = Timeouts.class, defaultValue = "30000")
            Duration timeout) {}

    @Test
    void adapterAppliesInsideOtherTypesAndNeverSeesNull() {
        URI a = URI.create("a");
        assertBytes(
                "00 02 0261 02 0261 00 0261 00",
                new Links(null, Map.of(a, List.of(a)), Optional.of(new Homepage(a))),
                0);
    }

    @Test
    void adapterReplacesABuiltInMapping() {
        assertBytes("00007530 00", new AdaptersTest_CallBuilder().build(), 0);
    }

    @Test
    void checkedExceptionIsTheCause() {
        MalformedMessageException error = malformed(Links.class, 0, "00 02 0261 03 0261 0220 00 00 00");
        assertEquals(Optional.of("graph[0].value[1]"), error.fieldPath());
        assertInstanceOf(URISyntaxException.class, error.getCause());
    }

    @Test
    void nullResultIsAnError() {
        assertEquals(
                "Links v0, self: Uris.toWire returned null",
                invalid(new Links(URI.create("a:b"), Map.of(), Optional.empty()), 0)
                        .getMessage());
    }

    static class Letters {
        static byte toWire(Character letter) {
            return (byte) letter.charValue();
        }

        static Character fromWire(byte wire) {
            return (char) wire;
        }

        static short toWire(Integer number) {
            return number.shortValue();
        }

        static Integer fromWire(short wire) {
            return (int) wire;
        }
    }

    static final class Texts extends Letters {
        static String toWire(StringBuilder text) {
            return text.toString();
        }

        static StringBuilder fromWire(String wire) {
            return new StringBuilder(wire);
        }
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Inherited(
            @KafkaField(adapter = Texts.class) char letter,
            @KafkaField(adapter = Texts.class) Map<Integer, StringBuilder> texts) {}

    @Test
    void inheritedMethodsApplyOnlyIfTheOwnMatchNothing() {
        // The key stays an int32, because the adapter's own method matches the value.
        assertEquals(
                "61 00000001 00000007 000162".replace(" ", ""),
                Codecs.encode(new Inherited('a', Map.of(7, new StringBuilder("b"))), 0));
    }
}

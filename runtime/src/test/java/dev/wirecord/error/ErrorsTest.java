package dev.wirecord.error;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.error.MalformedMessageException.Kind;
import dev.wirecord.io.ByteReader;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ErrorsTest {

    static Stream<RuntimeException> withoutAMessage() {
        return Stream.of(
                new InvalidValueException("a string is null"),
                InvalidValueException.nullValue("topics"),
                UnsupportedVersionException.fieldNotInVersion("level", "1+"),
                UnsupportedVersionException.nullNotInVersion("name", "10+"),
                UnsupportedVersionException.taggedFieldsNotInVersion("taggedFields"));
    }

    @ParameterizedTest
    @MethodSource("withoutAMessage")
    void isToldItsMessageOnce(KafkaCodecException error) {
        KafkaCodecException told = error.in("PingRequest", 3);

        assertEquals("PingRequest v3: " + error.getMessage(), told.getMessage());
        assertSame(error.getClass(), told.getClass());
        assertArrayEquals(error.getStackTrace(), told.getStackTrace());
        assertSame(told, told.in("Outer", 1));
    }

    @Test
    void theTextsNameTheField() {
        assertEquals("topics is null", InvalidValueException.nullValue("topics").getMessage());
        assertEquals(
                "name is null, and only versions 10+ allow that",
                UnsupportedVersionException.nullNotInVersion("name", "10+").getMessage());
    }

    @Test
    void aMalformedMessageIsToldItsMessageOnce() {
        MalformedMessageException error = new MalformedMessageException("expected a bool", 3, 0);

        MalformedMessageException told = error.in("PingRequest", 3);

        assertEquals("byte 3: expected a bool (0 bytes left)", error.getMessage());
        assertTrue(error.messageName().isEmpty());
        assertTrue(error.version().isEmpty());
        assertEquals("PingRequest v3, byte 3: expected a bool (0 bytes left)", told.getMessage());
        assertArrayEquals(error.getStackTrace(), told.getStackTrace());
        assertSame(told, told.in("Outer", 1));
    }

    @Test
    void aMalformedMessageNamesItsFieldWhereThatIsKnown() {
        MalformedMessageException error = new MalformedMessageException("expected a bool", 3, 1);

        MalformedMessageException told = error.in("PingRequest", 3, "topics[1].name");

        assertEquals("PingRequest v3, topics[1].name, byte 3: expected a bool (1 byte left)", told.getMessage());
        assertEquals(Optional.of("topics[1].name"), told.fieldPath());
        assertSame(told, told.in("Outer", 1, "other"));
        assertEquals(Optional.empty(), error.fieldPath());
        assertEquals(Optional.empty(), error.in("PingRequest", 3).fieldPath());
    }

    @Test
    void aNullIsKnownByItsFieldAndNotByItsText() {
        assertTrue(((InvalidValueException) InvalidValueException.nullValue("topics"))
                .in("Ping", 3)
                .isNullValue());
        assertTrue(((InvalidValueException) InvalidValueException.unnamedNull("a string")).isNullValue());
        assertFalse(new InvalidValueException("topics is null").isNullValue());
    }

    @Test
    void onlyAnAbsentFieldWithoutADefaultNeedsOne() {
        var absent = (UnsupportedVersionException) UnsupportedVersionException.fieldNotInVersion("level", "1+");
        var named = (UnsupportedVersionException) UnsupportedVersionException.fieldNotInVersion("level", "1+", "0");

        assertTrue(absent.needsDefaultOfField("1+"));
        assertFalse(absent.needsDefaultOfField("2+"));
        assertFalse(absent.in("Ping", 0).needsDefaultOfField("1+"));
        assertFalse(named.needsDefaultOfField("1+"));
        assertFalse(new UnsupportedVersionException(absent.getMessage()).needsDefaultOfField("1+"));
    }

    @Test
    void aRetiredMessageHasItsReason() {
        var retired = (UnsupportedVersionException) UnsupportedVersionException.retired("Ping", "Removed in\n 4.0.");

        assertEquals(Optional.of("Removed in 4.0"), retired.retirementReason());
        assertEquals(Optional.empty(), new UnsupportedVersionException(retired.getMessage()).retirementReason());
    }

    @Test
    void aMalformedMessageKeepsItsKind() {
        ByteReader in = ByteReader.of(new byte[] {1});
        MalformedMessageException truncated = assertThrows(MalformedMessageException.class, in::readInt32);
        MalformedMessageException trailing = assertThrows(MalformedMessageException.class, in::requireEnd);
        MalformedMessageException other = new MalformedMessageException(truncated.reason(), 0, 1);

        assertEquals(
                Kind.TRUNCATED, truncated.in("Ping", 3).at("reworded", 0, 1).kind());
        assertEquals(Kind.TRAILING_BYTES, trailing.kind());
        assertEquals(Kind.OTHER, other.kind());
        assertEquals(Kind.TRUNCATED, other.at(truncated).kind());
    }

    @Test
    void whatSaysEverythingStaysAsItIs() {
        for (KafkaCodecException error : new KafkaCodecException[] {
            new UnsupportedVersionException("PingRequest has versions 0-2, not 3"),
            new UnknownApiException("no codec"),
            new DuplicateCodecException("two codecs")
        }) {
            assertSame(error, error.in("Outer", 1));
        }
    }
}

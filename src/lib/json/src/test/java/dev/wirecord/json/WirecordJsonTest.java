package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WirecordJsonTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Note(String text, @KafkaField(versions = "1+") int stars) {
        Note {
            if (stars < 0) {
                throw new IllegalArgumentException("stars must not be negative");
            }
        }
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Blob(ByteBuffer data) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Samples(List<Integer> values) {}

    private final WirecordJson<Note> notes = WirecordJson.of(Note.class);

    @Test
    void findsTheCodecWithoutTheContextClassLoader() {
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
        try {
            assertEquals("{\"text\":\"a\"}", WirecordJson.of(Note.class).toJson(new Note("a", 0), 0));
        } finally {
            thread.setContextClassLoader(original);
        }
    }

    @Test
    void rejectsAClassWithoutCodec() {
        assertThrows(UnknownApiException.class, () -> WirecordJson.of(String.class));
    }

    @Test
    void rejectsUnsupportedVersions() {
        assertThrows(UnsupportedVersionException.class, () -> notes.toJson(new Note("a", 0), 2));
        assertThrows(UnsupportedVersionException.class, () -> notes.toJson(new Note("a", 5), 0));
        assertThrows(UnsupportedVersionException.class, () -> notes.fromJson("{}", -1));
    }

    @Test
    @SuppressWarnings("NullAway")
    void rejectsNulls() {
        assertNullRejected("type", () -> WirecordJson.of((Class<Note>) null));
        assertNullRejected("codec", () -> WirecordJson.of((MessageCodec<Note>) null));
        assertNullRejected("value", () -> notes.toJson(null, 0));
        assertNullRejected("json", () -> notes.fromJson(null, 0));
        assertEquals(
                Optional.of("text"),
                failure("null", () -> notes.toJson(new Note(null, 0), 0)).fieldPath());
    }

    @Test
    void constructorExceptionBecomesTheCause() {
        WirecordJsonException error =
                failure("stars must not be negative", () -> notes.fromJson("{\"text\":\"\",\"stars\":-1}", 1));
        assertInstanceOf(IllegalArgumentException.class, error.getCause());
        assertEquals(Optional.empty(), error.fieldPath());
    }

    @Test
    void missingFieldHasAPathAndNoPosition() {
        WirecordJsonException error = failure("text is missing", () -> notes.fromJson("{}", 0));
        assertEquals(Optional.of("text"), error.fieldPath());
        assertEquals(OptionalInt.empty(), error.line());
        assertEquals(OptionalInt.empty(), error.column());
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "[]", "7"})
    void requiresAnObject(String json) {
        assertEquals(
                Optional.empty(),
                failure("expected an object", () -> notes.fromJson(json, 0)).fieldPath());
    }

    @Test
    void syntaxErrorsHaveAPosition() {
        assertSyntaxError("", "empty", 1, 1);
        assertSyntaxError("{\r\n\"text\":\"a", "end-of-input", 2, 10);
        assertSyntaxError("{\"text\":\"a\",\n\"text\":\"b\"}", "Duplicate", 2, 7);
        assertSyntaxError("{\"text\":\"a\"}\n {}", "one JSON value was expected", 2, 2);
        assertSyntaxError("{\"text\":\"a\"}\n;", "';'", 2, 1);
        assertSyntaxError("\n// note\n{}", "no comments", 2, 1);
        // Jackson allows a depth of 1,000.
        assertSyntaxError("\n" + "[".repeat(100_000), "nesting depth", 2, 1001);
    }

    @Test
    void rejectsEveryTruncation() {
        String json = "{\"text\": \"a\\u00e9\", \"stars\": 12}";
        for (int length = 0; length < json.length(); length++) {
            String prefix = json.substring(0, length);
            assertEquals(
                    OptionalInt.of(1),
                    failure("Note v1, line 1", () -> notes.fromJson(prefix, 1)).line());
        }
    }

    @Test
    void acceptsByteOrderMarkAndCrlf() {
        assertEquals(
                new Note("a", 2), notes.fromJson("\ufeff{\r\n\t\"stars\" : 2,\r\n\t\"text\" : \"a\"\r\n}\r\n\r\n", 1));
    }

    @Test
    void outputAndErrorsStayOnOneLine() {
        Note note = new Note("é\n\u2028", 0);
        String json = "{\"text\":\"é\\n\\u2028\"}";
        assertEquals(json, notes.toJson(note, 0));
        assertEquals(note, notes.fromJson(json, 0));
        failure("a\\u000ab", () -> notes.fromJson("{\"a\\nb\":1}", 0));
    }

    @Test
    void readsBytesAboveJacksonsDefaultStringLimit() {
        // The limit is 20,000,000 characters, and base64 takes four for three bytes.
        Blob blob = new Blob(ByteBuffer.allocate(15_000_003));
        WirecordJson<Blob> blobs = WirecordJson.of(Blob.class);
        assertEquals(blob, blobs.fromJson(blobs.toJson(blob, 0), 0));
    }

    @Test
    void arrayLimitIsTheSameInBothDirections() {
        WirecordJson<Samples> samples = WirecordJson.of(Samples.class);
        String longest = samples.toJson(new Samples(Collections.nCopies(1_000_000, 1)), 0);
        assertEquals(1_000_000, samples.fromJson(longest, 0).values().size());

        Samples tooLong = new Samples(Collections.nCopies(1_000_001, 1));
        assertEquals(
                Optional.of("values"),
                failure("1000000", () -> samples.toJson(tooLong, 0)).fieldPath());
        assertEquals(
                Optional.of("values"),
                failure("1000000", () -> samples.fromJson(longest.replace("[", "[1,"), 0))
                        .fieldPath());
    }

    private void assertSyntaxError(String json, String reason, int line, int column) {
        WirecordJsonException error = failure(reason, () -> notes.fromJson(json, 0));
        assertEquals(OptionalInt.of(line), error.line(), reason);
        assertEquals(OptionalInt.of(column), error.column(), reason);
        assertEquals(Optional.empty(), error.fieldPath());
    }

    private static void assertNullRejected(String parameter, Executable call) {
        assertEquals(
                parameter + " must not be null",
                assertThrows(NullPointerException.class, call).getMessage());
    }

    private static WirecordJsonException failure(String reason, Executable conversion) {
        WirecordJsonException error = assertThrows(WirecordJsonException.class, conversion);
        String message = String.valueOf(error.getMessage());
        assertTrue(message.contains(reason), message);
        // Callers have no access to command-line flags, Jackson's settings or the intermediate bytes.
        assertFalse(Pattern.compile("--|`|byte \\d").matcher(message).find(), message);
        return error;
    }
}

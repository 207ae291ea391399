package dev.wirecord.processor;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.Compilation;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A default has the same value in the builder, in a version without the field, as an omitted tag and on the wire. */
class ScalarDefaultsTest {

    static Stream<String> strings() {
        return Stream.of(
                "$L $$ $",
                "\\ \\\\ \\u0041 \\n \"'\\",
                "*/ /* {@code",
                "\0\1\b\t\n\f\r\n\177\n",
                "\u000b\u0085\u2028\u2029",
                "\ufdd0\ufdd1\ufdd2\ufdd3\ufdd4\ufdd5\ufdd4\u2028\ufdd4\ufdd0\uffff\ufdd4",
                "\\ä\\\\ä\\u0041ä\\\0",
                "😀\\😀\"",
                " a ".repeat(100),
                "€".repeat(10_922) + "a",
                "a\n".repeat(16_000));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("strings")
    void stringsRoundTrip(String text) throws ReflectiveOperationException {
        scalarsRoundTrip("String", "INFERRED", text, text);
    }

    static Stream<Arguments> scalars() {
        return Stream.of(
                Arguments.of("boolean", "INFERRED", "TRUE", true),
                Arguments.of("boolean", "INFERRED", "", false),
                Arguments.of("byte", "INFERRED", "-128", Byte.MIN_VALUE),
                Arguments.of("short", "INFERRED", "0X7fFF", Short.MAX_VALUE),
                Arguments.of("int", "INFERRED", "-2147483648", Integer.MIN_VALUE),
                Arguments.of("int", "INFERRED", "-0", 0),
                Arguments.of("int", "UINT16", "+65535", 65_535),
                Arguments.of("long", "UINT32", "0xffffffff", 4_294_967_295L),
                Arguments.of("long", "INFERRED", "-9223372036854775808", Long.MIN_VALUE),
                Arguments.of("long", "INFERRED", "0x7fffffffffffffff", Long.MAX_VALUE),
                Arguments.of("java.util.UUID", "INFERRED", "_____________________w", new UUID(-1, -1)),
                Arguments.of("java.util.UUID", "INFERRED", "gAAAAAAAAAAAAAAAAAAAAA", new UUID(Long.MIN_VALUE, 0)));
    }

    @ParameterizedTest
    @MethodSource("scalars")
    void scalarsRoundTrip(String type, String wireType, String text, Object expected)
            throws ReflectiveOperationException {
        Compilation compilation = compile(type, wireType, text);
        assertEquals(List.of(), compilation.diagnostics());
        assertDefault(compilation, expected, 0, 1, 2, 3);
    }

    static Stream<String> unencodable() {
        return Stream.of(
                "\ud83d",
                "\ude00#\\#\"#\n#\\u##ä#\0#\\\\ä".replace('#', Character.MIN_HIGH_SURROGATE),
                "€".repeat(10_922) + "ab",
                "a".repeat(65_534));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("unencodable")
    void unencodableStringsFailUnlessSuppressedAndThenWorkWhereOmitted(String text)
            throws ReflectiveOperationException {
        Compilation rejected = compile("String", "INFERRED", text);
        assertEquals(1, rejected.errors().size());
        assertTrue(rejected.errors().get(0).getMessage(Locale.ROOT).startsWith("[DefaultUnencodable]"));

        assertDefault(compile("@SuppressWarnings(\"wirecord\") String", "INFERRED", text), text, 0, 3);
    }

    @Test
    void aStructWithoutAMessageChecksTheRecordsInIt() {
        Compilation compilation = Compilations.compile(source("shop.Line", """
                @KafkaStruct
                public record Line(Note note) {
                    public record Note(@KafkaField(defaultValue = "null") String text) {}
                }
                """));

        assertEquals(1, compilation.errors().size());
        assertTrue(compilation.errors().get(0).getMessage(Locale.ROOT).startsWith("[DefaultNull]"));
    }

    private static void assertDefault(Compilation compilation, Object expected, int... versions)
            throws ReflectiveOperationException {
        CompiledCode code = CompiledCode.of(compilation);
        Object builder = code.newInstance("shop.BillBuilder");
        Object bill = builder.getClass().getMethod("build").invoke(builder);
        assertEquals(expected, bill.getClass().getMethod("value").invoke(bill));
        @SuppressWarnings("unchecked")
        MessageCodec<Object> codec = (MessageCodec<Object>) code.codec("Bill");
        assertEquals(expected, codec.schema().body().fields().get(0).scalarDefault());
        assertEquals(1, codec.at(3).encode(bill).length, "only an empty tag section");
        for (int version : versions) {
            assertEquals(bill, codec.at(version).decode(codec.at(version).encode(bill)));
        }
    }

    /** Compiles a field that is absent in version 0, classic in 1, compact in 2 and tagged in 3. */
    private static Compilation compile(String type, String wireType, String text) {
        String literal = text.chars()
                .mapToObj(unit -> unit < 128 ? "\\%03o".formatted(unit) : Character.toString(unit))
                .collect(Collectors.joining());
        return Compilations.compile(source("shop.Bill", """
                @KafkaMessage(type = MessageType.DATA, versions = "0-3", flexible = "2+")
                public record Bill(
                    @KafkaField(versions = "1+", tagged = "3+", tag = 0, type = WireType.%s, defaultValue = "%s")
                    %s value) {}
                """.formatted(wireType, literal, type)));
    }
}

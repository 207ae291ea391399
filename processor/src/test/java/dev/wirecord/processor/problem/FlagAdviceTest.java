package dev.wirecord.processor.problem;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.Compilation;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import dev.wirecord.processor.fixture.DiagnosticText;
import dev.wirecord.processor.fixture.Sources;
import dev.wirecord.processor.fixture.Values;
import dev.wirecord.support.Page;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Applies the advice for {@code tagged = "true"} and {@code flexible = "true"}, and expects the bytes of KIP-482. */
class FlagAdviceTest {

    private static final String RELEASED = "If you have released";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            versions = "0"                    | tagged = "true"          | 01 c7cf0f 02 0261
            versions = "0", flexible = "0+"   | tagged = "true"          | 01 c7cf0f 02 0261
            versions = "0-2", flexible = "2+" | tagged = "true"          | 01 c7cf0f 02 0261
            versions = "2", flexible = "1+"   | tagged = "yes"           | 01 c7cf0f 02 0261
            versions = "0-2", flexible = "2+" | tagged = "true", tag = 0 | 01 00 02 0261
            versions = "0"                    | flexible = "true"        | 0261 00
            versions = "0-2", flexible = "2+" | flexible = "true"        | 0261 00
            """)
    void theFirstAdviceCompiles(String message, String field, String hex) {
        String advice = advice(message, field).replaceFirst(RELEASED + ".*", "");
        assertTrue(advice.contains("Remove `" + field.substring(0, field.indexOf(' ')) + "`"), advice);
        String flexible = attributes("flexible", advice);

        MessageCodec<?> codec =
                codec(flexible.isEmpty() ? message : message + ", " + flexible, attributes("tag|versions", advice));

        assertBytes(hex, codec, codec.versions().highest(), "a");
    }

    @ParameterizedTest
    @CsvSource({"tagged, '', 01 c7cf0f 02 0261", "flexible, 0000, 0261 00"})
    void theAdviceForAReleasedMessageKeepsItsVersion(String attribute, String released, String added) {
        String advice = advice("versions = \"0\"", attribute + " = \"true\"");
        String versions = Page.matches("raise Note to (\\S+)", advice).get(0);
        String flexible = attributes("flexible", advice.substring(advice.indexOf(RELEASED)));

        MessageCodec<?> codec = codec("versions = " + versions + ", " + flexible, attributes("tag|versions", advice));

        assertBytes(released, codec, 0, "");
        assertBytes(added, codec, 1, "a");
    }

    @Test
    void eachFieldIsAdvisedAnotherFreeTag() {
        Compilation compilation = Compilations.compile(Sources.source("shop.Note", """
                @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
                record Note(Part part) {
                    @KafkaStruct
                    record Part(
                            @KafkaField(tagged = "true") int a,
                            @KafkaField(tag = 0) int b,
                            @KafkaField(tagged = "true") int c) {}
                }
                """));
        assertEquals(
                "tag = 851523, tag = 499567",
                attributes("tag", compilation.errors().toString()));
    }

    private static String advice(String message, String field) {
        var errors = compile(message, field).errors();
        assertEquals(1, errors.size(), errors.toString());
        return DiagnosticText.of(errors.get(0));
    }

    private static String attributes(String names, String advice) {
        return String.join(", ", Page.matches("`((?:" + names + ") = [^`]+)`", advice));
    }

    private static MessageCodec<?> codec(String message, String field) {
        return CompiledCode.of(compile(message, field)).codec("Note");
    }

    private static Compilation compile(String message, String field) {
        return Compilations.compile(Sources.source(
                "shop.Note",
                "@KafkaMessage(type = MessageType.DATA, %s) record Note(@KafkaField(%s) String text) {}"
                        .formatted(message, field)));
    }

    private static <T> void assertBytes(String hex, MessageCodec<T> codec, int version, String text) {
        T note = codec.recordType().cast(Values.record(codec.recordType(), component -> text));
        assertEquals(
                hex.replace(" ", ""), HexFormat.of().formatHex(codec.at(version).encode(note)));
    }
}

package dev.wirecord.processor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import dev.wirecord.processor.fixture.Sources;
import dev.wirecord.schema.MessageSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Kafka's generator parses a schema with Jackson and pastes each {@code about} into a Java string literal unchanged. */
@Tag("slow")
class JavadocExportTest {

    @TempDir
    private Path folder;

    static Stream<Arguments> texts() {
        return Stream.of(
                unchanged("the \"id\", 100% %s %n $L $ // /* ä € 😀"),
                unchanged("C:\\new\\table \\d+ \\\" \\\\ \\"),
                Arguments.of(
                        "&#92;user &#92;u0022 *&#47; {@code List<T>} &amp;lt; &#64;x",
                        "\\user \\u0022 */ List<T> &lt; @x"),
                Arguments.of("a\n * b\r\n * c\u2028d\u0085e \ff\tg", "a b c d e f g"),
                Arguments.of("a\\u0000b\\u001bc\\ud800 d", "a b c d"),
                unchanged("\"".repeat(65_534)),
                Arguments.of("x".repeat(65_535), "x".repeat(16_000) + "..."),
                Arguments.of("x" + "😀".repeat(11_000), "x" + "😀".repeat(7_999) + "..."));
    }

    private static Arguments unchanged(String text) {
        return Arguments.of(text, text);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("texts")
    void exportedTextCompilesAndImportsUnchanged(String javadoc, String expected) throws IOException {
        String source = "/**\n * " + javadoc + "\n * @param id " + javadoc + "\n */\n"
                + "@KafkaMessage(type = MessageType.DATA, versions = \"0\", flexible = \"none\") public record Note(int id) {}";
        MessageSchema schema = CompiledCode.of(Compilations.compile(Sources.source("org.example.Note", source)))
                .codec("Note")
                .schema();
        Path file = Files.writeString(folder.resolve("Note.json"), SchemaPrinter.print(schema));

        assertEquals(expected, schema.fields().get(0).about());
        assertEquals(expected, schema.about().replace('\n', ' '));
        assertEquals(expected, compileLiteral(about(file)));
        assertEquals(schema, imported());
    }

    private static String about(Path file) throws IOException {
        try (JsonParser json =
                new JsonFactory().enable(JsonParser.Feature.ALLOW_COMMENTS).createParser(file.toFile())) {
            while (!"about".equals(json.nextFieldName())) {
                assertTrue(json.hasCurrentToken(), "the schema has no about");
            }
            return json.nextTextValue();
        }
    }

    private static String compileLiteral(String text) {
        String source = "public class Pasted { public String toString() { return \"" + text + "\"; } }";
        return CompiledCode.of(Compilations.compile(Sources.source("org.example.Pasted", source)))
                .newInstance("org.example.Pasted")
                .toString();
    }

    private MessageSchema imported() {
        return CompiledCode.of(Compilations.compile(
                        List.of("-Awirecord.schemas=" + folder),
                        List.of(JavaFileObjects.forSourceString(
                                "org.example.package-info",
                                "@dev.wirecord.annotation.KafkaSchemas package org.example;"))))
                .codec("Note")
                .schema();
    }
}

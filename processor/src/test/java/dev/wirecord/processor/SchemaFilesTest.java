package dev.wirecord.processor;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.testing.compile.Compilation;
import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import dev.wirecord.processor.fixture.Folders;
import dev.wirecord.schema.MessageSchema;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Schemas are read as editors and shells save them. */
class SchemaFilesTest {

    private static final String SCHEMA = """
            {
              "type": "data",
              // Version 1 adds the "street" { of the gate.
              "name": "GateLog", /* } */ "validVersions": "0-1", "flexibleVersions": "none",
              "fields": [
                {"name": "Street", "type": "string", "versions": "1+", "default": "Straße \\\\"}
                // A comment on a field.
              ]
              // Version 2 is to come.
            }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "UTF-8, '', GateLog.json",
        "UTF-8, \ufeff, GateLog.json",
        "UTF-16LE, \ufeff, GateLog.json",
        "UTF-16BE, \ufeff, GateLog.json",
        "UTF-8, '', GATELOG.JSON"
    })
    void anyEncodingAndCapitals(String encoding, String mark, String name) throws IOException {
        Files.write(folder.resolve(name), (mark + SCHEMA).getBytes(Charset.forName(encoding)));
        requireRead();
    }

    @ParameterizedTest
    @CsvSource({"'\r\n'", "'\r'", "'  \n'", "'\t\r\n'"})
    void anyLineEnds(String end) throws IOException {
        Files.writeString(folder.resolve("GateLog.json"), SCHEMA.replace("\n", end));
        requireRead();
    }

    /** To Java, a backslash and a u begin an escape wherever they stand. */
    @Test
    void textInCommentsIsText() throws IOException {
        Files.writeString(folder.resolve("GateLog.json"), """
                {"type": "data", "name": "GateLog", "validVersions": "0", "flexibleVersions": "none",
                  // Written in C:\\utils, and \\u002a/ ends nothing.
                  "fields": [
                    {"name": "Street", "type": "string", "versions": "0+", "about": "In C:\\\\users, \\\\u002a/ and */."}
                  ]}
                """);
        MessageSchema schema = CompiledCode.of(compile()).codec("GateLog").schema();
        assertEquals("Written in C:\\utils, and \\u002a/ ends nothing.", schema.about());
        assertEquals("In C:\\users, \\u002a/ and */.", schema.fields().get(0).about());
    }

    private void requireRead() {
        MessageSchema schema = CompiledCode.of(compile()).codec("GateLog").schema();
        assertEquals("Version 1 adds the \"street\" { of the gate.\nVersion 2 is to come.", schema.about());
        assertEquals("Straße \\", schema.fields().get(0).scalarDefault());
    }

    private Compilation compile() {
        return compile("");
    }

    private Compilation compile(String arguments) {
        return Compilations.compile(
                List.of("-Awirecord.schemas=" + folder),
                List.of(JavaFileObjects.forSourceString(
                        "org.example.package-info",
                        "@dev.wirecord.annotation.KafkaSchemas(" + arguments + ") package org.example;")));
    }

    @Test
    void everyFileThatIsRefusedIsNamed() throws IOException {
        for (String name : List.of("A.json", "B.json")) {
            // Windows-1252, and UTF-16 without a byte order mark.
            byte[] bytes = name.startsWith("A") ? new byte[] {'{', (byte) 0xfc, '}'} : new byte[] {'{', 0, '}', 0};
            Files.write(folder.resolve(name), bytes);
        }
        Stream<String> problems = compile().errors().stream().map(each -> each.getMessage(null));
        assertEquals(
                Stream.of("A.json", "B.json")
                        .map(name -> "[SchemaUnreadable] " + Folders.withSlashes(folder.resolve(name))
                                + ": The schema cannot be read: It must be saved as UTF-8. Correct the file.")
                        .toList(),
                problems.toList());
    }

    /** Kafka has three schemas here, and a fork has changed one, dropped one and added one. */
    @Test
    void aForkGoesOverKafka() throws IOException {
        for (String name : List.of("kafka/GateLog", "kafka/DoorLog", "kafka/OldLog", "fork/gatelog", "fork/RoofLog")) {
            Path file = folder.resolve(name + ".json");
            Files.createDirectories(file.getParent());
            String versions = name.startsWith("fork") ? "0-7" : "0";
            String message = name.endsWith("gatelog")
                    ? "GateLog"
                    : file.getFileName().toString().replace(".json", "");
            Files.writeString(file, """
                    {"type": "data", "name": "%s", "validVersions": "%s", "flexibleVersions": "none"}
                    """.formatted(message, versions));
        }

        CompiledCode code =
                CompiledCode.of(compile("folders = {\"kafka\", \"fork\"}, exclude = \"Old*\", replace = true"));

        assertEquals(7, code.codec("GateLog").versions().highest());
        assertEquals(0, code.codec("DoorLog").versions().highest());
        assertEquals(7, code.codec("RoofLog").versions().highest());
        assertThrows(RuntimeException.class, () -> code.codec("OldLog"));
        assertThat(compile("folders = {\"kafka\", \"fork\"}"))
                .hadErrorContaining("[SchemaNameTaken] " + Folders.withSlashes(folder) + "/fork/gatelog.json:1");
    }
}

package dev.wirecord.processor.problem;

import static dev.wirecord.processor.fixture.Sources.message;
import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The note about {@code @KafkaField} without a message considers the whole module. */
class FieldWithoutMessageTest {

    private static final JavaFileObject LINE =
            source("shop.Line", "public record Line(@KafkaField(versions = \"0+\") int count) {}");

    @TempDir
    private Path directory;

    @Test
    void doesNotFailAStrictBuild() {
        String log = new Workspace(directory).withOption("-Werror").compile(LINE);
        assertTrue(log.contains("[FieldWithoutMessage] Line"), log);
        assertTrue(Files.exists(directory.resolve("shop/Line.class")));
    }

    @Test
    void isNotPrintedBesideAStruct() {
        assertEquals(
                "", new Workspace(directory).compile(LINE, source("shop.Part", "@KafkaStruct record Part(int id) {}")));
    }

    @Test
    void isNotPrintedIfAnEarlierCompilationHadAMessage() {
        Workspace workspace = new Workspace(directory);
        assertEquals("", workspace.compile(LINE, message("shop.Bill", "int id")));
        assertEquals("", workspace.compile(LINE));
    }

    @Test
    void isNotPrintedForTestSources() throws IOException {
        assertEquals("", new Workspace(Files.createDirectory(directory.resolve("test-classes"))).compile(LINE));
    }
}

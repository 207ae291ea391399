package dev.wirecord.processor;

import static dev.wirecord.processor.fixture.Sources.message;
import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.processor.fixture.JavacErrors;
import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The option {@code wirecord.export} across compilations. The problem folders cover the text of its errors. */
class ExportTest {

    private static final JavaFileObject QUOTA = message("shop.Quota", "int size");
    private static final JavaFileObject WIDER_QUOTA = message("shop.Quota", "long size");
    private static final JavaFileObject ORDER = source("shop.Order", """
            /**
             * An order in €.
             *
             * @param lines the "ordered" items, 漢
             */
            @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+", name = "Purchase", adapters = dev.wirecord.type.MillisInstant.class)
            public record Order(List<Line> lines, Line gift, java.util.Map<String, java.math.BigDecimal> fees) {
                public record Line(java.time.Instant added) {}
                @KafkaRetired record Removed(@KafkaField(tag = 0, versions = "1+") int coupon) {}
            }
            """);

    @TempDir
    Path folder;

    private Path export;
    private Workspace main;

    @BeforeEach
    void createWorkspace() throws IOException {
        export = folder.resolve("build/schemas");
        main = workspace("classes");
    }

    private Workspace workspace(String name) throws IOException {
        return new Workspace(Files.createDirectories(folder.resolve(name))).withOption("-Awirecord.export=" + export);
    }

    private List<String> schemas() throws IOException {
        try (Stream<Path> files = Files.list(export)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".json"))
                    .sorted()
                    .toList();
        }
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }

    @Test
    void writesTheSchemaOfEachCodec() throws IOException {
        assertEquals("", main.compile(ORDER, QUOTA));

        assertEquals(List.of("Purchase.json", "Quota.json"), schemas());
        String text = Files.readString(export.resolve("Purchase.json"));
        assertEquals(
                SchemaPrinter.print(
                        CodecRegistry.load(main.classLoader()).codec("Purchase").schema()),
                text);
        assertContains("An order in €.", text);
    }

    @Test
    void rewritesOnlyChangedSchemas() throws IOException {
        assertEquals("", main.compile(ORDER, QUOTA));
        Path purchase = Files.setLastModifiedTime(export.resolve("Purchase.json"), FileTime.fromMillis(0));
        Path quota = export.resolve("Quota.json");
        Files.writeString(quota, Files.readString(quota).replace("\n", "\r\n"));

        assertEquals("", main.compile(WIDER_QUOTA));
        assertContains("int64", Files.readString(quota));
        assertEquals("", main.compile(ORDER, QUOTA));
        assertContains("int32", Files.readString(quota));
        assertEquals(FileTime.fromMillis(0), Files.getLastModifiedTime(purchase));
    }

    @Test
    void writesNothingIfTheCompilationFails() {
        assertContains(
                JavacErrors.BOOLEAN_AS_INT,
                main.compile(QUOTA, source("shop.Broken", "class Broken { int i = true; }")));
        assertContains("error", main.compile(QUOTA, message("shop.Broken", "char c")));
        assertFalse(Files.exists(export));
    }

    @Test
    void skipsOtherSourceSets() throws IOException {
        assertEquals("", workspace("target/test-classes").compile(ORDER));
        assertEquals("", main.compile(QUOTA));
        assertContains("[ExportSkipped]", workspace("jmh").with(main).compile(ORDER));
        assertEquals(List.of("Quota.json"), schemas());
    }

    @Test
    void keepsTheFileOfADeletedMessageAndFollowsAMovedOne() throws IOException {
        assertEquals("", main.compile(ORDER, QUOTA));
        assertEquals("", workspace("clean").compile(message("moved.Quota", "long size")));

        assertEquals(List.of("Purchase.json", "Quota.json"), schemas());
        assertContains("int64", Files.readString(export.resolve("Quota.json")));
    }

    @Test
    void skipsARetiredMessage() throws IOException {
        assertEquals("", main.compile(QUOTA, source("shop.OldRequest", """
                @KafkaMessage(type = MessageType.REQUEST, apiKey = 900, versions = "none", flexible = "none") record OldRequest() {}
                """)));
        assertEquals(List.of("Quota.json"), schemas());
    }

    @Test
    void keepsAnEditedFile() throws IOException {
        assertEquals("", main.compile(QUOTA));
        Path edited = Files.writeString(export.resolve("Quota.json"), "{}");

        assertContains("[ExportOverwrite]", main.compile(ORDER, WIDER_QUOTA));
        assertEquals("{}", Files.readString(edited));
        assertEquals(List.of("Quota.json"), schemas());
    }

    @Test
    void rejectsAnImportedFolder() throws IOException {
        assertEquals("", main.compile(QUOTA));
        Path info = Files.writeString(
                folder.resolve("package-info.java"),
                "@dev.wirecord.annotation.KafkaSchemas(folders = \"schemas\") package imported;");

        assertContains(
                "[ExportImported]",
                workspace("other")
                        .withOption("-Awirecord.schemas=" + export.getParent())
                        .compile(info));
    }

    @Test
    void rejectsTheNameOfAMessageFromAnEarlierCompilation() {
        assertEquals("", main.compile(QUOTA));
        assertContains("[ExportNameTaken]", main.compile(message("other.Quota", "long size")));
    }

    @Test
    void reportsADirectoryThatCannotBeCreated() throws IOException {
        // Permissions would not stop root.
        export = folder.resolve("x".repeat(300));
        assertContains("error: [ExportDirectory]", workspace("classes").compile(QUOTA));
    }
}

package dev.wirecord.processor;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static dev.wirecord.processor.fixture.Sources.message;
import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.Workspace;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Events and message adapters in builds with several compilations or packages. */
class EventBuildsTest {

    private static final JavaFileObject YEARS = source("app.Years", """
            final class Years {
                static byte toWire(java.time.Year year) { return (byte) year.getValue(); }
                static java.time.Year fromWire(byte wire) { return java.time.Year.of(wire); }
            }
            """);
    private static final JavaFileObject WINE =
            source("lib.Wine", "public record Wine(String name, java.time.Year year) {}");

    private static final String WITHOUT_LOCK = "@SuppressWarnings(\"wirecord\") ";

    @TempDir
    Path classes;

    private static JavaFileObject event(String name, String components) {
        return source(
                "app." + name,
                WITHOUT_LOCK
                        + "@KafkaEvent(byName = false, adapters = Years.class) public record %s(%s) {}"
                                .formatted(name, components));
    }

    @Test
    void defaultsAndAdaptersApplyToRecordsOfALibrary(@TempDir Path libraryClasses) {
        Workspace library = new Workspace(libraryClasses);
        Workspace app = new Workspace(classes).with(library);
        assertEquals("", library.compile(WINE));
        assertEquals("", app.compile(YEARS, event("Sold", "lib.Wine wine")));

        MessageCodec<?> codec = CodecRegistry.load(app.classLoader()).codec("Sold");
        assertEquals(
                "Sold[wine=Wine[name=null, year=7]]",
                codec.decodeWithVersion(HexFormat.of().parseHex("0001" + "01" + "00" + "010700" + "00" + "00"))
                        .toString());
    }

    @Test
    void anIncrementalBuildKeepsTheOtherEvents() {
        Workspace workspace = new Workspace(classes);
        assertEquals(
                "", workspace.compile(YEARS, event("Sold", "java.time.Year year"), message("app.Stock", "int id")));
        assertEquals("", workspace.compile(message("app.Stock", "int id, int count")));

        assertEquals(
                List.of("Sold", "Stock"),
                CodecRegistry.load(workspace.classLoader()).entries().stream()
                        .map(CodecEntry::name)
                        .toList());
    }

    @Test
    void aSealedEventHasAdaptersAndCasesInOtherFiles() {
        Workspace workspace = new Workspace(classes);
        assertEquals(
                "",
                workspace.compile(
                        YEARS,
                        source(
                                "app.Sale",
                                WITHOUT_LOCK
                                        + "@KafkaEvent(byName = false, adapters = Years.class) sealed interface Sale permits Sold, Rest {}"),
                        source("app.Sold", "@KafkaCode(0) record Sold(java.time.Year year) implements Sale {}"),
                        source(
                                "app.Rest",
                                "@KafkaUnknown record Rest(dev.wirecord.type.TaggedFields all) implements Sale {}")));
        assertEquals("", workspace.compile(message("app.Stock", "int id")));

        MessageCodec<?> codec = CodecRegistry.load(workspace.classLoader()).codec("Sale");
        assertEquals(
                "Sold[year=7]",
                codec.decodeWithVersion(HexFormat.of().parseHex("0001" + "010005" + "01" + "010700" + "00" + "00"))
                        .toString());
    }

    @Test
    void anAdapterMustBePublicOnlyIfABuilderInAnotherPackageCallsIt() {
        assertThat(Compilations.compile(YEARS, WINE, event("Sold", "lib.Wine wine")))
                .succeededWithoutWarnings();

        String log = new Workspace(classes).compile(YEARS, WINE, source("app.Sold", """
                @KafkaMessage(type = MessageType.DATA, versions = "0", adapters = Years.class)
                public record Sold(lib.Wine wine) {}
                """));
        assertTrue(log.contains("[RecordOutOfReach] Generated code cannot use Years, because it is not public"), log);
    }

    @Test
    void impliedNullsAreSilentInANullMarkedScope() {
        var compilation = Compilations.compiler(List.of())
                .withClasspath(Compilations.classPathWithJspecify())
                .withOptions(Compilations.withLockOption(Compilations.STRICT))
                .compile(source("app.Sold", """
                        @org.jspecify.annotations.NullMarked
                        @KafkaEvent(byName = false)
                        public record Sold(String name, Part part) {
                            @KafkaStruct record Part(@org.jspecify.annotations.Nullable String note) {}
                        }
                        """));

        assertEquals(List.of(), compilation.diagnostics());
        assertThat(compilation)
                .generatedSourceFile("app.SoldCodec")
                .contentsAsUtf8String()
                .contains("\"NullAway\"");
    }
}

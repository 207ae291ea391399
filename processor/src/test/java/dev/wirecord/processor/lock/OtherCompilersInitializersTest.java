package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.support.Page;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import org.eclipse.jdt.internal.compiler.tool.EclipseCompiler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new field must not lose its initializer where javac's trees are not available. */
@Tag("slow")
class OtherCompilersInitializersTest extends AdviceFixture {

    /** Compiles a class with Eclipse's compiler, and returns the log if that fails. */
    private String eclipse(boolean isByName, String fields) throws IOException {
        Path event = Files.writeString(
                Files.createDirectories(folder.resolve("shop")).resolve("Order.java"),
                "package shop; import dev.wirecord.annotation.*; @KafkaEvent(dropsUnknownFields = true, byName = "
                        + isByName + ") public class Order { public String id; " + fields + " }");
        String classPath =
                Compilations.classPath().stream().map(File::toString).collect(Collectors.joining(File.pathSeparator));
        String output = Files.createTempDirectory(folder, "output").toString();
        List<String> options =
                List.of("-source", "17", "-cp", classPath, "-d", output, "-s", output, "-Awirecord.lock=" + lock());
        JavaCompiler compiler = new EclipseCompiler();
        StringWriter log = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            var task = compiler.getTask(log, files, null, options, null, files.getJavaFileObjects(event.toFile()));
            task.setProcessors(Compilations.processors());
            return task.call() ? "" : log.toString();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | String tier                     | "STANDARD"
            false | @KafkaField(tag = 0) int parcels | 1
            """)
    void eclipseRejectsALostInitializer(boolean isByName, String field, String value) throws IOException {
        assertEquals("", eclipse(isByName, ""));

        String error = eclipse(isByName, field + " = " + value + ";");

        assertTrue(error.contains("[LockInitializerLost]"), error);
        assertEquals("", eclipse(isByName, Page.matches("`([^`]+)`", error).getLast() + " = " + value + ";"));
    }

    @Test
    void eclipseAcceptsInitializersThatChangeNothing() throws IOException {
        assertEquals("", eclipse(false, ""));

        assertEquals(
                "",
                eclipse(
                        false,
                        "@KafkaField(tag = 0) long a = 0L; @KafkaField(tag = 1) boolean b = false;"
                                + " @KafkaField(tag = 2) String c = null; @KafkaField(tag = 3) int d;"));
    }

    /** Compiles what Kotlin makes of a data class with an id and one more property, whose annotations its field has. */
    private String kotlin(String annotations, String type) throws IOException {
        String property = type.isEmpty()
                ? "public Order(String id) { this.id = id; }"
                : annotations + " public final " + type + " more; public Order(String id, " + type
                        + " more) { this.id = id; this.more = more; }";
        return clean("-proc:only")
                .compile(
                        source(
                                "shop.Order",
                                "@kotlin.Metadata @KafkaEvent(byName = true, dropsUnknownFields = true) public final class Order {"
                                        + " public final String id; " + property + " }"),
                        source("kotlin.Metadata", "public @interface Metadata {}"),
                        source("org.jetbrains.annotations.NotNull", "public @interface NotNull {}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                 | int                    | @KafkaField(defaultValue = "0")
            @org.jetbrains.annotations.NotNull | String                 | @KafkaField(nullable = "none")
            @org.jetbrains.annotations.NotNull | java.util.List<String> | @KafkaField(nullable = "none")
            """)
    void aKotlinPropertyThatCannotBeNullStatesItsOldValue(String annotation, String type, String advice)
            throws IOException {
        assertEquals("", kotlin("", ""));

        String error = errors(kotlin(annotation, type)).getFirst();

        assertTrue(error.contains("[LockInitializerLost]"), error);
        assertEquals(advice, Page.matches("`([^`]+)`", error).getLast());
        assertFalse(kotlin(advice + " " + annotation, type).contains("error"));
    }

    @Test
    void aNullableKotlinPropertyIsAccepted() throws IOException {
        assertEquals("", kotlin("", ""));

        assertFalse(kotlin("", "String").contains("error"));
    }
}

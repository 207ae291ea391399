package dev.wirecord.processor;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static dev.wirecord.processor.fixture.Sources.message;
import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.Compilation;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A missing type fails the build with one error: the compiler's if a source names it, and otherwise ours. */
class MissingTypesTest {

    private static final JavaFileObject ORDER = message("shop.Order", "model.Line line");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "record A(Set<String> x) {}",
                "record A(Set<String>[] x) {}",
                "record A(java.util.Map<String, ? extends Set<String>> x) {}",
                "record A(String x) { A(Set<String> other) { this(\"\"); } }",
                "record A(W x) { @KafkaValue public record W(Set<String> value) {} }",
                "class A { public String x; public Set<String> getOther() { return null; } }",
                "class A { public String x; public <T extends Set<T>> void setX(T x) {} }",
                "record A(@KafkaField(adapter = A.class) Thread x) { static Set<String> toWire(Thread x) { return null; } }",
            })
    void aForgottenImportGetsTheCompilersError(String declaration) {
        Compilation compilation = Compilations.compile(
                source("shop.A", "@SuppressWarnings(\"wirecord\") @KafkaEvent(byName = true) public " + declaration));

        assertThat(compilation).hadErrorContaining("symbol:   class Set");
        assertThat(compilation).hadErrorCount(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "record Line(money.Money price) {} | Order.line -> Line.price",
                "record Line(List<Part> parts) { public record Part(List<money.Money> fees) {} } | Order.line -> Line.parts -> Part.fees",
                "class Line extends money.Money {} | Order.line -> Line",
                "record Line(@KafkaField(adapter = money.Money.class) String price) {} | Order.line -> Line.price",
                "record Line(@KafkaField(adapter = Line.class) String price) { public static money.Money toWire(String s) { return null; } } | Order.line -> Line.price -> Line.toWire",
            })
    void aTypeThatOnlyALibraryNamesIsReportedWithItsPath(String line, String path) throws IOException {
        String log = withoutMoney(line)
                .compile(source("shop.Order", "@KafkaEvent(byName = false) public record Order(model.Line line) {}"));

        assertTrue(log.contains("error: [MissingType] Order gets no codec, because money.Money is not"), log);
        assertTrue(log.contains("is needed by " + path + ". "), log);
        assertTrue(log.contains("Order.java:") && log.strip().endsWith("1 error"), log);
    }

    @Test
    void theCauseIsReportedBesideAMissingCodec() throws IOException {
        String log = withoutMoney("record Line(money.Money price) {}")
                .compile(ORDER, source("shop.User", "class User { OrderCodec codec; }"));

        assertTrue(log.contains("[MissingType]") && log.contains("symbol:   class OrderCodec"), log);
    }

    @Test
    void aLoneStructAndProcessingOnlyStillCompile() throws IOException {
        Workspace workspace = withoutMoney("record Line(money.Money price) {}");

        assertEquals("", workspace.compile(source("shop.Cart", "@KafkaStruct public record Cart(model.Line line) {}")));
        assertEquals("", workspace.withOption("-proc:only").compile(ORDER));
    }

    @Test
    void anEarlierMessageDoesNotLeaveTheProviderSilently() throws IOException {
        Path classes = Files.createDirectory(directory.resolve("classes"));
        Workspace workspace = new Workspace(classes);
        assertEquals("", workspace.compile(ORDER, source("model.Line", "public record Line(int id) {}")));
        Files.delete(classes.resolve("model/Line.class"));

        String log = workspace.compile(message("shop.Ping", "int id"));

        assertTrue(log.contains("[MissingType] shop.Order: Order gets no codec, because model.Line is not"), log);
        assertFalse(Files.exists(classes.resolve("shop/Ping.class")));
    }

    /** Returns a workspace that has the library with {@code model.Line}, but not that library's dependency. */
    private Workspace withoutMoney(String line) throws IOException {
        Workspace money = workspace("money").withOption("-proc:none");
        Workspace model = workspace("model").with(money).withOption("-proc:none");
        assertEquals("", money.compile(source("money.Money", "public class Money {}")));
        assertEquals("", model.compile(source("model.Line", "public " + line)));
        return workspace("shop").with(model);
    }

    private Workspace workspace(String name) throws IOException {
        return new Workspace(Files.createDirectory(directory.resolve(name)));
    }
}

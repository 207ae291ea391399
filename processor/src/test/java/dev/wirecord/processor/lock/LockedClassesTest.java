package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.Workspace;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.eclipse.jdt.internal.compiler.tool.EclipseCompiler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Edits of classes and their superclasses under the wire lock. */
@Tag("slow")
class LockedClassesTest extends LockFixture {

    private static JavaFileObject base(String members) {
        return source("lib.Base", "public abstract class Base { " + members + " }");
    }

    private static JavaFileObject event(String name, String members) {
        return source(
                "shop." + name,
                "@KafkaEvent(byName = false) public class " + name + " extends lib.Base { " + members + " }");
    }

    @Test
    void reorderingFieldsAndMovingThemToASuperclassChangesNothing() throws IOException {
        assertCompiles(clean(), base(""), event("Order", "String to; String from;"));
        String released = Files.readString(lock());

        assertCompiles(clean(), base(""), event("Order", "String from; String to;"));
        assertCompiles(clean(), base("public String to;"), event("Order", "String from;"));

        assertEquals(released, Files.readString(lock()));
    }

    @Test
    void aRenamedFieldMustKeepItsName() throws IOException {
        assertCompiles(clean(), base(""), event("Order", "String from; String to;"));
        String released = Files.readString(lock());

        // By position, target would read what was stored as from.
        assertRejected(
                "write `@KafkaField(name = \"From\")` on the renamed field",
                clean(),
                base(""),
                event("Order", "String theSource; String target;"));
        assertCompiles(
                clean(),
                base(""),
                event(
                        "Order",
                        "@KafkaField(name = \"From\") String theSource; @KafkaField(name = \"To\") String target;"));

        assertEquals(released, Files.readString(lock()));
    }

    @Test
    void aFieldIsRetiredWithoutAPosition() throws IOException {
        assertCompiles(clean(), base("public String b;"), event("Order", "String a; String c;"));

        assertRejected(
                "declare `@KafkaRetired record Retired(String b) {}`",
                clean(),
                base(""),
                event("Order", "String a; String c;"));
        assertCompiles(
                clean(),
                base("@KafkaRetired record Retired(" + CONFIRMED + "String b) {}"),
                event("Order", "String a; String c;"));
    }

    @Test
    void aSuperclassIsAdvisedATagThatIsFreeInAllSubclasses() throws IOException {
        JavaFileObject order = event("Order", "@KafkaField(tag = 0) int a; @KafkaField(tag = 1) int b;");
        JavaFileObject refund = event("Refund", "int c;");
        String unknown = "public TaggedFields unknown;";
        assertCompiles(clean(), base(unknown), order, refund);

        String log = clean().compile(base(unknown + "public int tenant;"), order, refund);

        assertEquals(
                List.of(true),
                log.lines()
                        .filter(line -> line.contains("[LockFieldNew]"))
                        .map(line -> line.contains("Write `@KafkaField(tag = 1557602) int tenant`"))
                        .toList(),
                log);
        assertCompiles(clean(), base(unknown + "@KafkaField(tag = 1557602) public int tenant;"), order, refund);
    }

    @Test
    void editingOnlyASuperclassIsChecked() throws IOException {
        Workspace classes = clean();
        assertCompiles(classes, base("public String id;"), event("Order", "int count;"));

        assertRejected("[LockFieldNew]", classes, base("public String id; public int tenant;"));
    }

    @Test
    void editingASuperclassInAnotherModuleIsChecked() throws IOException {
        String accessors = "public String getId() { return id; } public void setId(String id) { this.id = id; }";
        assertCompiles(clean().with(library("private String id;" + accessors)), event("Order", ""));

        assertRejected(
                "[LockFieldChanged]",
                clean().with(library("@KafkaField(tag = 0) private String id;" + accessors)),
                event("Order", ""));
        assertRejected(
                "[ClassFieldUnreadable] lib.Base: secret",
                clean().with(library("private String id, secret;" + accessors)),
                event("Order", ""));
    }

    @Test
    void aConstructorWithoutParameterNamesIsNotMatchedByPosition() throws IOException {
        JavaFileObject pair = source(
                "lib.Pair",
                "public final class Pair { public final String a, b; public Pair(String b, String a) { this.a = a; this.b = b; } }");
        JavaFileObject event =
                source("shop.Order", "@KafkaEvent(byName = false) public record Order(lib.Pair pair) {}");
        Workspace unnamed = new Workspace(Files.createTempDirectory(folder, "library"));
        Workspace named = new Workspace(Files.createTempDirectory(folder, "library")).withOption("-parameters");
        assertCompiles(unnamed, pair);
        assertCompiles(named, pair);

        assertRejected("compile it with `-parameters`", clean().with(unnamed), event);
        Workspace classes = clean().with(named);
        assertCompiles(classes, event);
        assertTrue(classes.generated().contains("OrderCodec.java"), classes.generated());
    }

    /** Eclipse's compiler sorts the members of a class file. */
    @Test
    void eclipseGeneratesTheCodecOfJavac() throws IOException {
        Workspace library = new Workspace(Files.createDirectory(folder.resolve("library"))).withOption("-g");
        assertCompiles(
                library,
                base(
                        "private String to; public String getTo() { return to; } public void setTo(String to) { this.to = to; } @KafkaField(name = \"Zone\") public String from; private transient int hash;"),
                source(
                        "lib.Pair",
                        "public final class Pair { public final String b, a; public Pair(String b, String a) { this.a = a; this.b = b; } }"));
        Path event = Files.writeString(
                Files.createDirectory(folder.resolve("shop")).resolve("Order.java"),
                "package shop; @dev.wirecord.annotation.KafkaEvent(byName = false) public class Order extends lib.Base { public lib.Pair pair; }");
        String classPath = Stream.concat(
                        Compilations.classPath().stream(),
                        Stream.of(folder.resolve("library").toFile()))
                .map(File::toString)
                .collect(Collectors.joining(File.pathSeparator));
        List<String> codecs = new ArrayList<>();

        for (JavaCompiler compiler : List.of(ToolProvider.getSystemJavaCompiler(), new EclipseCompiler())) {
            Path output = Files.createTempDirectory(folder, "output");
            StringWriter log = new StringWriter();
            List<String> options = List.of(
                    "-source",
                    "17",
                    "-cp",
                    classPath,
                    "-d",
                    output.toString(),
                    "-s",
                    output.toString(),
                    "-Awirecord.lock=" + lock());
            try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
                var task = compiler.getTask(log, files, null, options, null, files.getJavaFileObjects(event.toFile()));
                task.setProcessors(Compilations.processors());
                assertTrue(task.call(), log::toString);
            }
            codecs.add(Files.readString(output.resolve("shop/OrderCodec.java")));
        }

        assertTrue(codecs.get(0).contains("new Pair(b, a)"), codecs.get(0));
        assertEquals(codecs.get(0), codecs.get(1));
    }

    private Workspace library(String members) throws IOException {
        Workspace library = new Workspace(Files.createTempDirectory(folder, "library"));
        assertCompiles(library, base(members));
        return library;
    }
}

package dev.wirecord.processor;

import static dev.wirecord.processor.fixture.Sources.message;
import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.Compilation;
import com.google.testing.compile.Compiler;
import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.JavacErrors;
import dev.wirecord.processor.fixture.Workspace;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.annotation.processing.Processor;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A record keeps a builder or index that Wirecord did not generate. */
@Tag("slow")
class ExistingBuildersTest {

    private static final File CORE_JAR = new File("target/record-builder/record-builder-core.jar");

    private static final JavaFileObject BILL = message("shop.Bill", "List<Item> items");
    private static final JavaFileObject ITEM =
            source("shop.Item", "public record Item(@KafkaField(mapKey = true) int id) {}");
    private static final JavaFileObject INVALID = message("shop.Invalid", "java.util.Locale locale");
    private static final JavaFileObject IMPORTS =
            source("other.Use", "import shop.BillBuilder; import shop.ItemIndex; class Use {}");

    @ParameterizedTest
    @ValueSource(strings = {"BillBuilder", "ItemBuilder", "ItemIndex"})
    void keepsAHandWrittenClassInFullAndIncrementalBuilds(String name, @TempDir Path classes) {
        Workspace workspace = new Workspace(classes);
        assertEquals("", workspace.compile(BILL, ITEM, source("shop." + name, "public final class " + name + " {}")));
        assertEquals("", workspace.compile(BILL, ITEM));
        List<String> expected = new ArrayList<>(List.of(
                "BillBuilder.java", "BillCodec.java", "BillCodecProvider.java", "ItemBuilder.java", "ItemIndex.java"));
        expected.remove(name + ".java");
        assertEquals(expected.toString(), workspace.generated());
    }

    @Test
    void keepsABuilderOnTheClassPathAndShadowsAnUnrelatedClass(@TempDir Path jar, @TempDir Path classes) {
        Workspace library = new Workspace(jar);
        assertEquals(
                "",
                library.compile(
                        ITEM,
                        // Without any message or struct, the library would get a note.
                        source("shop.Other", "@KafkaStruct record Other(int id) {}"),
                        source("shop.BillBuilder", "class BillBuilder {}"),
                        source("shop.ItemBuilder", "class ItemBuilder { Item build() { return new Item(1); } }")));
        Workspace workspace = new Workspace(classes).with(library);
        assertEquals("", workspace.compile(BILL, ITEM));
        assertTrue(workspace.generated().contains("BillBuilder"));
        assertFalse(workspace.generated().contains("ItemBuilder"));
    }

    @Test
    void regeneratesItsOwnBuilderAndIndex(@TempDir Path classes) {
        Workspace workspace = new Workspace(classes);
        assertEquals(
                "",
                workspace.compile(
                        message(
                                "shop.Bill",
                                "Item change, int from, int build, int Upper, float dev, TaggedFields rest"),
                        ITEM));
        assertEquals(
                "",
                workspace.compile(
                        BILL,
                        source("shop.Item", "public record Item(@KafkaField(mapKey = true) String sku) {}"),
                        use(
                                "new BillBuilder().items(null), new ItemBuilder().sku(null), ItemIndex.of(null).find(\"a\")")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "class PartBuilder { public static PartBuilder from(Part part) { return null; } }",
                "public class PartBuilder { public static PartBuilder from(Part part) throws Exception { return null; } }"
            })
    void ignoresACopyMethodThatItCannotCall(String builder) {
        assertEquals(
                List.of(),
                Compilations.compile(
                                message("shop.Bill", "other.Part part"),
                                source("other.Part", "public record Part(int id) {}"),
                                source("other.PartBuilder", builder))
                        .diagnostics());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"@RecordBuilder", "@RecordBuilderFull", "@RecordBuilder.Include(Item.class) class Config {}"})
    void keepsTheBuildersOfRecordBuilder(String annotation) {
        compileInBothOrders(
                annotated("Bill", """
                        @RecordBuilder @KafkaMessage(type = MessageType.DATA, versions = "0")
                        public record Bill(Item item) implements BillBuilder.With {}
                        """),
                annotated("Item", annotation + " public record Item(@KafkaField(mapKey = true) int id) {}"),
                message("shop.Order", "Bill bill"),
                use(
                        "BillBuilder.builder(), ItemBuilder.builder(), new OrderBuilder(), BillCodec.class, ItemIndex.class"));
    }

    @Test
    void keepsABuilderRequestedByAnotherClass() {
        compileInBothOrders(
                BILL,
                ITEM,
                annotated("Config", "@RecordBuilder.Include(Item.class) class Config {}"),
                use("ItemBuilder.builder(), new BillBuilder()"));
    }

    @Test
    void generatesBuildersWhoseNamesRecordBuilderLeavesFree() {
        compileInBothOrders(
                annotated("Bill", """
                        @RecordBuilder @RecordBuilder.Options(suffix = "Maker")
                        @KafkaMessage(type = MessageType.DATA, versions = "0")
                        public record Bill(Line line) {
                            @RecordBuilder public record Line(int id) {}
                        }
                        """),
                use(
                        "BillMaker.builder(), BillLineBuilder.builder(), BillBuilder.change(new Bill_LineBuilder().build())"));
    }

    @Test
    void generatesADeferredBuilderWhenNoProcessorWritesAnythingElse() {
        compileInBothOrders(
                source("shop.Audited", "@interface Audited {}"),
                source("shop.Item", "@Audited @KafkaStruct public record Item(int id) {}"),
                source("other.Use", "import shop.ItemBuilder; class Use { ItemBuilder builder; }"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"json.Include", "lombok.Builder"})
    void anErrorIsTheOnlyDiagnosticDespiteAnUnrelatedAnnotation(String annotation) {
        Compilation compilation = Compilations.compiler(List.of())
                .compile(
                        source(annotation, "public @interface " + annotation.replaceFirst(".*\\.", "") + " {}"),
                        source("shop.Dto", "@" + annotation + " record Dto(int id) {}"),
                        INVALID,
                        BILL,
                        ITEM,
                        IMPORTS);

        assertEquals(List.of("[UnsupportedType]"), problems(compilation));
    }

    @Test
    void anErrorOfTheImporterIsTheOnlyDiagnosticToo() {
        Compilation compilation = Compilations.compiler(List.of())
                .compile(
                        source("shop.Dto", "@interface Audited {} @Audited record Dto(int id) {}"),
                        JavaFileObjects.forSourceString(
                                "fork.package-info", "@dev.wirecord.annotation.KafkaSchemas package fork;"),
                        BILL,
                        ITEM,
                        IMPORTS);

        assertEquals(List.of("[SchemaFolderUnnamed]"), problems(compilation));
    }

    @Test
    void afterAnErrorAnEventGetsItsBuilderWhileAnotherMessageWaits() {
        Compilation compilation = Compilations.compiler(List.of())
                .compile(
                        source("shop.Bill", "@KafkaEvent(byName = false) public record Bill(List<Item> items) {}"),
                        message("shop.Waiting", "Missing missing"),
                        INVALID,
                        ITEM,
                        IMPORTS);

        assertEquals(List.of("[UnsupportedType]", JavacErrors.MISSING_SYMBOL), problems(compilation));
    }

    @ParameterizedTest
    @ValueSource(strings = {"@RecordBuilder", "@Template"})
    void afterAnErrorRecordBuilderStillGetsItsClassName(String annotation, @TempDir Path library) {
        // In a library, so that only the meta-annotation reveals the template.
        Workspace templates = new Workspace(library).with(new Workspace(CORE_JAR.toPath()));
        assertEquals(
                "",
                templates.compile(annotated(
                        "Template",
                        "@RecordBuilder.Template(options = @RecordBuilder.Options) @interface Template {}")));

        compileInBothOrders(
                List.of("[UnsupportedType]"),
                List.of(library.toFile()),
                annotated("Item", annotation + " @KafkaStruct public record Item(int id) {}"),
                INVALID);
    }

    /** Returns the id of each diagnostic, or the first line of one without an id, in alphabetical order. */
    private static List<String> problems(Compilation compilation) {
        return compilation.diagnostics().stream()
                .map(each -> each.getMessage(Locale.getDefault()).replaceFirst("(?s)((?<=]) |\\R).*", ""))
                .sorted()
                .toList();
    }

    private static JavaFileObject annotated(String name, String text) {
        return source("shop." + name, "import io.soabase.recordbuilder.core.*;\n" + text);
    }

    private static JavaFileObject use(String expressions) {
        return source("shop.Use", "class Use { Object[] all = {" + expressions + "}; }");
    }

    private static void compileInBothOrders(JavaFileObject... sources) {
        compileInBothOrders(List.of(), List.of(), sources);
    }

    private static void compileInBothOrders(List<String> expected, List<File> libraries, JavaFileObject... sources) {
        File processor = new File("target/record-builder/record-builder-processor.jar");
        List<File> classPath = new ArrayList<>(Compilations.classPath());
        classPath.add(CORE_JAR);
        classPath.addAll(libraries);
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {CORE_JAR.toURI().toURL(), processor.toURI().toURL()})) {
            Class<? extends Processor> recordBuilder = loader.loadClass(
                            "io.soabase.recordbuilder.processor.RecordBuilderProcessor")
                    .asSubclass(Processor.class);
            for (int position : List.of(0, Compilations.processors().size())) {
                List<Processor> processors = new ArrayList<>(Compilations.processors());
                processors.add(position, recordBuilder.getConstructor().newInstance());
                Compilation compilation = Compiler.javac()
                        .withProcessors(processors)
                        .withClasspath(classPath)
                        .withOptions("-Xlint:all,-processing", "-Werror")
                        .compile(sources);
                assertEquals(expected, problems(compilation), compilation.diagnostics()::toString);
            }
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load RecordBuilder; run mvn generate-test-resources", e);
        }
    }
}

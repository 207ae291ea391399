package dev.wirecord.processor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.processor.compilation.ClassOutput;
import dev.wirecord.processor.fixture.JavacErrors;
import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Copies, renames, moves and deletes a message, and then compiles none of the others. */
@Tag("slow")
class PartialBuildsTest {

    private static final String HEADER = "package shop; import dev.wirecord.annotation.*;\n";

    @TempDir
    private Path root;

    private Path classes;
    private Workspace app;

    @BeforeEach
    void compileTwoRequests() throws IOException {
        Files.createDirectories(root.resolve("src/shop"));
        classes = Files.createDirectory(root.resolve("classes"));
        app = workspace(classes).withOption("-Awirecord.lock=" + root.resolve("wire.lock"));
        assertEquals("", app.compile(backdate(request("GetRequest", 1001)), backdate(request("PutRequest", 1002))));
    }

    @Test
    void aCopyCannotTakeTheKeyOfItsOriginal() throws IOException {
        String lock = Files.readString(root.resolve("wire.lock"));

        String log = app.compile(request("AddRequest", 1001));

        assertTrue(log.contains("AddRequest.java:2: error: [ApiKeyTaken] API key 1001"), log);
        assertTrue(log.contains("If you have excluded GetRequest from compilation, clean the build"), log);
        assertTrue(log.contains("1 error"), log);
        assertEquals(lock, Files.readString(root.resolve("wire.lock")));
        assertEquals("", app.compile(request("AddRequest", 1003)));
        assertRegistry("AddRequest", "GetRequest", "PutRequest");
    }

    @Test
    void aCleanBuildAcceptsTheKeyOfAnExcludedOriginal() throws IOException {
        assertTrue(app.compile(write("AddRequest", renamed("AddRequest"))).contains("[ApiKeyTaken]"));

        app = workspace(Files.createDirectory(root.resolve("clean")))
                .withOption("-Awirecord.lock=" + root.resolve("wire.lock"));

        assertRenamed(app.compile(source("AddRequest"), source("PutRequest")));
        assertRegistry("AddRequest", "PutRequest");
    }

    @Test
    void onlyAFileThatMavenHasExcludedBeforeReplacesTheOriginal() throws IOException {
        assertTrue(app.compile(backdate(request("AddRequest", 1001))).contains("[ApiKeyTaken]"));
        app.withOption("-sourcepath").withOption(root.resolve("src").toString());
        assertTrue(app.compile(write("AddRequest", renamed("AddRequest"))).contains("[ApiKeyTaken]"));

        assertRenamed(app.compile(backdate(source("AddRequest"))));

        assertRegistry("AddRequest", "PutRequest");
    }

    @Test
    void aRenameWithinAFileKeepsTheKeyOverCachedClasses() throws IOException {
        app.withOption("-Xlint:-auxiliaryclass");

        assertRenamed(app.compile(backdate(write("GetRequest", renamed("FindRequest")))));

        assertRegistry("FindRequest", "PutRequest");
    }

    @Test
    void aRequestThatIsCommentedOutGivesUpItsKey() throws IOException {
        assertRenamed(app.compile(
                write("GetRequest", "// " + declaration("GetRequest", 1001)),
                write("FindRequest", renamed("FindRequest"))));

        assertRegistry("FindRequest", "PutRequest");
    }

    @Test
    void aRenamedSchemaKeepsItsKey() throws IOException {
        Path schemas = Files.createDirectory(root.resolve("schemas"));
        Path importer =
                Files.writeString(source("package-info"), "@dev.wirecord.annotation.KafkaSchemas package shop;");
        app = workspace(classes).withOption("-Awirecord.schemas=" + schemas);
        for (String name : List.of("OldRecord", "NewRecord")) {
            Files.deleteIfExists(schemas.resolve("OldRecord.json"));
            Files.writeString(schemas.resolve(name + ".json"), """
                    {"name": "%s", "type": "metadata", "apiKey": 7, "validVersions": "0", "flexibleVersions": "0+", "fields": []}
                    """.formatted(name));
            assertEquals("", app.compile(importer));
        }

        assertRegistry("GetRequest", "NewRecord", "PutRequest");
    }

    @Test
    void anyCompilationThatSucceedsUnlistsADeletedMessage() throws IOException {
        delete("GetRequest");

        assertTrue(app.compile(write("Main", "class Main { GetRequest last; }")).contains(JavacErrors.MISSING_SYMBOL));
        assertRegistry("GetRequest", "PutRequest");

        assertEquals("", app.compile(unrelated()));
        assertRegistry("PutRequest");
    }

    @Test
    void aRecordWithoutItsAnnotationIsUnlisted() throws IOException {
        delete("PutRequest");

        assertEquals("", workspace(classes).compile(write("PutRequest", "record PutRequest(int id) {}")));

        assertRegistry("GetRequest");
    }

    /** Both modules name their provider after that message. */
    @Test
    void aMovedMessageGetsTheGeneratedClassesOfItsNewModule() throws IOException {
        Workspace api = workspace(Files.createDirectory(root.resolve("api")));
        assertEquals("", api.compile(source("GetRequest")));
        delete("GetRequest");

        assertEquals(
                "", app.with(api).compile(write("Main", "class Main { Object codec = GetRequestCodec.INSTANCE; }")));

        assertRegistry("GetRequest", "PutRequest");
        assertClasses("shop", "GetRequest*");
    }

    @Test
    void aRemovedMessageKeepsItsGeneratedClassesUntilABuildSucceeds() throws IOException {
        delete("GetRequest");

        String log = workspace(classes)
                .compile(write("PutRequest", declaration("PutRequest", 1002) + " class Typo { int i = j; }"));

        assertTrue(log.contains(JavacErrors.MISSING_SYMBOL), log);
        assertClasses("shop", "GetRequest{Builder,Codec}.class", "GetRequestBuilder", "GetRequestCodec");

        assertEquals("", workspace(classes).compile(request("PutRequest", 1002)));
        assertClasses("shop", "GetRequest*");
        assertRegistry("PutRequest");
    }

    /** sbt restores the old classes after a failure, and compiles nothing after the undo. The first request names the provider. */
    @ParameterizedTest
    @CsvSource({"PutRequest, 1002, GetRequest, 1001", "GetRequest, 1001, PutRequest, 1002"})
    void aRenameThatFailsAndIsUndoneKeepsTheCodec(String name, int key, String other, int otherKey) throws IOException {
        app = workspace(classes);
        assertEquals("", app.compile(withoutPath(name, key), withoutPath(other, otherKey)));
        Path classFile = classes.resolve("shop/" + name + ".class");
        Path backup = Files.move(classFile, root.resolve("backup"));

        String log = app.compile(
                withoutPath("Main", "class Main { Object first = new " + name + "(7); }"),
                withoutPath("StoreRequest", key));
        assertTrue(log.contains(JavacErrors.MISSING_SYMBOL), log);
        Files.move(backup, classFile);

        assertDecodes(name, key);
        assertEquals("", app.compile(withoutPath(other, otherKey)));
        assertDecodes(name, key);
        assertRegistry("GetRequest", "PutRequest");
    }

    /** The new name also gets a new key, so that the lock misses the old message. */
    @ParameterizedTest
    @CsvSource({"PutRequest, 1002", "GetRequest, 1001"})
    void aRenameThatTheLockRejectsAndIsUndoneKeepsTheCodec(String name, int key) throws IOException {
        assertEquals("", app.compile(withoutPath("GetRequest", 1001), withoutPath("PutRequest", 1002)));
        Path classFile = classes.resolve("shop/" + name + ".class");
        Path backup = Files.move(classFile, root.resolve("backup"));

        String log = app.compile(withoutPath("StoreRequest", 1003));
        assertTrue(log.contains("[LockMessageGone]"), log);
        Files.move(backup, classFile);

        assertDecodes(name, key);
        assertRegistry("GetRequest", "PutRequest");
    }

    @Test
    void aMovedMessageLosesItsGeneratedClassesAlthoughTheIndexHasNoSourcePaths() throws IOException {
        app = workspace(classes);
        assertEquals("", app.compile(withoutPath("GetRequest", 1001), withoutPath("PutRequest", 1002)));
        Workspace api = workspace(Files.createDirectory(root.resolve("api")));
        assertEquals("", api.compile(withoutPath("GetRequest", 1001)));
        delete("GetRequest");

        assertEquals("", app.with(api).compile(withoutPath("PutRequest", 1002)));

        assertClasses("shop", "GetRequest*");
        assertDecodes("GetRequest", 1001);
    }

    @Test
    void theCodecOfAClassInAnotherDirectorySurvivesASecondCompilation() throws IOException {
        Workspace library =
                workspace(Files.createDirectory(root.resolve("library"))).withOption("-proc:none");
        assertEquals("", library.compile(request("AddRequest", 1003)));
        app = workspace(classes).with(library);
        assertEquals("", app.processClass("shop.AddRequest"));

        assertEquals("", app.compile(source("PutRequest")));

        assertClasses("shop", "AddRequestCodec.class", "AddRequestCodec");
    }

    @Test
    void aMessageThatIsCutButNotYetPastedLosesAllGeneratedClasses() throws IOException {
        String line = "{ record Line(@KafkaField(mapKey = true) int id) {} }";
        String cart =
                "@KafkaMessage(type = MessageType.DATA, versions = \"0\") record Cart(java.util.List<Line> lines) ";
        assertEquals("", app.compile(write("Cart", cart + line)));
        assertTrue(Files.exists(classes.resolve("shop/Cart_LineBuilder.class")));
        assertTrue(Files.exists(classes.resolve("shop/Cart_LineIndex.class")));
        delete("Cart");
        Files.delete(classes.resolve("shop/Cart$Line.class"));

        assertEquals("", app.compile(unrelated()));

        assertClasses("shop", "Cart*");
        assertRegistry("GetRequest", "PutRequest");
    }

    @Test
    void aMessageInTheUnnamedPackageLosesItsGeneratedClasses() throws IOException {
        Path source = Files.writeString(
                root.resolve("src/AnyRequest.java"),
                "import dev.wirecord.annotation.*;" + declaration("AnyRequest", 1003));
        assertEquals("", app.compile(source));
        Files.delete(source);
        Files.delete(classes.resolve("AnyRequest.class"));

        assertEquals("", app.compile(unrelated()));

        assertClasses("", "AnyRequest*");
    }

    @Test
    void aNestedMessageLosesItsGeneratedClassesAlthoughItsFileIsCompiled() throws IOException {
        assertEquals("", app.compile(write("Api", "class Api { " + declaration("AnyRequest", 1003) + " }")));
        Files.delete(classes.resolve("shop/Api$AnyRequest.class"));

        assertEquals("", app.compile(write("Api", "class Api {}")));

        assertClasses("shop", "Api*", "Api");
    }

    @Test
    void aHandWrittenBuilderStaysAlthoughADependencyHasAGeneratedOne() throws IOException {
        assertEquals(
                "", app.compile(request("AddRequest", 1003), write("AddRequestBuilder", "class AddRequestBuilder {}")));
        Workspace api = workspace(Files.createDirectory(root.resolve("api")));
        assertEquals("", api.compile(source("AddRequest")));
        delete("AddRequest");

        // The output comes last on the class path, so the compiler sees only the dependency's builder.
        assertEquals("", app.withoutOutputOnClassPath().with(api).with(app).compile(unrelated()));

        assertClasses("shop", "AddRequest*", "AddRequestBuilder");
    }

    @Test
    void theGeneratedClassesOfTypesWithSimilarNamesStay() throws IOException {
        Path schemas = Files.createDirectory(root.resolve("schemas"));
        Files.writeString(schemas.resolve("GetRequestIndex.json"), """
                {"name": "GetRequestIndex", "type": "data", "validVersions": "0", "flexibleVersions": "0+", "fields": []}
                """);
        app = workspace(classes).withOption("-Awirecord.schemas=" + schemas);
        assertEquals(
                "",
                app.compile(
                        Files.writeString(
                                source("package-info"), "@dev.wirecord.annotation.KafkaSchemas package shop;"),
                        write("GetRequest_Part", "@KafkaStruct record GetRequest_Part(int id) {}")));
        delete("GetRequest");

        assertEquals("", app.compile(unrelated()));

        assertClasses("shop", "GetRequest_*", "GetRequest_Part", "GetRequest_PartBuilder");
        assertClasses("shop", "GetRequest{Codec,Index}.class", "GetRequestIndex");
    }

    @Test
    void aProviderThatIsWrittenAgainKeepsTheNameOfADeletedMessage() throws IOException {
        delete("GetRequest");

        assertEquals(
                "",
                app.withOption("-Awirecord.provider=shop.GetRequestCodecProvider")
                        .compile(unrelated()));

        assertClasses("shop", "GetRequest*", "GetRequestCodecProvider");
        assertRegistry("PutRequest");
    }

    @Test
    void aRecordThatOnlyLosesItsAnnotationKeepsItsBuilder() throws IOException {
        delete("GetRequest");

        assertEquals("", workspace(classes).compile(write("GetRequest", "record GetRequest(int id) {}")));

        assertTrue(Files.exists(classes.resolve("shop/GetRequestBuilder.class")));
    }

    @Test
    void aFailedBuildKeepsTheBuilderOfARecordThatItCompiles() throws IOException {
        delete("GetRequest");

        String log = workspace(classes)
                .compile(write("GetRequest", "record GetRequest(int id) { static int i = j; }"), source("PutRequest"));

        assertTrue(log.contains(JavacErrors.MISSING_SYMBOL), log);
        assertTrue(Files.exists(classes.resolve("shop/GetRequestBuilder.class")));
    }

    @Test
    void theLastMessageTakesItsProviderOutOfAServiceFileThatTheCompilerDoesNotSee() throws IOException {
        delete("GetRequest");
        delete("PutRequest");

        assertEquals("", workspace(classes).withoutOutputOnClassPath().compile(unrelated()));

        assertRegistry();
    }

    @Test
    void theLastMessageTakesTheServiceFileWithIt() throws IOException {
        delete("GetRequest");
        delete("PutRequest");

        assertEquals("", app.compile(unrelated()));

        assertRegistry();
        assertFalse(Files.exists(classes.resolve(ClassOutput.SERVICE)));
    }

    @Test
    void aHandWrittenProviderOutlastsTheLastMessage() throws IOException {
        delete("GetRequest");
        delete("PutRequest");
        Path service = Files.writeString(classes.resolve(ClassOutput.SERVICE), "shop.Codecs\n");

        assertEquals(
                "",
                app.compile(write("Codecs", "abstract class Codecs implements dev.wirecord.codec.CodecProvider {}")));

        assertEquals("shop.Codecs\n", Files.readString(service));
    }

    @Test
    void nothingChangesUnlessTheCompilerSeesEveryRemainingMessage() throws IOException {
        Workspace plain = workspace(classes).withoutOutputOnClassPath();
        assertEquals("", plain.compile(unrelated()));
        assertRegistry("GetRequest", "PutRequest");

        delete("GetRequest");

        assertEquals("", plain.compile(unrelated()));
        assertRegistry("GetRequest", "PutRequest");
    }

    @Test
    void processingOnlyKeepsTheProviderThatHasAClass() throws IOException {
        delete("GetRequest");

        assertEquals("", workspace(classes).withOption("-proc:only").compile(unrelated()));

        assertRegistry("GetRequest", "PutRequest");
    }

    @Test
    void aMessageThatWasOnlyProcessedStaysListed() throws IOException {
        Path output = Files.createDirectory(root.resolve("processed"));
        assertEquals("", workspace(output).withOption("-proc:only").compile(source("GetRequest")));

        assertEquals("", workspace(output).compile(unrelated()));

        assertEquals("shop.GetRequestCodecProvider\n", Files.readString(output.resolve(ClassOutput.SERVICE)));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // Creating a symbolic link needs a privilege there.
    void anOutputDirectoryBehindASymbolicLinkKeepsItsMessages() throws IOException {
        Path link =
                Files.createSymbolicLink(root.resolve("target"), Files.createDirectories(root.resolve("fast/disk")));
        classes = Files.createDirectory(link.resolve("classes"));
        app = workspace(classes).withUnresolvedLinks();
        assertEquals("", app.compile(source("GetRequest"), source("PutRequest")));

        assertEquals("", app.compile(request("AddRequest", 1003)));
        assertRegistry("AddRequest", "GetRequest", "PutRequest");

        delete("GetRequest");
        assertEquals("", app.compile(unrelated()));
        assertRegistry("AddRequest", "PutRequest");
    }

    private static void assertRenamed(String log) {
        assertTrue(log.contains("Note: [LockRenamed] Message shop.GetRequest") && !log.contains("error"), log);
    }

    private void assertClasses(String directory, String glob, String... names) throws IOException {
        List<String> found = new ArrayList<>();
        try (var files = Files.newDirectoryStream(classes.resolve(directory), glob)) {
            files.forEach(file -> found.add(file.getFileName().toString().replace(".class", "")));
        }
        assertEquals(List.of(names), found.stream().sorted().toList());
    }

    private void assertRegistry(String... names) {
        assertEquals(
                List.of(names),
                CodecRegistry.load(app.classLoader()).entries().stream()
                        .map(entry ->
                                entry.recordName().substring(entry.recordName().lastIndexOf('.') + 1))
                        .sorted()
                        .toList());
    }

    private void assertDecodes(String name, int apiKey) {
        Object request =
                CodecRegistry.load(app.classLoader()).request(apiKey, 0).decode(new byte[] {0, 0, 0, 7});
        assertEquals(name + "[id=7]", request.toString());
    }

    private static JavaFileObject withoutPath(String name, int apiKey) {
        return withoutPath(name, declaration(name, apiKey));
    }

    /** Returns a source that has no file URI, like those that sbt passes to javac. */
    private static JavaFileObject withoutPath(String name, String body) {
        return JavaFileObjects.forSourceString("shop." + name, HEADER + body);
    }

    private static Workspace workspace(Path output) throws IOException {
        Path generated = Files.createDirectories(Path.of(output + "-generated"));
        return new Workspace(output).withOption("-s").withOption(generated.toString());
    }

    private static String declaration(String name, int apiKey) {
        return "@KafkaMessage(apiKey = %d, type = MessageType.REQUEST, versions = \"0\", flexible = \"none\") record %s(int id) {}"
                .formatted(apiKey, name);
    }

    /** Declares GetRequest with another class name. */
    private static String renamed(String name) {
        return declaration(name, 1001).replace("apiKey", "name = \"GetRequest\", apiKey");
    }

    private Path request(String name, int apiKey) throws IOException {
        return write(name, declaration(name, apiKey));
    }

    private Path unrelated() throws IOException {
        return write("Main", "class Main {}");
    }

    private Path write(String name, String body) throws IOException {
        return Files.writeString(source(name), HEADER + body);
    }

    private static Path backdate(Path source) throws IOException {
        return Files.setLastModifiedTime(source, FileTime.from(Instant.now().minusSeconds(600)));
    }

    /** Deletes a source and its class, as a build tool does. */
    private void delete(String name) throws IOException {
        Files.delete(source(name));
        Files.delete(classes.resolve("shop/" + name + ".class"));
    }

    private Path source(String name) {
        return root.resolve("src/shop/" + name + ".java");
    }
}

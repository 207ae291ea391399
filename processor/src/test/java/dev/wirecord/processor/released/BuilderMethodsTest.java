package dev.wirecord.processor.released;

import static dev.wirecord.processor.fixture.Sources.source;
import static dev.wirecord.processor.released.Releases.message;
import static dev.wirecord.processor.released.Releases.struct;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.processor.fixture.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imported records have {@code builder()} and {@code toBuilder()}. */
class BuilderMethodsTest {

    private final Path directory;
    private final Releases releases;

    BuilderMethodsTest(@TempDir Path directory) {
        this.directory = directory;
        releases = new Releases(directory);
    }

    @Test
    void buildsAndCopiesMessagesAndStructs() throws Exception {
        releases.release(message("Gate data 0", "Id int8 0+ 'default': '3'", struct("Size Size 0+", "Width int8 0+")));
        assertEquals(
                "Gate[id=3, size=Size[width=7]]",
                releases.run(
                        "Gate.builder().size(Gate.Size.builder().width((byte) 7).build()).build().toBuilder().build()"));
    }

    @Test
    void aComponentKeepsItsName() throws Exception {
        releases.release(message("Gate data 0", "Builder string 0+"));
        assertEquals("b", releases.run("new Gate(\"a\").toBuilder().builder(\"b\").build().builder()"));
    }

    @Test
    void aLaterFieldGetsASuffixIfTheMethodsAreKept() throws Exception {
        releases.withAttributes("keepBuilderMethods = true")
                .release(message("Gate data 0", "Id int8 0+"))
                .release(message("Gate data 0-1", "Id int8 0+", "Builder string 1+", "ToBuilder int8 1+"));
        assertEquals("0", releases.run(0, "Gate.builder().build().toBuilder().build().id()"));
        assertEquals("a", releases.run("Gate.builder().builderV1(\"a\").build().builderV1()"));
        assertEquals(List.of(), releases.notes());
    }

    @Test
    void aHandWrittenBuilderGetsNoMethods() throws Exception {
        Path schemas = Files.createDirectory(directory.resolve("schemas"));
        Files.writeString(schemas.resolve("Gate.json"), message("Gate data 0", "Id int8 0+"));
        Workspace workspace = new Workspace(Files.createDirectory(directory.resolve("classes")))
                .withOption("-Awirecord.schemas=" + schemas);
        JavaFileObject info = JavaFileObjects.forSourceString(
                "shop.package-info", "@dev.wirecord.annotation.KafkaSchemas package shop;");
        assertEquals(
                "",
                workspace.compile(info, source("shop.GateBuilder", "public final class GateBuilder { Gate gate; }")));
        Class<?> gate = workspace.classLoader().loadClass("shop.Gate");
        assertThrows(NoSuchMethodException.class, () -> gate.getMethod("builder"));
    }
}

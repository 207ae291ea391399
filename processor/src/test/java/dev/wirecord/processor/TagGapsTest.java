package dev.wirecord.processor;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Structs whose tags are not contiguous. */
class TagGapsTest {

    @TempDir
    Path folder;

    @Test
    void aForkKeepsKafkasLaterTagsBelowItsOwn() throws IOException {
        Workspace fork = workspace("fork");
        assertEquals("", fork.compile(source("fork.Change", """
                @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
                public record Change(@KafkaField(tag = 0) byte leader, @KafkaField(tag = 100) byte start,
                        @KafkaField(tag = 200) byte end, TaggedFields unknown) {}
                """)));
        // Four fields, each a tag, a size and a value. The fork does not know tag 1.
        String hex = "04" + "000105" + "010106" + "640107" + "c8010108";

        assertEquals(
                hex,
                rewrite(CodecRegistry.load(fork.classLoader()).codec("Change").at(0), hex));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@KafkaEvent public class Order { @KafkaField(tag = 1) public String id; }",
                "@KafkaEvent public record Order(@KafkaField(tag = 100) String id) {}"
            })
    void anExportedSchemaCanBeImportedAndExportedAgain(String declaration) throws IOException {
        Workspace first = workspace("first").withOption("-Awirecord.lock=" + folder.resolve("wire.lock"));
        assertEquals("", first.compile(source("shop.Order", declaration)));
        JavaFileObject importer = JavaFileObjects.forSourceString(
                "billing.package-info", "@dev.wirecord.annotation.KafkaSchemas package billing;");

        assertEquals("", importing("first", workspace("second")).compile(importer));
        assertEquals("", importing("second", workspace("third")).compile(importer));
    }

    private Workspace workspace(String name) throws IOException {
        return new Workspace(Files.createDirectory(folder.resolve(name)))
                .withOption("-Awirecord.export=" + folder.resolve(name + "-schemas"));
    }

    private Workspace importing(String name, Workspace workspace) {
        return workspace.withOption("-Awirecord.schemas=" + folder.resolve(name + "-schemas"));
    }

    private static <T> String rewrite(VersionedCodec<T> codec, String hex) {
        return HexFormat.of().formatHex(codec.encode(codec.decode(HexFormat.of().parseHex(hex))));
    }
}

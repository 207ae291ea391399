package dev.wirecord.processor;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
                "@KafkaEvent(byName = false) public class Order { @KafkaField(tag = 1) public String id; }",
                "@KafkaEvent(byName = false) public record Order(@KafkaField(tag = 100) String id) {}",
                """
                public interface Order { interface ApiVersions {
                    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 18, versions = "3", flexible = "3+")
                    record Response(short error, java.util.List<Key> keys, int throttle, @KafkaField(tag = 3) boolean ready) {}
                    @KafkaMessage(type = MessageType.REQUEST, apiKey = 18, versions = "3", flexible = "3+")
                    record Request(String name, String version) {}
                    record Key(short key, short min, short max) {}
                } }""",
                """
                @KafkaMessage(type = MessageType.METADATA, apiKey = 17, versions = "1", flexible = "0+",
                        name = "BrokerRegistrationChangeRecord")
                public record Order(int id, long epoch, @KafkaField(tag = 1) byte inControlledShutdown) {}"""
            })
    void anExportedSchemaCanBeImportedAndExportedAgain(String declaration) throws IOException {
        Workspace first = workspace("first").withOption("-Awirecord.lock=" + folder.resolve("wire.lock"));
        assertEquals("", first.compile(source("shop.Order", declaration)));
        JavaFileObject importer = JavaFileObjects.forSourceString(
                "billing.package-info", "@dev.wirecord.annotation.KafkaSchemas package billing;");

        assertEquals("", importing("first", workspace("second")).compile(importer));
        assertEquals("", importing("second", workspace("third")).compile(importer));
    }

    /** Kafka's highest tag in BrokerRegistrationChangeRecord is 3, and in ApiVersionsResponse too. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            METADATA | 17 | BrokerRegistrationChangeRecord | 4 |
            METADATA | 17 | BrokerRegistrationChangeRecord | 5 | Tag 5 leaves 4 unused
            METADATA | 17 | StockChangeRecord              | 1 | Tag 1 leaves 0 unused
            RESPONSE | 18 | ApiVersionsResponse            | 3 |
            RESPONSE | 18 | ApiVersionsResponse            | 9 | Tag 9 leaves 4 to 8 unused
            RESPONSE | 18 | StockResponse                  | 3 | Tag 3 leaves 0 to 2 unused
            REQUEST  | 18 | ApiVersionsRequest             | 1 | Tag 1 leaves 0 unused
            """)
    void onlyKafkasTagsMayBeOmitted(String type, int key, String name, int tag, String error) throws IOException {
        // Suppressing the notes must not bring the error back.
        String log = workspace("own").compile(source("shop." + name, """
                @SuppressWarnings("wirecord")
                @KafkaMessage(type = MessageType.%s, apiKey = %d, versions = "3", flexible = "0+")
                public record %s(@KafkaField(tag = %d) byte value) {}
                """.formatted(type, key, name, tag)));

        assertEquals(
                error == null ? List.of() : List.of("[TagGap] " + error), Page.matches("error: ([^,]*)", log), log);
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

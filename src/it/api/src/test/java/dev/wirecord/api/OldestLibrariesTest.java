package dev.wirecord.api;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.json.AsJson;
import dev.wirecord.json.SchemaFiles;
import dev.wirecord.json.SchemaJson;
import dev.wirecord.json.WirecordJson;
import dev.wirecord.kafka.DefaultPrincipalData;
import dev.wirecord.kafka.DefaultPrincipalDataCodec;
import dev.wirecord.record.Records;
import dev.wirecord.serde.WirecordSerde;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs Wirecord on the oldest supported version of each library, and compares the bytes with the current kafka-clients. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OldestLibrariesTest {

    /** The code that runs in the class loader of the oldest libraries. */
    public static final class Program {

        private Program() {}

        public static byte[] json(byte[] stored) {
            SchemaJson bySchema = SchemaJson.of(DefaultPrincipalDataCodec.INSTANCE.schema());
            WirecordJson<DefaultPrincipalData> byClass = WirecordJson.of(DefaultPrincipalData.class);
            return bySchema.fromJson(byClass.toJson(byClass.fromJson(bySchema.toJson(stored), 0), 0), 0);
        }

        public static byte[] schemaName(byte[] path) {
            return SchemaFiles.read(Path.of(new String(path, UTF_8))).name().getBytes(UTF_8);
        }

        public static byte[] freeFormField(byte[] json) {
            return Utils.toArray(AsJson.toWire(AsJson.mapFromWire(ByteBuffer.wrap(json))));
        }

        public static byte[] serde(byte[] stored) {
            try (WirecordSerde<Object> serde = new WirecordSerde<>()) {
                serde.configure(
                        Map.of(
                                "wirecord.value.class",
                                DefaultPrincipalData.class,
                                "wirecord.value.version",
                                "0+",
                                "wirecord.value.type.header",
                                true),
                        /* isKey= */ false);
                RecordHeaders headers = new RecordHeaders();
                return serde.serializer()
                        .serialize("t", headers, serde.deserializer().deserialize("t", headers, stored));
            }
        }

        /** Filters twice, to decompress both Kafka's batch and one that Wirecord has compressed. */
        public static byte[] dropTwoRecords(byte[] batch) {
            return Utils.toArray(Records.of(batch)
                    .filter(record -> record.offset() != 0)
                    .filter(record -> record.offset() != 1)
                    .buffer());
        }
    }

    private final List<Path> jars;

    @AutoClose
    private final URLClassLoader loader;

    OldestLibrariesTest() throws IOException {
        jars = OldestLibraries.jars();
        loader = OldestLibraries.loaderWith(
                Program.class,
                Records.class,
                DefaultPrincipalData.class,
                AsJson.class,
                WirecordSerde.class,
                org.slf4j.Logger.class);
    }

    @Test
    void theManualListsTheTestedVersions() {
        assertEquals(
                jars.stream().map(jar -> jar.getFileName().toString()).collect(toSet()),
                Page.read("reference/api.md").section("Supported library versions").rows().stream()
                        .flatMap(row -> Page.code(row.get(0)).stream().map(name -> name + "-" + row.get(1) + ".jar"))
                        .collect(toSet()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "serde"})
    void aRoundTripKeepsKafkasBytes(String method) throws ReflectiveOperationException {
        byte[] stored = MessageUtil.toVersionPrefixedBytes(
                (short) 0,
                new org.apache.kafka.common.message.DefaultPrincipalData()
                        .setType("User")
                        .setName("ann"));

        assertArrayEquals(stored, run(method, stored));
    }

    @Test
    void readsASchemaFileWithAByteOrderMark(@TempDir Path directory) throws IOException, ReflectiveOperationException {
        String schema = SchemaPrinter.print(DefaultPrincipalDataCodec.INSTANCE.schema());
        Path file = Files.writeString(directory.resolve("Principal.json"), schema, UTF_16);

        assertEquals(
                "DefaultPrincipalData",
                new String(run("schemaName", file.toString().getBytes(UTF_8)), UTF_8));
    }

    @Test
    void theOldestAndTheCurrentJacksonReadAFreeFormFieldWithALongKey() throws ReflectiveOperationException {
        // Since 2.16, Jackson's default limit for a name is 50,000 characters.
        byte[] json = ("{\"" + "k".repeat(60_000) + "\":[1,\"web\"]}").getBytes(UTF_8);

        assertArrayEquals(json, run("freeFormField", json));
        assertArrayEquals(json, Program.freeFormField(json));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
    void readsAndWritesCompressedBatches(String compression) throws ReflectiveOperationException {
        SimpleRecord record = new SimpleRecord(1, "one order ".repeat(10_000).getBytes(UTF_8));
        MemoryRecords input =
                MemoryRecords.withRecords(Compression.of(compression).build(), record, record, record);

        var output = MemoryRecords.readableRecords(
                        ByteBuffer.wrap(run("dropTwoRecords", Utils.toArray(input.buffer()))))
                .firstBatch();

        assertEquals(compression, output.compressionType().name);
        List<SimpleRecord> kept = new ArrayList<>();
        output.forEach(each -> kept.add(new SimpleRecord(each)));
        assertEquals(List.of(record), kept);
    }

    private byte[] run(String method, byte[] input) throws ReflectiveOperationException {
        return (byte[]) loader.loadClass(Program.class.getName())
                .getMethod(method, byte[].class)
                .invoke(null, input);
    }
}

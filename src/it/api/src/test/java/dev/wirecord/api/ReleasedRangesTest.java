package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Named.named;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.connect.WirecordConverter;
import dev.wirecord.json.SchemaFiles;
import dev.wirecord.json.SchemaJson;
import dev.wirecord.schema.Versions;
import dev.wirecord.serde.WirecordDeserializer;
import dev.wirecord.serde.WirecordSerde;
import dev.wirecord.serde.WirecordSerializer;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the program, lock, stored values and exported schemas of the first release with version ranges. {@code
 * released/README.md} describes them.
 */
class ReleasedRangesTest {

    private static final Path RANGES = Compilation.RELEASED.resolve("ranges");
    private static final Path SOURCES = RANGES.resolve("src/org/example/freight");
    private static final Path LOCK = RANGES.resolve("wire.lock");

    private static final StoredValue SHIPMENT = new StoredValue(RANGES, "shipment", "Shipment", 0);
    // It has unknown tags, which only readable JSON keeps.
    private static final StoredValue FORWARDED = new StoredValue(RANGES, "forwarded", "Shipment", 1);
    private static final List<StoredValue> VALUES = List.of(
            SHIPMENT,
            FORWARDED,
            new StoredValue(RANGES, "minimal", "Shipment", 0),
            new StoredValue(RANGES, "priority", "Shipment", 1),
            new StoredValue(RANGES, "hint", "Shipment", 2),
            new StoredValue(RANGES, "draft", "Shipment", 3),
            new StoredValue(RANGES, "manifest", "Manifest", 0),
            new StoredValue(RANGES, "pallet", "Pallet", 0),
            new StoredValue(RANGES, "seal", "Seal", 0),
            new StoredValue(RANGES, "scan", "Scan", 1),
            new StoredValue(RANGES, "scan", "Scan", 2));

    private static Path rebuiltClasses;
    private static Path updatedLock;

    @BeforeAll
    static void compile(@TempDir Path directory) throws IOException {
        updatedLock = Files.copy(LOCK, directory.resolve("wire.lock"));
        rebuiltClasses = Compilation.compile(SOURCES, directory, "-Awirecord.lock=" + updatedLock);
    }

    static List<Named<Path>> builds() {
        return List.of(named("released", RANGES.resolve("classes")), named("rebuilt", rebuiltClasses));
    }

    @ParameterizedTest
    @MethodSource("builds")
    void programPrintsItsOutput(Path classes) throws Exception {
        assertEquals(
                ReleasedProgramTest.printed(RANGES), ReleasedProgramTest.run("org.example.freight.Freight", classes));
    }

    @Test
    void checkModeAcceptsTheLockUnchanged(@TempDir Path project) throws IOException {
        Path lock = Files.copy(LOCK, project.resolve("wire.lock"));

        Compilation.compile(SOURCES, project, "-Awirecord.lock=" + lock, "-Awirecord.lock.mode=check", "-proc:only");

        assertEquals(Files.readString(LOCK), Files.readString(lock));
    }

    @Test
    void updateModeKeepsEveryLockEntry() throws IOException {
        List<String> missing = new ArrayList<>(ReleasedLocksTest.entries(Files.readString(LOCK)));

        // A later format may add lines.
        ReleasedLocksTest.entries(Files.readString(updatedLock)).forEach(missing::remove);

        assertEquals(List.of(), missing);
    }

    @Test
    void lockRejectsASetThatBecomesAList(@TempDir Path project) throws IOException {
        Path lock = Files.copy(LOCK, project.resolve("wire.lock"));
        Path edited = project.resolve("edited");
        Compilation.sources(SOURCES, edited);
        // The layout stays the same, so only a fact of format 2 reveals this edit.
        Path shipment = edited.resolve("Shipment.java");
        Files.writeString(shipment, Files.readString(shipment).replace("Set<Stop> stops", "List<Stop> stops"));

        String errors = Compilation.errors(edited, project, "-Awirecord.lock=" + lock, "-proc:only");

        assertTrue(errors.contains("[Lock") && errors.contains("List<Stop> stops"), errors);
    }

    @ParameterizedTest
    @MethodSource("builds")
    void codecsReadAndWriteStoredValues(Path classes) throws Exception {
        try (URLClassLoader loader = Compilation.loader(classes)) {
            for (StoredValue stored : VALUES) {
                assertMatchesFiles(CodecRegistry.load(loader).codec(stored.message()), example(loader, stored), stored);
            }
        }
    }

    @Test
    void importedCodecsReadAndWriteStoredValues(@TempDir Path directory) throws Exception {
        try (URLClassLoader loader =
                Compilation.loader(Compilation.importSchemas(RANGES.resolve("schemas"), directory))) {
            for (StoredValue stored : VALUES) {
                MessageCodec<?> codec = Compilation.importedCodec(loader, stored.message());
                assertMatchesFiles(codec, codec.decodeWithVersion(stored.bytes()), stored);
            }
        }
    }

    @Test
    void schemaFilesConvertStoredValuesToJsonAndBack() throws IOException {
        for (StoredValue stored : VALUES) {
            var schema = SchemaFiles.read(stored.schemaFile());
            SchemaJson json = SchemaJson.of(schema);
            String readable = stored.text(".readable.json");
            Versions range = Versions.from(
                    stored.equals(FORWARDED)
                            ? stored.version()
                            : schema.versions().lowest());

            assertEquals(readable, json.withReadableValues().toJson(stored.bytes()), stored.fileName());
            assertArrayEquals(stored.bytes(), json.fromJson(readable, stored.version()), stored.fileName());
            assertArrayEquals(stored.bytes(), json.fromJson(readable, range), stored.fileName());
        }
    }

    @Test
    void schemaFilesConvertStoredValuesToConnectDataAndBack() throws IOException {
        for (StoredValue stored : VALUES) {
            try (WirecordConverter converter = new WirecordConverter()) {
                converter.configure(
                        Map.of(
                                "schema.file",
                                stored.schemaFile().toString(),
                                "version",
                                stored.version() + "+",
                                "keep.unknown.tags",
                                "true"),
                        false);

                SchemaAndValue data = converter.toConnectData(StoredValue.TOPIC, stored.bytes());

                assertArrayEquals(
                        stored.bytes(),
                        converter.fromConnectData(StoredValue.TOPIC, data.schema(), data.value()),
                        stored.fileName());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("builds")
    void javaSerializedRecordAndIndexAreRead(Path classes) throws Exception {
        try (URLClassLoader loader = Compilation.loader(classes)) {
            Object expected = example(loader, SHIPMENT);
            List<?> parcels = (List<?>) expected.getClass().getMethod("parcels").invoke(expected);
            SerializedObjects objects = new SerializedObjects(RANGES, loader);
            Object index = objects.read("index", Object.class);

            assertEquals(expected, objects.read("shipment", Object.class));
            assertEquals(
                    Optional.of(parcels.get(1)),
                    index.getClass().getMethod("find", String.class).invoke(index, "a"));
        }
    }

    @ParameterizedTest
    @MethodSource("builds")
    @SuppressWarnings("unchecked") // The record is not on the test's class path.
    void javaSerializedSerdesKeepTheirRecordAndVersions(Path classes) throws Exception {
        try (URLClassLoader loader = Compilation.loader(classes)) {
            SerializedObjects objects = new SerializedObjects(RANGES, loader);
            WirecordSerde<Object> range = objects.read("serde", WirecordSerde.class);
            WirecordSerde<Object> configurable = objects.read("serde-unconfigured", WirecordSerde.class);
            WirecordSerializer<Object> versionTwo = objects.read("serializer", WirecordSerializer.class);
            WirecordDeserializer<Object> deserializer = objects.read("deserializer", WirecordDeserializer.class);
            configurable.configure(
                    Map.of(
                            "wirecord.value.class",
                            loader.loadClass("org.example.freight.Scan"),
                            "wirecord.value.version",
                            "1+"),
                    false);

            for (int version = 1; version <= 2; version++) {
                StoredValue stored = new StoredValue(RANGES, "scan", "Scan", version);
                Object scan = example(loader, stored);
                for (WirecordSerde<Object> serde : List.of(range, configurable)) {
                    assertArrayEquals(stored.bytes(), serde.serializer().serialize(StoredValue.TOPIC, scan));
                    assertEquals(scan, serde.deserializer().deserialize(StoredValue.TOPIC, stored.bytes()));
                }
                assertEquals(scan, deserializer.deserialize(StoredValue.TOPIC, stored.bytes()));
                assertEquals(
                        2,
                        ByteBuffer.wrap(versionTwo.serialize(StoredValue.TOPIC, scan))
                                .getShort());
            }
            // This one was set up by its config, so it passes the bytes of a dead letter through.
            assertArrayEquals(new byte[] {9}, versionTwo.serialize(StoredValue.TOPIC, new byte[] {9}));
        }
    }

    private static void assertMatchesFiles(MessageCodec<?> codec, Object expected, StoredValue stored)
            throws IOException {
        stored.assertMatchesBytes(codec, expected);
        stored.assertRangeKeepsBytes(
                codec, codec.versions().lowest() + "-" + codec.versions().highest());
        stored.assertMatchesReadableJson(codec, expected);
        if (!stored.equals(FORWARDED)) {
            stored.assertMatchesJson(codec, expected);
        }
    }

    private static Object example(ClassLoader loader, StoredValue stored) throws ReflectiveOperationException {
        Map<?, ?> examples = (Map<?, ?>) loader.loadClass("org.example.freight.Examples")
                .getMethod("byFileName")
                .invoke(null);
        return Objects.requireNonNull(examples.get(stored.fileName()), stored.fileName());
    }
}

package dev.wirecord.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.kafka.group.LegacyOffsetCommitKeyCodec;
import dev.wirecord.kafka.group.OffsetCommitKeyCodec;
import dev.wirecord.kafka.metadata.UnfenceBrokerRecordCodec;
import dev.wirecord.support.Page;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.metadata.UnfenceBrokerRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.generated.CoordinatorRecordType;
import org.apache.kafka.coordinator.group.generated.LegacyOffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.LegacyOffsetCommitValue;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compiles the log recipes of existing-formats.md with their own imports, and runs them against Kafka's bytes. */
class LogRecipesTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.of(new KafkaCodecs());
    private static final byte[] KEY = MessageUtil.toCoordinatorTypePrefixedBytes(
            new OffsetCommitKey().setGroup("billing").setTopic("orders").setPartition(3));
    private static final Object PARTITION = dev.wirecord.kafka.group.OffsetCommitKey.builder()
            .group("billing")
            .topic("orders")
            .partition(3)
            .build();

    private static URLClassLoader recipes;

    private final Map<Object, Object> state = new HashMap<>();

    @BeforeAll
    static void compile(@TempDir Path directory) throws IOException {
        Page page = Page.read("reference/existing-formats.md");
        Path offsets = source(directory, "Offsets", page.section("Read `__consumer_offsets`"));
        Path metadata = source(directory, "Metadata", page.section("Read the metadata log"));
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        ToolProvider.getSystemJavaCompiler()
                .run(null, log, log, "-proc:none", "-d", directory.toString(), offsets.toString(), metadata.toString());
        assertEquals("", log.toString(UTF_8));
        recipes = new URLClassLoader(new URL[] {directory.toUri().toURL()}, KafkaCodecs.class.getClassLoader());
    }

    private static Path source(Path directory, String name, Page section) throws IOException {
        Map<Boolean, String> byIsImport = String.join("\n", section.blocks("java"))
                .lines()
                .collect(Collectors.partitioningBy(line -> line.startsWith("import "), Collectors.joining("\n")));
        return Files.writeString(
                directory.resolve(name + ".java"),
                "import java.nio.*; import java.util.*;\n" + byIsImport.get(true) + "\nclass " + name + " {\n"
                        + byIsImport.get(false) + "\n}");
    }

    @AfterAll
    static void close() throws IOException {
        recipes.close();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LEGACY_OFFSET_COMMIT")
    void everyTypeOfTheGroupCoordinatorIsAppliedAndDeleted(CoordinatorRecordType type) throws Throwable {
        ApiMessage key = type.newRecordKey();
        ApiMessage value = type.newRecordValue();
        for (short version = value.lowestSupportedVersion(); version <= value.highestSupportedVersion(); version++) {
            apply(
                    MessageUtil.toCoordinatorTypePrefixedBytes(key),
                    MessageUtil.toVersionPrefixedByteBuffer(version, value));
            assertEquals(
                    List.of(nameOf(key)),
                    state.keySet().stream().map(LogRecipesTest::nameOf).toList());
            assertEquals(
                    List.of(nameOf(value)),
                    state.values().stream().map(LogRecipesTest::nameOf).toList());

            apply(MessageUtil.toCoordinatorTypePrefixedBytes(key), null);
            assertEquals(Map.of(), state);
        }
    }

    private static String nameOf(Object record) {
        return record.getClass().getSimpleName();
    }

    @Test
    void legacyAndCurrentOffsetCommitsOverwriteEachOther() throws Throwable {
        byte[] legacy = MessageUtil.toCoordinatorTypePrefixedBytes(new LegacyOffsetCommitKey()
                .setGroup("billing")
                .setTopic("orders")
                .setPartition(3));

        apply(legacy, MessageUtil.toVersionPrefixedByteBuffer((short) 0, new LegacyOffsetCommitValue().setOffset(41)));
        assertEquals(41, committedOffset());
        apply(KEY, MessageUtil.toVersionPrefixedByteBuffer((short) 4, new OffsetCommitValue().setOffset(42)));
        assertEquals(42, committedOffset());
        apply(legacy, null);
        assertEquals(Map.of(), state);
    }

    private long committedOffset() {
        assertEquals(List.of(PARTITION), List.copyOf(state.keySet()));
        return ((dev.wirecord.kafka.group.OffsetCommitValue) state.get(PARTITION)).offset();
    }

    @Test
    void typeIdOfANewerBrokerIsAnUnknownApi() {
        assertThrows(UnknownApiException.class, () -> apply(new byte[] {0, 99}, null));
    }

    @Test
    void keyStartsWithItsTypeId() throws Throwable {
        assertArrayEquals(KEY, (byte[]) call("Offsets", "encodeKey", OffsetCommitKeyCodec.INSTANCE, PARTITION));
        assertEquals(
                "OffsetCommitKey: unsupported version; the data has version 1 and this reader supports versions 0."
                        + " Kafka prefixes a coordinator key with its record type number (1 for OffsetCommitKey), not with its version:"
                        + " read the int16, and decode the rest with at(0).decode(..)",
                assertThrows(
                                UnsupportedVersionException.class,
                                () -> OffsetCommitKeyCodec.INSTANCE.decodeWithVersion(KEY))
                        .getMessage());
    }

    @Test
    void keyIsNotWrittenWithItsVersionButStillReadWithIt() {
        assertEquals(
                "OffsetCommitKey is a coordinator's key, so Kafka would read its version prefix 0 as the record type number of another"
                        + " record. For Kafka's own topics, write the int16 1, and then the bytes of at(0).encode(..). For a"
                        + " topic or store that already has such keys with their version, write the int16 0 instead",
                assertThrows(
                                UnsupportedOperationException.class,
                                () -> OffsetCommitKeyCodec.INSTANCE.encodeWithVersion(
                                        OffsetCommitKeyCodec.INSTANCE
                                                .recordType()
                                                .cast(PARTITION),
                                        0))
                        .getMessage());

        byte[] stored = KEY.clone();
        stored[1] = 0;
        assertEquals(PARTITION, OffsetCommitKeyCodec.INSTANCE.decodeWithVersion(stored));
        // This record's record type number is 0.
        var legacy = LegacyOffsetCommitKeyCodec.INSTANCE;
        assertArrayEquals(stored, legacy.encodeWithVersion(legacy.decodeWithVersion(stored), 0));
    }

    @ParameterizedTest
    @EnumSource
    void everyTypeOfTheMetadataLogIsDecoded(MetadataRecordType type) throws Throwable {
        ApiMessage kafka = type.newMetadataRecord();
        for (short version = type.lowestSupportedVersion(); version <= type.highestSupportedVersion(); version++) {
            Object decoded = decodeMetadata(framed(kafka, version));

            assertEquals(nameOf(kafka), nameOf(decoded));
            assertArrayEquals(
                    Utils.toArray(
                            MessageUtil.toByteBufferAccessor(kafka, version).buffer()),
                    REGISTRY.codec(decoded.getClass()).at(version).encodeObject(decoded));
        }
    }

    @Test
    void metadataRecordStartsWithThreeVarints() throws Throwable {
        ByteBuffer value = framed(new UnfenceBrokerRecord().setId(1).setEpoch(9), (short) 0);

        assertEquals(
                "UnfenceBrokerRecord: unsupported version; the data has version 264 and this reader supports versions 0."
                        + " Kafka prefixes a record of the metadata log with three unsigned varints, not with an int16:"
                        + " the frame version (1), the record type number (8 for UnfenceBrokerRecord) and the version."
                        + " Read them with ByteReader.readUnsignedVarint(), and the rest with at(version).read(..)",
                assertThrows(
                                UnsupportedVersionException.class,
                                () -> UnfenceBrokerRecordCodec.INSTANCE.decodeWithVersion(value))
                        .getMessage());
        assertEquals(
                dev.wirecord.kafka.metadata.UnfenceBrokerRecord.builder()
                        .id(1)
                        .epoch(9)
                        .build(),
                decodeMetadata(value));
        assertEquals(
                "the frame version must be 1, but was 2",
                assertThrows(IllegalArgumentException.class, () -> decodeMetadata(value.put(0, (byte) 2)))
                        .getMessage());
    }

    private static ByteBuffer framed(ApiMessage message, short version) {
        var record = new ApiMessageAndVersion(message, version);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        ByteBuffer value = ByteBuffer.allocate(MetadataRecordSerde.INSTANCE.recordSize(record, cache));
        MetadataRecordSerde.INSTANCE.write(record, cache, new ByteBufferAccessor(value));
        return value.flip();
    }

    private void apply(byte[] key, ByteBuffer value) throws Throwable {
        call("Offsets", "apply", REGISTRY, ByteBuffer.wrap(key), value, state);
    }

    private static Object decodeMetadata(ByteBuffer value) throws Throwable {
        return call("Metadata", "decodeMetadata", REGISTRY, value);
    }

    private static Object call(String recipe, String name, Object... arguments) throws Throwable {
        Method method = Arrays.stream(recipes.loadClass(recipe).getDeclaredMethods())
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow();
        method.setAccessible(true);
        try {
            return method.invoke(null, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}

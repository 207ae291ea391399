package dev.wirecord.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.DuplicateCodecException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.kafka.group.OffsetCommitKeyCodec;
import dev.wirecord.kafka.metadata.UnfenceBrokerRecordCodec;
import dev.wirecord.schema.MessageType;
import dev.wirecord.support.Page;
import dev.wirecord.type.TaggedFields;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.UUID;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.metadata.RegisterBrokerRecord.BrokerEndpoint;
import org.apache.kafka.common.metadata.UnfenceBrokerRecord;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.generated.GroupMetadataKey;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles the listings of existing-formats.md, and runs them against Kafka's bytes. */
class ExistingFormatsPageTest {

    private static final Page PAGE = Page.read("reference/existing-formats.md");
    private static final byte[] KEY = MessageUtil.toCoordinatorTypePrefixedBytes(
            new OffsetCommitKey().setGroup("billing").setTopic("orders").setPartition(3));
    private static final Object PARTITION = dev.wirecord.kafka.group.OffsetCommitKey.builder()
            .group("billing")
            .topic("orders")
            .partition(3)
            .build();

    private static URLClassLoader listings;

    @BeforeAll
    static void compile(@TempDir Path directory) throws IOException {
        Path source = Files.writeString(directory.resolve("Listings.java"), """
                import dev.wirecord.annotation.*;
                import dev.wirecord.codec.MessageCodec;
                import dev.wirecord.kafka.group.*;
                import dev.wirecord.io.ByteReader;
                import dev.wirecord.type.*;
                import java.nio.ByteBuffer;
                import java.util.*;

                class Listings {
                    @KafkaMessage(type = MessageType.DATA, versions = "0")
                    record Types(@KafkaField(adapter = LongText.class) String text, Map<String, Boolean> map) {}
                    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
                    record Endpoint(String name, String host, %s port, short securityProtocol) {}
                    %s
                }
                """.formatted(
                Page.matches("`uint16` \\| `(.*)`", PAGE.text()).get(0), String.join("\n", PAGE.blocks("java"))));
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        String path = System.getProperty("java.class.path");
        ToolProvider.getSystemJavaCompiler()
                .run(null, log, log, "-processorpath", path, "-d", directory.toString(), source.toString());
        assertEquals("", log.toString(UTF_8));
        listings = new URLClassLoader(new URL[] {directory.toUri().toURL()}, KafkaCodecs.class.getClassLoader());
    }

    @AfterAll
    static void close() throws IOException {
        listings.close();
    }

    @Test
    void theSchemaIsKafkas() throws IOException {
        ObjectMapper json = new ObjectMapper().enable(JsonParser.Feature.ALLOW_COMMENTS);
        try (InputStream in = Message.class.getResourceAsStream("/common/message/AddOffsetsToTxnRequest.json")) {
            ObjectNode schema = (ObjectNode) json.readTree(in);
            schema.remove("listeners");
            for (JsonNode field : schema.get("fields")) {
                ((ObjectNode) field).remove(List.of("about", "entityType"));
            }
            assertEquals(schema, json.readTree(PAGE.blocks("json").get(0)));
        }
    }

    @Test
    void theRecordsHaveKafkasBytesInEveryVersion() throws Exception {
        assertSameBytes(
                new AddOffsetsToTxnRequestData()
                        .setTransactionalId("tx")
                        .setProducerId(7)
                        .setProducerEpoch((short) 2)
                        .setGroupId("billing"),
                "AddOffsetsToTxnRequest",
                "tx",
                7L,
                (short) 2,
                "billing");
        assertSameBytes(
                new RequestHeaderData()
                        .setRequestApiKey((short) 25)
                        .setRequestApiVersion((short) 4)
                        .setCorrelationId(9)
                        .setClientId("app"),
                "Header",
                (short) 25,
                (short) 4,
                9,
                "app");
        assertSameBytes(
                new OffsetCommitValue()
                        .setOffset(42)
                        .setLeaderEpoch(5)
                        .setMetadata("m")
                        .setCommitTimestamp(1000)
                        .setTopicId(new Uuid(3, 4)),
                "CommittedOffset",
                42L,
                5,
                "m",
                1000L,
                new UUID(3, 4),
                TaggedFields.EMPTY);
    }

    @Test
    void aRewriteKeepsUndeclaredTags() throws Exception {
        OffsetCommitValue newer = new OffsetCommitValue().setOffset(42);
        newer.unknownTaggedFields().add(new RawTaggedField(1, new byte[] {0, 7}));
        byte[] stored = MessageUtil.toVersionPrefixedBytes((short) 4, newer);
        MessageCodec<Object> codec = codec("CommittedOffset");
        assertArrayEquals(stored, codec.encodeWithVersion(codec.decodeWithVersion(stored), 4));
    }

    @Test
    void aPortIsAUint16() throws Exception {
        assertArrayEquals(
                MessageUtil.toVersionPrefixedBytes((short) 0, new BrokerEndpoint().setPort(50_000)),
                codec("Endpoint").encodeWithVersion(create("Endpoint", "", "", 50_000, (short) 0), 0));
    }

    @Test
    void aMetadataRecordStartsWithThreeVarints() throws Exception {
        var record = new ApiMessageAndVersion(new UnfenceBrokerRecord().setId(1).setEpoch(9), (short) 0);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        ByteBuffer value = ByteBuffer.allocate(MetadataRecordSerde.INSTANCE.recordSize(record, cache));
        MetadataRecordSerde.INSTANCE.write(record, cache, new ByteBufferAccessor(value));
        value.flip();

        assertEquals(
                "UnfenceBrokerRecord: unsupported version; the data has version 264 and this reader supports versions 0."
                        + " Kafka prefixes a record of the metadata log with three unsigned varints, not with an int16:"
                        + " the frame version (1), the type id (8 for UnfenceBrokerRecord) and the version."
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
                call("decodeMetadata", UnfenceBrokerRecordCodec.INSTANCE, value));
    }

    private static void assertSameBytes(Message kafka, String name, Object... components) throws Exception {
        MessageCodec<Object> codec = codec(name);
        for (int version = codec.versions().lowest(); version <= kafka.highestSupportedVersion(); version++) {
            assertArrayEquals(
                    Utils.toArray(MessageUtil.toByteBufferAccessor(kafka, (short) version)
                            .buffer()),
                    codec.at(version).encode(create(name, components)),
                    name + " v" + version);
        }
    }

    @Test
    void longTextHasAnInt32LengthAndAMapHasSortedDistinctKeys() throws Exception {
        MessageCodec<Object> codec = codec("Types");
        Object value = create("Types", "x", new TreeMap<>(Map.of("a", true, "b", true)).descendingMap());
        String start = "0000000178" + "00000002" + "00016101";

        assertEquals(start + "00016201", HexFormat.of().formatHex(codec.at(0).encode(value)));
        byte[] repeated = HexFormat.of().parseHex(start + "00016101");
        assertThrows(MalformedMessageException.class, () -> codec.at(0).decode(repeated));
    }

    @ParameterizedTest
    @ValueSource(shorts = {0, 1, 2, 3})
    void anAssignmentIsDecodedInItsOwnAndInANewerVersion(short version) throws Exception {
        MessageCodec<Object> codec = codec("Assignment");
        Object value = create("Assignment", List.of(create("Assignment$Topic", "orders", List.of(3))), null);
        List<TopicPartition> partitions = List.of(new TopicPartition("orders", 3));
        byte[] known = Utils.toArray(ConsumerProtocol.serializeAssignment(new Assignment(partitions), version));
        assertArrayEquals(known, codec.encodeWithVersion(value, version));
        assertEquals(value, call("decodeKnownFields", codec, ByteBuffer.wrap(known)));

        ByteBuffer newer =
                ByteBuffer.wrap(Arrays.copyOf(known, known.length + 5)).putShort(0, (short) 4);
        assertEquals(
                partitions,
                ConsumerProtocol.deserializeAssignment(newer.duplicate()).partitions());
        assertThrows(UnsupportedVersionException.class, () -> codec.decodeWithVersion(newer));
        assertEquals(value, call("decodeKnownFields", codec, newer));
        assertEquals(5, newer.remaining());
    }

    @Test
    void offsetCommitsAndTombstonesAreApplied() throws Exception {
        Map<Object, Long> offsets = new HashMap<>();
        call(
                "apply",
                MessageUtil.toCoordinatorTypePrefixedByteBuffer(new LegacyOffsetCommitKey()
                        .setGroup("billing")
                        .setTopic("orders")
                        .setPartition(3)),
                MessageUtil.toVersionPrefixedByteBuffer((short) 0, new LegacyOffsetCommitValue().setOffset(41)),
                offsets);
        assertEquals(Map.of(PARTITION, 41L), offsets);

        call(
                "apply",
                ByteBuffer.wrap(KEY),
                MessageUtil.toVersionPrefixedByteBuffer((short) 4, new OffsetCommitValue().setOffset(42)),
                offsets);
        call(
                "apply",
                MessageUtil.toCoordinatorTypePrefixedByteBuffer(new GroupMetadataKey().setGroup("billing")),
                null,
                offsets);
        assertEquals(Map.of(PARTITION, 42L), offsets);

        call("apply", ByteBuffer.wrap(KEY), null, offsets);
        assertEquals(Map.of(), offsets);
    }

    @Test
    void aKeyStartsWithItsTypeId() throws Exception {
        assertArrayEquals(KEY, (byte[]) call("encodeKey", OffsetCommitKeyCodec.INSTANCE, PARTITION));
        assertEquals(
                "OffsetCommitKey: unsupported version; the data has version 1 and this reader supports versions 0."
                        + " Kafka prefixes a coordinator key with its type id (1 for OffsetCommitKey), not with its version:"
                        + " read the int16, and decode the rest with at(0).decode(..)",
                assertThrows(
                                UnsupportedVersionException.class,
                                () -> OffsetCommitKeyCodec.INSTANCE.decodeWithVersion(KEY))
                        .getMessage());
    }

    @Test
    void aLookupByTypeIdNamesTheRecord() {
        CodecRegistry registry = CodecRegistry.of(new KafkaCodecs());
        assertEquals(
                "only requests and responses can be looked up by API key, but the type was coordinator-key."
                        + " Look up the codec by its record or name, or filter entries();"
                        + " type id 2 is used by dev.wirecord.kafka.group.GroupMetadataKey",
                assertThrows(UnknownApiException.class, () -> registry.entry(MessageType.COORDINATOR_KEY, 2))
                        .getMessage());
    }

    @Test
    void aDuplicateOfTheCatalogsMessageKeepsItsApiKeyAndReplacesIt() throws Exception {
        var own = ServiceLoader.load(CodecProvider.class, listings).stream()
                .filter(provider -> listings.equals(provider.type().getClassLoader()))
                .findFirst()
                .orElseThrow()
                .get();
        KafkaCodecs catalog = new KafkaCodecs();
        String advice = "AddOffsetsToTxnRequest. Both declare the same message: remove one, or use its codec's INSTANCE"
                + " without a registry. To let one provider replace the codecs of another, write"
                + " CodecRegistry.of(new dev.wirecord.kafka.KafkaCodecs()).with(new "
                + own.getClass().getName() + "())"
                + ". Pass that to registry(...) of the builder of a connection, server, proxy or mock."
                + " A provider's default name can change when you add a message, so set it with"
                + " -Awirecord.provider=NAME, with a different qualified name in each module";
        for (var error : List.of(
                assertThrows(DuplicateCodecException.class, () -> CodecRegistry.of(own, catalog)),
                assertThrows(DuplicateCodecException.class, () -> CodecRegistry.of(catalog, own)))) {
            assertTrue(error.toString().endsWith(advice), error.toString());
        }
        assertEquals(
                codec("AddOffsetsToTxnRequest"),
                CodecRegistry.of(catalog).with(own).request(25));
    }

    @SuppressWarnings("unchecked") // The records exist only at run time.
    private static MessageCodec<Object> codec(String name) throws ReflectiveOperationException {
        var instance = listings.loadClass("Listings_" + name + "Codec").getField("INSTANCE");
        instance.setAccessible(true);
        return (MessageCodec<Object>) instance.get(null);
    }

    private static Object create(String name, Object... components) throws ReflectiveOperationException {
        Constructor<?> constructor = listings.loadClass("Listings$" + name).getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return constructor.newInstance(components);
    }

    private static Object call(String name, Object... arguments) throws ReflectiveOperationException {
        Method method = Arrays.stream(listings.loadClass("Listings").getDeclaredMethods())
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow();
        method.setAccessible(true);
        return method.invoke(null, arguments);
    }
}

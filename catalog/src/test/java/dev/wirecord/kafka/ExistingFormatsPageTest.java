package dev.wirecord.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.support.Page;
import dev.wirecord.type.TaggedFields;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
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
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles the listings of existing-formats.md, and runs them against Kafka's bytes. {@link LogRecipesTest} has the rest. */
class ExistingFormatsPageTest {

    private static final Page PAGE = Page.read("reference/existing-formats.md");

    private static URLClassLoader listings;

    @BeforeAll
    static void compile(@TempDir Path directory) throws IOException {
        String formats = PAGE.text().substring(0, PAGE.text().indexOf("## Read `__consumer_offsets`"));
        List<String> blocks = new Page(formats).blocks("java");
        Path source = Files.writeString(directory.resolve("Listings.java"), """
                import dev.wirecord.annotation.*;
                import dev.wirecord.codec.MessageCodec;
                import dev.wirecord.io.ByteReader;
                import dev.wirecord.type.*;
                import java.nio.ByteBuffer;
                import java.util.*;

                class Listings {
                    @KafkaMessage(type = MessageType.DATA, versions = "0")
                    record Types(@KafkaField(adapter = LongText.class) String text, Map<String, Boolean> map) {}
                    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
                    record Endpoint(String name, String host, %s port, short securityProtocol) {}
                    @KafkaMessage(type = MessageType.HEADER, versions = "1-2", flexible = "2+")
                    record Header(short apiKey, short apiVersion, int correlationId,
                            @KafkaField(nullable = "1+", flexible = "none") String clientId) {}
                    %s
                }
                """.formatted(
                        Page.matches("`uint16` \\| `(.*)`", PAGE.text()).get(0), String.join("\n", blocks)));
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

package dev.wirecord.kafka.conversation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Conversation;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.frame.Frames;
import dev.wirecord.kafka.KafkaCodecs;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfigCollection;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages are written, and read again without their secrets, by kafka-clients. */
class RedactorTest {

    private static final String SECRET = "correct horse battery staple";
    private static final byte[] SECRET_BYTES = SECRET.getBytes(StandardCharsets.UTF_8);

    private final CodecRegistry registry = CodecRegistry.of(new KafkaCodecs());
    private final Redactor redactor = new Redactor(registry);
    private final Conversation conversation = new Conversation();

    @Test
    void aLoginIsHidden() {
        ByteBuffer frame = redactor.request(
                request("SaslAuthenticateRequest", 2, new SaslAuthenticateRequestData().setAuthBytes(SECRET_BYTES)));

        assertFalse(text(frame).contains(SECRET));
        SaslAuthenticateRequestData shown = new SaslAuthenticateRequestData(body(frame), (short) 2);
        assertEquals("***", new String(shown.authBytes(), StandardCharsets.UTF_8));
    }

    @Test
    void scramCredentialsAreHiddenAndTheirUserIsNot() {
        AlterUserScramCredentialsRequestData request = new AlterUserScramCredentialsRequestData()
                .setUpsertions(List.of(new ScramCredentialUpsertion()
                        .setName("alice")
                        .setIterations(4096)
                        .setSalt(SECRET_BYTES)
                        .setSaltedPassword(SECRET_BYTES)));

        ByteBuffer frame = redactor.request(request("AlterUserScramCredentialsRequest", 0, request));

        assertFalse(text(frame).contains(SECRET));
        ScramCredentialUpsertion shown = new AlterUserScramCredentialsRequestData(body(frame), (short) 0)
                .upsertions()
                .get(0);
        assertEquals("alice", shown.name());
        assertEquals(4096, shown.iterations());
    }

    @Test
    void ofOptionsOnlySecretOnesAreHidden() {
        AlterableConfigCollection configs = new AlterableConfigCollection();
        configs.add(new AlterableConfig().setName("ssl.keystore.password").setValue(SECRET));
        configs.add(new AlterableConfig()
                .setName("listener.name.sasl.plain.sasl.jaas.config")
                .setValue(SECRET));
        configs.add(new AlterableConfig().setName("log.retention.ms").setValue("86400000"));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources()
                .add(new AlterConfigsResource()
                        .setResourceType((byte) 4)
                        .setResourceName("1")
                        .setConfigs(configs));

        ByteBuffer frame = redactor.request(request("IncrementalAlterConfigsRequest", 1, request));

        assertFalse(text(frame).contains(SECRET));
        assertTrue(text(frame).contains("86400000"));
    }

    @Test
    void aDelegationTokenIsHiddenInTheAnswer() {
        Exchange exchange = request("CreateDelegationTokenRequest", 3, new CreateDelegationTokenRequestData());
        byte[] answer = bytes(
                3,
                new CreateDelegationTokenResponseData()
                        .setTokenId("the id")
                        .setPrincipalName("alice")
                        .setHmac(SECRET_BYTES));
        conversation.answer(
                exchange,
                ByteBuffer.wrap(FrameBytes.of(
                        registry.codec("CreateDelegationTokenResponse").schema(), 3, 1, null, answer)));

        ByteBuffer frame = redactor.answer(exchange).orElseThrow();

        assertFalse(text(frame).contains(SECRET));
        assertTrue(text(frame).contains("the id"));
        new Frames(registry).decodeResponse(frame, exchange.id().apiKey(), 3);
    }

    @Test
    void ofRecordsOffsetsKeysAndSizesStay() {
        MemoryRecords records = MemoryRecords.withRecords(
                7L,
                Compression.gzip().build(),
                new SimpleRecord(1_000L, "first".getBytes(StandardCharsets.UTF_8), SECRET_BYTES),
                new SimpleRecord(2_000L, (byte[]) null, null));
        Exchange exchange = request("ProduceRequest", 12, produce(records));

        ByteBuffer frame = redactor.request(exchange);

        MutableRecordBatch batch = records(frame).batches().iterator().next();
        batch.ensureValid();
        List<Record> shown = list(batch);
        assertEquals(List.of(7L, 8L), shown.stream().map(Record::offset).toList());
        assertEquals(
                List.of(1_000L, 2_000L), shown.stream().map(Record::timestamp).toList());
        assertEquals("first", text(shown.get(0).key()));
        assertEquals("*".repeat(SECRET.length()), text(shown.get(0).value()));
        assertFalse(shown.get(1).hasValue());
        assertEquals(
                exchange.frame(),
                redactor.withRecordValues().request(exchange),
                "records are shown to who asks for them");
    }

    @Test
    void aCorruptBatchStaysCorrupt() {
        ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(SECRET_BYTES))
                .buffer();
        ByteBuffer two = ByteBuffer.allocate(2 * batch.remaining())
                .put(batch.duplicate())
                .put(batch.duplicate())
                .flip();
        two.put(batch.remaining() - 2, (byte) '!');

        ByteBuffer frame = redactor.request(request("ProduceRequest", 12, produce(MemoryRecords.readableRecords(two))));

        List<Boolean> valid = new ArrayList<>();
        records(frame).batches().forEach(each -> valid.add(each.isValid()));
        assertEquals(List.of(false, true), valid);
        assertFalse(text(frame).contains("horse"));
    }

    private static ProduceRequestData produce(MemoryRecords records) {
        TopicProduceDataCollection topics = new TopicProduceDataCollection();
        topics.add(new TopicProduceData()
                .setName("orders")
                .setPartitionData(List.of(new PartitionProduceData().setRecords(records))));
        return new ProduceRequestData().setAcks((short) -1).setTopicData(topics);
    }

    private static MemoryRecords records(ByteBuffer frame) {
        return (MemoryRecords) new ProduceRequestData(body(frame), (short) 12)
                .topicData()
                .iterator()
                .next()
                .partitionData()
                .get(0)
                .records();
    }

    private static List<Record> list(MutableRecordBatch batch) {
        List<Record> records = new ArrayList<>();
        batch.forEach(records::add);
        return records;
    }

    @Test
    void damagedRecordsAndMessagesAreHiddenAsAWhole() {
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(SECRET_BYTES));
        ByteBuffer frame = request("ProduceRequest", 12, produce(records)).frame();
        byte[] damaged = new byte[frame.remaining()];
        frame.get(damaged);
        // The number of records, which is not at the end of the batch's header only by the first record.
        int count = text(ByteBuffer.wrap(damaged)).indexOf(SECRET) - 6 - 4;
        damaged[count] = 9;
        assertFalse(text(redactor.request(conversation.request(ByteBuffer.wrap(damaged))))
                .contains(SECRET));

        byte[] fromTheFuture = FrameBytes.of(
                registry.codec("SaslAuthenticateRequest").schema(),
                2,
                1,
                "test",
                bytes(2, new SaslAuthenticateRequestData().setAuthBytes(SECRET_BYTES)));
        fromTheFuture[7] = 99;
        ByteBuffer hidden = redactor.request(conversation.request(ByteBuffer.wrap(fromTheFuture)));
        assertFalse(text(hidden).contains(SECRET));
        assertEquals(fromTheFuture.length, hidden.remaining());
    }

    @Test
    void tokensWithoutAHeaderAreHidden() {
        byte[] handshake = FrameBytes.of(
                registry.codec("SaslHandshakeRequest").schema(), 0, 1, "test", new byte[] {0, 5, 'P', 'L', 'A', 'I', 'N'
                });
        Exchange greeting = conversation.request(ByteBuffer.wrap(handshake));
        ByteBuffer accepted = ByteBuffer.wrap(new byte[] {0, 0, 0, 10, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        conversation.answer(conversation.response(accepted), accepted);
        assertArrayEquals(handshake, redactor.request(greeting).array());

        ByteBuffer token = ByteBuffer.allocate(4 + SECRET_BYTES.length)
                .putInt(SECRET_BYTES.length)
                .put(SECRET_BYTES)
                .flip();
        Exchange login = conversation.request(token);

        assertTrue(login.isToken());
        assertEquals("*".repeat(SECRET.length()), text(redactor.request(login).position(4)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "000c 0000 00000001 7000", // the client id is longer than the frame
                "000c 0004 00000001 ffff 7f", // the tag section is, too
                "fffe 0000 00000001 ffff",
                "000c fffe 00000001 ffff"
            })
    void aFrameWithAnInvalidHeaderIsMaskedWhole(String header) {
        ByteBuffer frame = redactor.request(secretAfter(header)).position(4);

        assertEquals("*".repeat(frame.getInt(0)), text(frame));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2710 0000 00000001 ffff",
                "03e8 03e8 00011170 0001 61",
                "000c 0063 61626364 0001 61",
                "0007 0000 00000001" // ControlledShutdown v0 has no client id
            })
    void unknownApisAndVersionsWithAValidHeaderStay(String header) {
        Exchange exchange = secretAfter(header);

        assertEquals(exchange.frame(), redactor.request(exchange));
    }

    @Test
    void unknownTaggedFieldsBesideCredentialsAreMasked() {
        SaslAuthenticateRequestData request = new SaslAuthenticateRequestData();
        request.unknownTaggedFields().add(new RawTaggedField(7, SECRET_BYTES));

        ByteBuffer frame = redactor.request(request("SaslAuthenticateRequest", 2, request));

        assertEquals(
                List.of(new RawTaggedField(7, "*".repeat(SECRET.length()).getBytes(StandardCharsets.UTF_8))),
                new SaslAuthenticateRequestData(body(frame), (short) 2).unknownTaggedFields());
    }

    @Test
    void aDecodingErrorDoesNotQuoteASecretThatWasReadAsALength() {
        Exchange exchange = secretAfter("0024 0000 00000001 ffff");

        MalformedMessageException error =
                assertThrows(MalformedMessageException.class, () -> exchange.request(new Frames(registry)));

        assertEquals("malformed data, not quoted because it may be secret", error.reason());
        assertEquals("authBytes", error.fieldPath().orElseThrow());
    }

    private Exchange secretAfter(String hex) {
        byte[] header = HexFormat.of().parseHex(hex.replace(" ", ""));
        int size = header.length + SECRET_BYTES.length;
        return conversation.request(ByteBuffer.allocate(4 + size)
                .putInt(size)
                .put(header)
                .put(SECRET_BYTES)
                .flip());
    }

    private Exchange request(String name, int version, Message message) {
        return conversation.request(ByteBuffer.wrap(
                FrameBytes.of(registry.codec(name).schema(), version, 1, "test", bytes(version, message))));
    }

    private static byte[] bytes(int version, Message message) {
        ByteBuffer buffer =
                MessageUtil.toByteBufferAccessor(message, (short) version).buffer();
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    /** What follows the header of a flexible request whose client is called "test". */
    private static ByteBufferAccessor body(ByteBuffer frame) {
        int header = 4 + 8 + 2 + "test".length() + 1;
        return new ByteBufferAccessor(frame.duplicate().position(header));
    }

    private static String text(ByteBuffer bytes) {
        return StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString();
    }
}

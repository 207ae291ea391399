package dev.wirecord.explorer.input.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.InputReader;
import dev.wirecord.explorer.input.Piece;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.network.RequestConvertToJson;
import org.apache.kafka.network.Session;
import org.junit.jupiter.api.Test;

/** Lines that Kafka's own classes print. */
class LogsTest {

    private static final InputReader READER = new InputReader(CodecRegistry.load());

    private static byte[] frame(RequestHeader header, ApiMessage body) {
        return framed(RequestUtils.serialize(header.data(), header.headerVersion(), body, header.apiVersion()));
    }

    private static byte[] framed(ByteBuffer message) {
        return ByteBuffer.allocate(Integer.BYTES + message.remaining())
                .putInt(message.remaining())
                .put(message)
                .array();
    }

    /** As NetworkClient logs what it sends. */
    private static String sent(RequestHeader header, Object request) {
        return "[2026-12-23 16:02:11,250] DEBUG [Consumer clientId=c, groupId=g] Sending " + header.apiKey()
                + " request with header " + header + " and timeout 30000 to node -1: " + request
                + " (org.apache.kafka.clients.NetworkClient)\n";
    }

    private static GivenBytes read(String log) {
        return READER.content(log.getBytes(StandardCharsets.UTF_8));
    }

    private static void assertIsRead(ApiKeys api, int version, ApiMessage body) {
        RequestHeader header = new RequestHeader(api, (short) version, "a, client)", 5);

        assertArrayEquals(frame(header, body), read(sent(header, body)).bytes(), body::toString);
    }

    @Test
    void requestsOfClients() {
        assertIsRead(
                ApiKeys.METADATA,
                12,
                new MetadataRequestData()
                        .setTopics(List.of(
                                new MetadataRequestData.MetadataRequestTopic().setName("it's, a='b'"),
                                new MetadataRequestData.MetadataRequestTopic()
                                        .setName(null)
                                        .setTopicId(new Uuid(1, 2)))));
        assertIsRead(
                ApiKeys.API_VERSIONS,
                3,
                new ApiVersionsRequestData()
                        .setClientSoftwareName("apache-kafka-java")
                        .setClientSoftwareVersion("4.4.0"));
        assertIsRead(
                ApiKeys.JOIN_GROUP,
                5,
                new JoinGroupRequestData()
                        .setGroupId("g")
                        .setProtocolType("consumer")
                        .setProtocols(new JoinGroupRequestData.JoinGroupRequestProtocolCollection(
                                List.of(new JoinGroupRequestData.JoinGroupRequestProtocol()
                                                .setName("range")
                                                .setMetadata(new byte[] {0, -2, 'a'}))
                                        .iterator())));
        assertIsRead(
                ApiKeys.FETCH,
                12,
                new FetchRequestData()
                        .setMaxWaitMs(500)
                        .setTopics(List.of(new FetchRequestData.FetchTopic()
                                .setTopic("orders")
                                .setPartitions(
                                        List.of(new FetchRequestData.FetchPartition().setFetchOffset(1L << 40))))));
        assertIsRead(ApiKeys.DELETE_GROUPS, 2, new DeleteGroupsRequestData().setGroupsNames(List.of("a", "b")));
    }

    @Test
    void responsesOfClients() {
        RequestHeader header = new RequestHeader(ApiKeys.HEARTBEAT, (short) 4, "c", 5);
        HeartbeatResponse response = new HeartbeatResponse(new HeartbeatResponseData().setErrorCode((short) 25));

        GivenBytes given =
                read("Received HEARTBEAT response from node 1 for request with header " + header + ": " + response);

        assertArrayEquals(
                framed(RequestUtils.serialize(
                        header.toResponseHeader().data(), (short) 1, response.data(), header.apiVersion())),
                given.bytes());
        assertEquals(12, given.pieces().get(0).answered().apiKey());
    }

    @Test
    void aRequestWithoutItsMessage() {
        RequestHeader header = new RequestHeader(ApiKeys.PRODUCE, (short) 9, "p", 5);
        String line = sent(header, new ProduceRequest(produce(), (short) 9));

        assertEquals(
                "This line refers to Produce v9 with correlation id 5, but does not contain the message. \"wirecord"
                        + " proxy\""
                        + " shows it.",
                assertThrows(InputException.class, () -> read(line))
                        .getMessage()
                        .replaceFirst("^Line 1, column \\d+: ", ""));
        // As librdkafka logs with debug=protocol
        assertEquals(
                "Line 1, column 100: librdkafka names MetadataRequest v4 here, but does not log the message."
                        + " \"wirecord proxy\" shows it.",
                assertThrows(
                                InputException.class,
                                () -> read("%7|1766505731.250|SEND|rdkafka#producer-1| [thrd:localhost:9092/bootstrap]:"
                                        + " localhost:9092/1: Sent MetadataRequest (v4, 34 bytes @ 0, CorrId 2)\n"))
                        .getMessage());
    }

    @Test
    void aMessageThatBreaksOff() {
        String header = new RequestHeader(ApiKeys.METADATA, (short) 12, "c", 5).toString();

        for (String value : List.of("null", "tru", "")) {
            String line = header + ": MetadataRequestData(topics=[], allowAutoTopicCreation=" + value;
            assertEquals(
                    "The logged message is incomplete: expected bool.",
                    assertThrows(InputException.class, () -> read(line))
                            .getMessage()
                            .replaceFirst("^Line 1, column \\d+: ", ""),
                    line);
        }
    }

    private static ProduceRequestData produce() {
        MemoryRecords records = MemoryRecords.withRecords(
                Compression.NONE, new SimpleRecord("hello".getBytes(StandardCharsets.US_ASCII)));
        return new ProduceRequestData()
                .setAcks((short) -1)
                .setTopicData(new ProduceRequestData.TopicProduceDataCollection(
                        List.of(new ProduceRequestData.TopicProduceData()
                                        .setName("orders")
                                        .setPartitionData(List.of(
                                                new ProduceRequestData.PartitionProduceData().setRecords(records))))
                                .iterator()));
    }

    /** As RequestChannel logs them with {@code kafka.request.logger=DEBUG}. */
    @Test
    void theRequestLogOfBrokers() throws Exception {
        RequestHeader header = new RequestHeader(ApiKeys.HEARTBEAT, (short) 4, "c", 5);
        HeartbeatRequestData request =
                new HeartbeatRequestData().setGroupId("g {").setMemberId("m").setGenerationId(3);
        HeartbeatResponseData response = new HeartbeatResponseData().setErrorCode((short) 25);
        RequestContext context = new RequestContext(
                header,
                "127.0.0.1:9092-127.0.0.1:50000-0",
                InetAddress.getLoopbackAddress(),
                KafkaPrincipal.ANONYMOUS,
                new ListenerName("PLAINTEXT"),
                SecurityProtocol.PLAINTEXT,
                ClientInformation.EMPTY,
                false);
        String line = "[2026-12-23 16:02:11,250] DEBUG Completed request:"
                + RequestConvertToJson.requestDescMetrics(
                        header,
                        Optional.of(
                                RequestConvertToJson.request(new HeartbeatRequest.Builder(request).build((short) 4))),
                        Optional.of(RequestConvertToJson.response(new HeartbeatResponse(response), (short) 4)),
                        context,
                        new Session(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress()),
                        false,
                        1,
                        2,
                        3,
                        4,
                        5,
                        6,
                        7,
                        8,
                        9)
                + " (kafka.request.logger)\n";

        List<Piece> pieces = read(line + line).pieces();

        assertEquals(4, pieces.size());
        assertArrayEquals(frame(header, request), pieces.get(2).bytes());
        assertArrayEquals(
                framed(RequestUtils.serialize(header.toResponseHeader().data(), (short) 1, response, (short) 4)),
                pieces.get(3).bytes());
    }

    /** What Python's logging and json.dumps make of a frame, and xxd of another. */
    @Test
    void entriesInJson() {
        byte[] frame = HexFormat.of().parseHex("0000000e001200000000000700047465ff74");

        assertArrayEquals(frame, read("""
            {"@timestamp": "2026-12-23T16:02:11.250Z", "level": "DEBUG", "trace.id": "4bf92f3577b34da6a3ce929d0e0e4736", \
            "message": "sending b'\\\\x00\\\\x00\\\\x00\\\\x0e\\\\x00\\\\x12\\\\x00\\\\x00\\\\x00\\\\x00\\\\x00\\\\x07\\\\x00\\\\x04te\\\\xfft'"}
            """).bytes());
        assertArrayEquals(
                frame,
                read("\"00000000: 0000 000e 0012 0000 0000 0007 0004 7465  ..............te\\n"
                                + "00000010: ff74                                     .t\\n\"")
                        .bytes());
        assertArrayEquals(
                frame,
                read("{\"size\": 18, \"payload\": \"AAAADgASAAAAAAAHAAR0Zf90\"}")
                        .bytes());
    }

    @Test
    void theJsonOfTshark() {
        GivenBytes given = read("""
            [
              {
                "_index": "packets-2023-11-14",
                "_type": "doc",
                "_score": null,
                "_source": {
                  "layers": {
                    "frame_raw": [
                      "02000000000202000000000108004500004400004000400626b20a0000010a000002c350238400000064000001f4\
            5018ffff0000000000000018000c0000000000010004746573740001670000000100016d",
                      0,
                      82,
                      0,
                      1
                    ]
                  }
                }
              }
            ]
            """);

        assertEquals("a packet in the JSON of tshark", given.form());
        assertEquals(
                "00000018000c0000000000010004746573740001670000000100016d",
                HexFormat.of().formatHex(given.bytes()));
    }

    @Test
    void recordsThatAreLoggedByTheirSize() {
        RequestHeader header = new RequestHeader(ApiKeys.PRODUCE, (short) 9, "p", 5);
        GivenBytes given = read("Completed request:"
                + RequestConvertToJson.requestDesc(
                        header,
                        Optional.of(RequestConvertToJson.request(new ProduceRequest(produce(), (short) 9))),
                        false));

        ProduceRequestData without = produce();
        without.topicData().iterator().next().partitionData().get(0).setRecords(null);
        assertArrayEquals(frame(header, without), given.bytes());
        assertEquals(List.of("The log has only the size of record batches, so they are shown as null."), given.notes());
    }
}

package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.TestMessages.ORDERS;
import static dev.wirecord.explorer.command.TestMessages.fetch;
import static dev.wirecord.explorer.command.TestMessages.fetched;
import static dev.wirecord.explorer.command.TestMessages.heartbeat;
import static dev.wirecord.explorer.command.TestMessages.leaders;
import static dev.wirecord.explorer.command.TestMessages.lookup;
import static dev.wirecord.explorer.command.TestMessages.produce;
import static dev.wirecord.explorer.command.TestMessages.produced;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.wirecord.explorer.command.TestCapture.Connection;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Findings about brokers that a client cannot use, and the healthy traffic that resembles them. */
class ConnectionFindingsTest {

    private final TestCapture capture = new TestCapture();

    private Connection start(String clientId, int broker) {
        var request = new ApiVersionsRequestData()
                .setClientSoftwareName("apache-kafka-java")
                .setClientSoftwareVersion("3.9.0");
        return capture.connect(clientId, broker).call(1, 2, 3, request, new ApiVersionsResponseData());
    }

    private static void repeatLookup(Connection connection, MetadataRequestData request, String... hosts) {
        for (int millis = 100; millis < 6_000; millis += 1_000) {
            connection.call(millis, millis + 1, 12, request, leaders(hosts));
        }
    }

    @Test
    void aRefusalIsMatchedWithAHostNameByItsPort() {
        start("shop", 2)
                .call(10, 11, 12, lookup(), leaders("kafka-1", "kafka-2"))
                .call(20, 21, 9, produce(), produced(0, Errors.NONE));
        capture.refuse(30, 3);
        capture.findings()
                .assertFirst(
                        "BROKER_UNREACHABLE",
                        "Connection refused by 192.0.2.3:9092: 1 attempt from \"shop\"",
                        "kafka-2:9092 (node 2)");
    }

    @Test
    void aDeadBootstrapAddressRanksLast() {
        capture.refuse(0, 9);
        capture.findings().assertFirst("BROKER_UNREACHABLE", "bootstrap.servers");
        start("shop", 2)
                .call(10, 11, 12, lookup(), leaders("192.0.2.2"))
                .call(20, 21, 9, produce(), produced(0, Errors.INVALID_RECORD));
        assertEquals(List.of("ERROR", "CONNECTION_FAILED"), capture.findings().kinds());
    }

    @Test
    void aSynNeedsTimeToCountAsUnanswered() {
        Connection attempt = capture.attempt(0, new InetSocketAddress("192.0.2.3", 9092));
        capture.findings().assertNone();
        capture.connect("other", 2).call(5_000, 5_001, 9, produce(), produced(0, Errors.NONE));
        capture.findings().assertFirst("BROKER_UNREACHABLE", "Connection timeout at 192.0.2.3:9092");
        attempt.send(1_000, false, TestCapture.SYN | TestCapture.ACK);
        capture.findings().assertNone();
    }

    @Test
    void fallingBackFromIpv6IsHealthy() {
        capture.refuse(0, 2);
        capture.convertToIpv6();
        capture.findings().assertFirst("BROKER_UNREACHABLE", "[2001:db8:0:0:0:0:0:2]:9092");
        start("shop", 2)
                .call(10, 11, 12, lookup(), leaders("kafka"))
                .call(20, 21, 9, produce(), produced(0, Errors.NONE));
        capture.findings().assertNone();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka", "localhost", "192.0.2.77"})
    void aProducerStopsAfterItsLookup(String host) {
        Connection shop = start("shop", 2).call(10, 11, 12, lookup(), leaders(host));
        capture.findings().assertFirst("BROKER_NOT_CONTACTED", host + ":9092 (node 1)", "leader of topic orders");
        // DNS or NAT leads to the bootstrap address after all.
        shop.call(20, 21, 9, produce(), produced(0, Errors.NONE));
        capture.findings().assertNone();
    }

    @Test
    void oneOfSeveralHostNamesDoesNotResolve() {
        Connection shop = start("shop", 2)
                .call(10, 11, 12, lookup(), leaders("kafka-1", "kafka-2"))
                .call(20, 21, 13, produce(), produced(0, Errors.NONE));
        capture.findings().assertNone();
        repeatLookup(shop, lookup(), "kafka-1", "kafka-2");
        assertEquals(
                1,
                capture.findings()
                        .assertFirst("BROKER_NOT_CONTACTED", "kafka-2:9092 (node 2)", "resolve")
                        .kinds()
                        .size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shortRunsAreARetryLoopOnlyIfTheyReachNoLeader(boolean produces) {
        for (int millis = 1_000; millis <= 3_000; millis += 1_000) {
            Connection run = capture.connect("kcat", 2)
                    .call(millis, millis + 1, 0, new ApiVersionsRequestData(), new ApiVersionsResponseData())
                    .call(millis + 10, millis + 11, 12, lookup(), leaders("192.0.2.2", "192.0.2.3", "192.0.2.4"));
            if (produces) {
                run.call(millis + 20, millis + 21, 9, produce(), produced(0, Errors.NONE));
            }
            run.send(millis + 30, true, TestCapture.FIN);
        }
        if (produces) {
            capture.findings().assertNone();
        } else {
            capture.findings()
                    .assertFirst(
                            "BROKER_NOT_CONTACTED",
                            "Broker not contacted: no request was seen from \"kcat\" at 192.0.2.1 to 192.0.2.3:9092 (node 2)");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shortRunsDoNotHideAStuckClientWithTheSameClientId(boolean reusesPort) {
        Connection first = capture.connect("rdkafka", 2);
        for (int millis = 500; millis < 6_000; millis += 1_000) {
            Connection run = reusesPort ? first : capture.connect("rdkafka", 2);
            run.call(millis, millis + 1, 0, new ApiVersionsRequestData(), new ApiVersionsResponseData())
                    .call(millis + 10, millis + 11, 12, lookup(), leaders("192.0.2.2", "192.0.2.3"))
                    .call(millis + 20, millis + 21, 9, produce(), produced(0, Errors.NONE));
        }
        capture.findings().assertNone();

        repeatLookup(capture.connect("rdkafka", 2), lookup(), "192.0.2.2", "192.0.2.3");

        capture.findings().assertFirst("BROKER_NOT_CONTACTED", "192.0.2.3:9092 (node 2)");
    }

    static Stream<Arguments> requestsThatNameAGroup() {
        byte group = ConfigResource.Type.GROUP.id();
        return Stream.of(
                arguments(
                        new DescribeConfigsRequestData()
                                .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource()
                                        .setResourceType(group)
                                        .setResourceName("billing"))),
                        new DescribeConfigsResponseData()
                                .setResults(List.of(new DescribeConfigsResponseData.DescribeConfigsResult()
                                        .setResourceType(group)
                                        .setResourceName("billing")))),
                arguments(new ShareAcknowledgeRequestData().setGroupId("billing"), new ShareAcknowledgeResponseData()),
                arguments(
                        new AddOffsetsToTxnRequestData()
                                .setTransactionalId("tx")
                                .setGroupId("billing"),
                        new AddOffsetsToTxnResponseData()));
    }

    @ParameterizedTest
    @MethodSource("requestsThatNameAGroup")
    void aRequestThatNamesAGroupNeedNotGoToItsCoordinator(ApiMessage request, ApiMessage response) {
        Connection leader = start("shop", 2)
                .call(10, 11, 12, lookup(), leaders("kafka-1", "kafka-2"))
                .call(
                        20,
                        21,
                        3,
                        new FindCoordinatorRequestData().setKey("billing"),
                        new FindCoordinatorResponseData()
                                .setNodeId(2)
                                .setHost("kafka-2")
                                .setPort(9092))
                .call(30, 31, 1, request, response)
                .call(40, 41, 9, produce(), produced(0, Errors.NONE));
        start("shop", 3).call(50, 51, 0, heartbeat("billing", "m", 1), new HeartbeatResponseData());
        repeatLookup(leader, lookup(), "kafka-1", "kafka-2");
        capture.findings().assertNone();
    }

    @Test
    void aCaptureAtOneBrokerLacksTheOthers() {
        start("shop", 2).call(10, 11, 12, lookup(), leaders("192.0.2.2", "192.0.2.3"));
        start("other", 2).call(9_000, 9_001, 9, produce(), produced(0, Errors.NONE));
        assertEquals(
                "whether clients can reach 192.0.2.3:9092 (node 2)",
                capture.findings().summary().at("/unchecked/0").asText());
        capture.findings().assertNone();
    }

    @Test
    void anotherClientLibraryMustRetryToCountAsStuck() {
        Connection kcat = capture.connect("kcat", 2)
                .call(1, 2, 0, new ApiVersionsRequestData(), new ApiVersionsResponseData())
                .call(10, 11, 4, lookup(), leaders("localhost"));
        capture.findings().assertNone();
        repeatLookup(kcat, lookup(), "localhost");
        repeatLookup(capture.connect("consumer", 2), lookup().setAllowAutoTopicCreation(false), "localhost");
        capture.findings().assertFirst("BROKER_NOT_CONTACTED", "\"kcat\"", "\"consumer\"");
    }

    @Test
    void aConsumerWithoutItsCoordinatorNeedsNoLeadersYet() {
        Connection bill = start("bill", 2)
                .call(
                        10,
                        11,
                        3,
                        new FindCoordinatorRequestData().setKey("billing"),
                        new FindCoordinatorResponseData()
                                .setNodeId(2)
                                .setHost("kafka-2")
                                .setPort(9092));
        repeatLookup(bill, lookup(), "kafka-1", "kafka-2");
        assertEquals(
                1,
                capture.findings()
                        .assertFirst("BROKER_NOT_CONTACTED", "kafka-2:9092", "coordinator of group billing")
                        .kinds()
                        .size());
    }

    @Test
    void encryptedTrafficIsInconclusive() {
        byte[] handshake = HexFormat.of().parseHex("160303002001" + "00".repeat(31));
        capture.connect("", 2).send(1, true, TestCapture.DATA, handshake).send(2, false, TestCapture.DATA, handshake);
        String text = Run.withInput(capture.bytes(), "explain", "--summary").out();
        assertTrue(
                text.startsWith(
                        "Findings\n  Inconclusive: there are no requests to check. Not checked: 1 TLS connection"),
                text);
    }

    @Test
    void aMonitorNeedsNoLeaders() {
        repeatLookup(start("monitor", 2), lookup().setAllowAutoTopicCreation(false), "kafka-1", "kafka-2");
        capture.findings().assertNone();
    }

    @Test
    void aListenerThatServesOthersWithoutSaslDoesNotRequireIt() {
        start("shop", 2).request(10, 12, lookup()).send(11, false, TestCapture.FIN);
        capture.findings().assertFirst("SASL_MISMATCH", "requires SASL");
        start("other", 2).call(20, 21, 9, produce(), produced(0, Errors.NONE));
        assertEquals(List.of("DISCONNECTED"), capture.findings().kinds());
    }

    @Test
    void aRemovedVersionIsNoSaslMismatch() {
        start("legacy", 2).request(10, 0, 2, TestMessages.produceV2()).send(11, false, TestCapture.RESET);
        capture.findings().assertFirst("DISCONNECTED", "\"legacy\"", "Kafka 4 removed");
    }

    @Test
    void aBrokerDisconnectsInsideALargeRequest() {
        start("shop", 2).request(10, 9, produce()).declareSize(3_000_000).send(11, false, TestCapture.RESET);
        capture.findings()
                .assertFirst("DISCONNECTED", "up to 3,000,000 bytes", "by the broker after", "socket.request.max.bytes")
                .assertEvidence("3000000");
    }

    @Test
    void aBrokerDisconnectsInsideARequestAboveItsDefaultLimit() {
        start("shop", 2).request(10, 9, produce()).declareSize(150_000_000).send(11, false, TestCapture.RESET);
        capture.findings()
                .assertFirst("DISCONNECTED", "of 150000000 bytes of a request", "socket.request.max.bytes")
                .assertEvidence("150000000");
    }

    @Test
    void aSizeThatTheBrokerAcceptsIsNotBlamed() {
        start("shop", 2)
                .call(5, 6, 9, produce().setTransactionalId("x".repeat(900)), produced(0, Errors.NONE))
                .request(10, 9, produce())
                .declareSize(800)
                .send(11, false, TestCapture.RESET);
        capture.findings().assertFirst("DISCONNECTED", "up to 800 bytes", "shutdown");
    }

    @Test
    void aClientDisconnectsInsideItsRequest() {
        start("shop", 2).request(10, 9, produce()).declareSize(3_000_000).send(5_000, true, TestCapture.RESET);
        capture.findings().assertFirst("NO_RESPONSE", "closed by the client after", "of 3000000 bytes of a request");
    }

    @ParameterizedTest
    @CsvSource({"true, client", "false, broker"})
    void aResponseNeverArrivesInFull(boolean isByClient, String closer) {
        for (int millis = 10; millis <= 30; millis += 10) {
            capture.findings().assertNone();
            start("bill", 2)
                    .call(millis, millis + 1, 13, fetch(-1, ORDERS), fetched(0, 1))
                    .declareSize(5_000_000)
                    .send(millis + 2, isByClient, TestCapture.FIN);
        }
        capture.findings()
                .assertFirst("DISCONNECTED", "3 Fetch requests", "by the " + closer, "of 5000000 bytes of a response");
    }

    @Test
    void neitherAShutdownNorASnapLengthIsAnIncompleteResponse() {
        for (int i = 0; i < 3; i++) {
            start("stops", 2)
                    .call(10, 11, 13, fetch(-1, ORDERS), fetched(0, 2))
                    .call(12, 13, 13, fetch(-1, ORDERS), fetched(1, 2))
                    .declareSize(5_000_000)
                    .send(14, true, TestCapture.RESET);
            start("once", 2).call(10, 11, 13, fetch(-1, ORDERS), fetched(0, 1)).send(14, true, TestCapture.RESET);
        }
        capture.findings().assertNone();
        new Findings(capture.bytes(200, 0, Long.MAX_VALUE)).assertNone();
    }

    @Test
    void aMalformedResponseIsAFinding() {
        capture.connect("shop", 2).request(10, 0, heartbeat("billing", "m", 1)).response(11, "00");
        capture.findings()
                .assertFirst("MALFORMED_MESSAGE", "1 Heartbeat request")
                .assertEvidence("Cannot decode");
    }
}

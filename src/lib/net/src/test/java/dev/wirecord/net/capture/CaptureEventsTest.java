package dev.wirecord.net.capture;

import static dev.wirecord.net.capture.Listing.responded;
import static dev.wirecord.net.capture.TcpScript.ACK;
import static dev.wirecord.net.capture.TcpScript.BROKER;
import static dev.wirecord.net.capture.TcpScript.CLIENT;
import static dev.wirecord.net.capture.TcpScript.FIN;
import static dev.wirecord.net.capture.TcpScript.RST;
import static dev.wirecord.net.capture.TcpScript.SYN;
import static dev.wirecord.net.capture.TestFrames.ascii;
import static dev.wirecord.net.capture.TestFrames.concat;
import static dev.wirecord.net.capture.TestFrames.frame;
import static dev.wirecord.net.capture.TestFrames.heartbeat;
import static dev.wirecord.net.capture.TestFrames.heartbeatResponse;
import static dev.wirecord.net.capture.TestFrames.hex;
import static dev.wirecord.net.capture.TestFrames.int16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.net.capture.CaptureEvent.Kind;
import dev.wirecord.net.capture.TcpScript.Sent;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How exchanges end, and what is reported besides them. */
class CaptureEventsTest {

    private static TcpScript inFlight() {
        return new TcpScript().connect(0).send(CLIENT, 1, heartbeat(1));
    }

    @ParameterizedTest
    @CsvSource({"1100, 1100, true", "1100, 22339, true", "12, 1100, false", "1100, 12, false"})
    void onlyCustomCallsOvertakeEachOther(int earlierKey, int laterKey, boolean canOvertake) {
        Listing listing = Listing.of(new TcpScript()
                .connect(0)
                .send(CLIENT, 1, TestFrames.request(earlierKey, 0, 1, "app", new byte[8]))
                .send(CLIENT, 2, TestFrames.request(laterKey, 0, 2, "app", new byte[8]))
                .send(BROKER, 3, heartbeatResponse(2))
                .send(BROKER, 4, heartbeatResponse(1)));

        assertEquals(
                canOvertake ? List.of("2 in 1 ms", "1 in 3 ms") : List.of("1 RESPONSE_MISSING", "2 in 1 ms"),
                listing.lines().subList(0, 2));
    }

    @ParameterizedTest
    @CsvSource({
        "1, 20, RESET_BY_BROKER",
        "0, 20, RESET_BY_CLIENT",
        "0, 4, RESET_BY_CLIENT",
        "1, 17, CLOSED_BY_BROKER",
        "0, 17, CLOSED_BY_CLIENT",
        "1, 16, END_OF_CAPTURE"
    })
    void anInFlightRequestHasTheOutcomeOfItsConnection(int side, int flags, Kind outcome) {
        Listing listing = Listing.of(inFlight().flags(side, 2, flags));

        assertEquals(List.of("1 " + outcome), listing.lines());
        assertEquals("192.0.2.1:40000", listing.events().get(0).client());
        assertEquals("192.0.2.2:9092", listing.events().get(0).broker());
        assertEquals(Optional.of("192.0.2.2:9092"), listing.exchanges().get(0).broker());
        assertEquals(List.of(), listing.warnings());
    }

    @ParameterizedTest
    @CsvSource({"0, client", "1, broker"})
    void aDisconnectInsideAFrameIsReportedBeforeItsExchange(int side, String closer) {
        byte[] request = ByteBuffer.wrap(heartbeat(1)).putInt(996).array();
        byte[] response = ByteBuffer.wrap(heartbeatResponse(1)).putInt(996).array();

        CaptureEvent inRequest = Listing.of(
                        new TcpScript().connect(0).send(CLIENT, 1, request).flags(side, 2, 20))
                .events()
                .get(0);
        CaptureEvent inResponse = Listing.of(
                        inFlight().send(BROKER, 2, response).flags(side, 3, 17))
                .events()
                .get(0);

        assertEquals(Kind.CLOSED_INSIDE_REQUEST, inRequest.kind());
        assertEquals(1_000, inRequest.bytes());
        assertEquals(closer.equals("broker"), inRequest.isInterruptedByBroker());
        assertEquals(closer.equals("broker"), inResponse.isInterruptedByBroker());
        assertEquals(Kind.CLOSED_INSIDE_RESPONSE, inResponse.kind());
        assertEquals(
                "connection closed by the " + closer + " after " + response.length + " of 1000 bytes of a response",
                inResponse.detail());
    }

    @ParameterizedTest
    @CsvSource({"1, 20", "0, 17", "1, 17"})
    void aRequestWaitsUntilItsConnectionEnds(int side, int flags) {
        TcpScript script = inFlight().flags(side, 30_001, flags);
        script.packets.addAll(new TcpScript(40001, 9092, 1, 1).connect(60_000).packets);

        assertEquals(Duration.ofSeconds(30), Listing.of(script).events().get(0).waitTime());
    }

    @Test
    void requestsAndConnectionAttemptsWaitUntilTheCaptureEnds() {
        TcpScript script = inFlight();
        script.packets.addAll(new TcpScript(40001, 9092, 1, 1).flags(CLIENT, 4_001, SYN).packets);
        script.packets.addAll(new TcpScript(40002, 9092, 1, 1).connect(7_001).packets);

        assertEquals(
                List.of("END_OF_CAPTURE PT7S", "CONNECT_NO_REPLY PT3S"),
                Listing.of(script).events().stream()
                        .map(event -> event.kind() + " " + event.waitTime())
                        .toList());
    }

    @Test
    void aResponseThatWasNotCapturedHasNoWaitTime() {
        TcpScript script =
                inFlight().send(BROKER, 2, heartbeatResponse(1)).lost().flags(CLIENT, 30_000, ACK);

        CaptureEvent event = Listing.of(script).events().stream()
                .filter(each -> each.exchange().isPresent())
                .findFirst()
                .orElseThrow();

        assertEquals(Kind.RESPONSE_MISSING, event.kind());
        assertEquals(Duration.ZERO, event.waitTime());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 100})
    void aRefusalIsReportedIfItsPortIsAdvertisedEarlierOrLater(long refusalMillis) {
        byte[] brokers = TestFrames.concat(
                TestFrames.int32(1), TestFrames.int32(7), TestFrames.string("kafka"), TestFrames.int32(29092));
        TcpScript script = new TcpScript()
                .connect(10)
                .send(CLIENT, 11, TestFrames.request(3, 0, 1, "app", TestFrames.int32(0)))
                .send(BROKER, 13, TestFrames.frame(TestFrames.int32(1), brokers, TestFrames.int32(0)));
        for (int port : new int[] {29092, 5432}) {
            TcpScript refused = new TcpScript(40001, port, 1, 0)
                    .flags(CLIENT, refusalMillis, SYN)
                    .flags(BROKER, refusalMillis, RST | ACK);
            script.packets.addAll(refusalMillis == 0 ? 0 : script.packets.size(), refused.packets);
        }

        Listing listing = Listing.of(script);

        assertEquals(List.of("1 in 2 ms", "CONNECTION_REFUSED: connection refused"), listing.lines());
        assertEquals("192.0.2.2:29092", listing.events().get(1).broker());
        assertEquals(List.of("1 connection attempt failed on ports without Kafka traffic."), listing.warnings());
    }

    /** The alerts are those of RFC 8446, section 6; 1603.. is the start of a ServerHello. */
    @ParameterizedTest
    @CsvSource({
        "29092, '', 1, TLS_HANDSHAKE_CLOSED: the broker closed the connection without a response to the TLS handshake",
        "29092, 15030300020246, 1, TLS_ALERT: TLS alert protocol_version from the broker",
        "29092, 15030300020100, 1, ''",
        "29092, 160303000402000000, 1, ''",
        "29092, '', 0, ''",
        "443, '', 1, ''"
    })
    void aFailedTlsHandshakeIsReported(int port, String response, int closer, String expected) {
        TcpScript script = new TcpScript(40000, port, 1000, 5000)
                .connect(0)
                .send(CLIENT, 1, TestFrames.hex("160301000401000000"))
                .send(BROKER, 2, TestFrames.hex(response))
                .flags(closer, 3, FIN | ACK)
                .flags(1 - closer, 4, FIN | ACK);

        assertEquals(expected, String.join("\n", Listing.of(script).lines()));
    }

    @Test
    void aTlsResponseToAPlaintextRequestIsNotAMalformedFrame() {
        Listing listing = Listing.of(
                inFlight().send(BROKER, 2, TestFrames.hex("15030300020250")).flags(BROKER, 3, FIN | ACK));

        assertEquals(
                List.of("TLS_RESPONSE: TLS response to a plaintext request", "1 CLOSED_BY_BROKER"), listing.lines());
        assertEquals(List.of(), listing.warnings());
    }

    @Test
    void aResponseWithAnUnknownCorrelationIdIsReported() {
        Listing listing = Listing.of(inFlight().send(BROKER, 3, heartbeatResponse(7)));

        assertEquals(
                List.of(
                        "UNMATCHED_RESPONSE: response of 10 bytes with correlation id 7 matches no request",
                        "1 END_OF_CAPTURE"),
                listing.lines());
        assertEquals(OptionalInt.of(7), listing.events().get(0).correlationId());
        assertEquals(10, listing.events().get(0).bytes());
        assertEquals(List.of("1 response matches no request."), listing.warnings());
    }

    @Test
    void aLostRequestCostsOnlyItsExchange() {
        TcpScript tcp = new TcpScript().connect(0).heartbeats(1, 1);
        tcp.send(CLIENT, 6000, heartbeat(2))
                .lost()
                .send(BROKER, 6002, heartbeatResponse(2))
                .heartbeats(3, 4);

        Listing listing = Listing.of(tcp);

        assertEquals(
                List.of(
                        "1 in 2 ms",
                        "GAP: 27 bytes from the client missing from the capture",
                        "UNMATCHED_RESPONSE: response of 10 bytes with correlation id 2 matches no request",
                        "3 in 2 ms",
                        "4 in 2 ms"),
                listing.lines());
        assertEquals(
                "27 bytes of Kafka traffic are missing, because packets were lost or truncated.",
                listing.warnings().get(0));
    }

    @Test
    void aLostLastResponseIsDetectedByItsAcknowledgment() {
        TcpScript tcp = inFlight().send(BROKER, 3, heartbeatResponse(1)).lost().flags(CLIENT, 4, ACK);

        assertEquals(
                List.of("GAP: 10 bytes from the broker missing from the capture", "1 RESPONSE_MISSING"),
                Listing.of(tcp).lines());
    }

    @Test
    void aGapDelaysExchangesOnlyByTheReorderWindow() throws IOException {
        byte[] file = inFlight()
                .send(BROKER, 3, heartbeatResponse(1))
                .lost()
                .heartbeats(2, 5000)
                .pcap();
        ByteArrayInputStream in = new ByteArrayInputStream(file);
        try (CaptureReader reader = new CaptureReader(in, Listing.REGISTRY)) {
            assertEquals(Optional.empty(), reader.next().orElseThrow().answer());
            assertEquals(
                    Optional.of(Duration.ofMillis(2)),
                    reader.next().orElseThrow().latency());
            assertTrue(in.available() > file.length / 2);
        }
    }

    @Test
    void aClientThatReusesOneCorrelationIdIsNotShiftedByALostResponse() {
        TcpScript tcp = inFlight().send(BROKER, 3, heartbeatResponse(1)).lost();
        tcp.send(CLIENT, 100, heartbeat(1)).send(BROKER, 102, heartbeatResponse(1));

        assertEquals(
                List.of("1 RESPONSE_MISSING", "1 in 2 ms"),
                Listing.of(tcp).lines().subList(1, 3));
    }

    @Test
    void aRetransmissionCompletesItsFrameWhenItArrives() {
        TcpScript tcp = new TcpScript().connect(0).send(CLIENT, 1, heartbeat(1), 10);
        tcp.packets.add(tcp.packets.remove(4).at(200));
        tcp.send(BROKER, 202, heartbeatResponse(1));

        assertEquals(responded(1, 1), Listing.of(tcp).lines());
    }

    @Test
    void failedConnectsAreEventsOnBrokerPortsAndCountedElsewhere() {
        List<Sent> packets = new ArrayList<>();
        for (int port : new int[] {9092, 19092, 80}) {
            packets.addAll(
                    new TcpScript(40001, port, 1, 0).flags(CLIENT, 0, SYN).flags(BROKER, 1, RST | ACK).packets);
            List<Sent> syn = new TcpScript(40002, port, 1, 0).flags(CLIENT, 2, SYN).packets;
            packets.addAll(List.of(syn.get(0), syn.get(0).at(1002)));
        }
        packets.addAll(new TcpScript(40003, 19092, 1, 1)
                .connect(2000)
                .heartbeats(1, 1)
                .flags(BROKER, 4000, RST | ACK)
                .packets);

        Listing listing = Listing.of(TcpScript.pcap(packets));

        assertEquals(
                List.of(
                        "CONNECTION_REFUSED 9092",
                        "CONNECTION_REFUSED 19092",
                        "RESPONDED 19092",
                        "CONNECTION_RESET 19092",
                        "CONNECT_NO_REPLY 9092",
                        "CONNECT_NO_REPLY 19092"),
                listing.events().stream()
                        .map(event -> event.kind() + event.broker().replace("192.0.2.2:", " "))
                        .toList());
        assertEquals(
                "CONNECTION_RESET: connection reset by the broker",
                listing.lines().get(3));
        assertEquals(List.of("2 connection attempts failed on ports without Kafka traffic."), listing.warnings());
    }

    @Test
    void tlsIsReportedWithAndWithoutItsHandshake() {
        for (TcpScript tcp : List.of(
                new TcpScript().connect(0).send(CLIENT, 1, hex("16030100010100"), 1),
                new TcpScript().send(CLIENT, 1, hex("17030300020102")))) {
            Listing listing = Listing.of(tcp);

            assertEquals(List.of("TLS: TLS connection, which cannot be decoded"), listing.lines());
            assertEquals(List.of("1 connection uses TLS and cannot be decoded."), listing.warnings());
        }
    }

    @Test
    void otherProtocolsAreEventsOnlyOnBrokerPorts() {
        byte[] http = concat(ascii("POST / HTTP/1.1\r\n\r\n"), heartbeat(1));
        Listing elsewhere = Listing.of(new TcpScript(40000, 80, 1, 1).connect(0).send(CLIENT, 1, http));

        assertEquals(new Listing(List.of(), List.of("1 connection without Kafka requests was skipped.")), elsewhere);
        assertEquals(
                List.of("MALFORMED_FRAME: the connection does not start with a Kafka request"),
                Listing.of(new TcpScript().connect(0).send(CLIENT, 1, http)).lines());
    }

    @Test
    void readingResumesAfterAMalformedFrame() {
        TcpScript tcp = new TcpScript()
                .connect(0)
                .heartbeats(1, 1)
                .send(CLIENT, 4000, hex("ffffffff01"))
                .heartbeats(2, 2);
        tcp.send(CLIENT, 7000, frame(int16(0))).heartbeats(3, 3);

        assertEquals(
                List.of(
                        "1 in 2 ms",
                        "MALFORMED_FRAME: frame size must be between 0 and 104857600",
                        "2 in 2 ms",
                        "MALFORMED_FRAME: malformed request header in a frame of 6 bytes",
                        "3 in 2 ms"),
                Listing.of(tcp).lines());
    }

    @ParameterizedTest
    @ValueSource(ints = {9092, 45000})
    void aCaptureOfResponsesOnlyIsReported(int port) {
        TcpScript tcp = new TcpScript(40000, port, 1, 1).heartbeats(1, 10);
        tcp.packets.removeIf(packet -> packet.side() == CLIENT);

        Listing listing = Listing.of(tcp);

        assertEquals(List.of("RESPONSES_ONLY: only responses were captured: 100 bytes skipped"), listing.lines());
        assertEquals("192.0.2.2:" + port, listing.events().get(0).broker());
    }

    @Test
    void aCaptureOfRequestsOnlyIsStreamed() throws IOException {
        TcpScript tcp = new TcpScript().heartbeats(1, 5000);
        tcp.packets.removeIf(packet -> packet.side() == BROKER);
        byte[] file = tcp.pcap();
        ByteArrayInputStream in = new ByteArrayInputStream(file);
        CaptureReader reader = new CaptureReader(in, Listing.REGISTRY);

        assertEquals(Kind.REQUESTS_ONLY, reader.nextEvent().orElseThrow().kind());
        assertTrue(in.available() > file.length / 2);
        Listing rest = Listing.of(reader);
        assertEquals(
                IntStream.rangeClosed(2, 5000)
                        .mapToObj(n -> n + " REQUESTS_ONLY")
                        .toList(),
                rest.lines());
        assertEquals(
                List.of("1 connection has only requests; capture both directions to see responses."), rest.warnings());
    }

    @Test
    void inFlightRequestsAreBounded() {
        TcpScript tcp = new TcpScript().connect(0);
        IntStream.rangeClosed(1, ExchangeMatcher.MAX_IN_FLIGHT + 1).forEach(n -> tcp.send(CLIENT, 1, heartbeat(n)));

        assertEquals(
                List.of("1 RESPONSE_MISSING", "2 END_OF_CAPTURE"),
                Listing.of(tcp).lines().subList(0, 2));
    }

    @Test
    void aSynFloodDoesNotEvictKafkaConnections() {
        TcpScript tcp = inFlight();
        int flood = ConnectionTable.MAX_CONNECTIONS + 1000;
        for (int i = 0; i < flood; i++) {
            tcp.packets.addAll(new TcpScript(1024 + i, 80, i, 0).flags(CLIENT, 2, SYN).packets);
        }

        Listing listing = Listing.of(tcp.send(BROKER, 3, heartbeatResponse(1)));

        assertEquals(responded(1, 1), listing.lines());
        assertEquals(
                List.of(flood + " connection attempts failed on ports without Kafka traffic."), listing.warnings());
    }

    @Test
    @Tag("slow")
    void idleConnectionsAreEvictedAndReadAgainWhenTheyResume() {
        TcpScript oldest = new TcpScript(1023, 9092, 1, 1).connect(0).heartbeats(1, 1);
        for (int i = 0; i < ConnectionTable.MAX_CONNECTIONS; i++) {
            oldest.packets.addAll(
                    new TcpScript(10_000 + i, 9092, 1, 1).connect(3000).heartbeats(1, 1).packets);
        }

        Listing listing = Listing.of(oldest.heartbeats(2, 2));

        assertEquals(Set.of("1 in 2 ms", "2 in 2 ms"), Set.copyOf(listing.lines()));
        assertEquals(ConnectionTable.MAX_CONNECTIONS + 2, listing.events().size());
        assertEquals(
                List.of("12500 Kafka connections were evicted to limit memory, so responses may be missing."),
                listing.warnings());
    }

    @Test
    void aResponseWaitsForItsRequestWhenTheAcknowledgmentNumberWrapsToZero() {
        TcpScript tcp = new TcpScript(40000, 9092, -1 - heartbeat(1).length, 5000)
                .connect(0)
                .heartbeats(1, 1);
        Collections.swap(tcp.packets, 3, 4);

        assertEquals(responded(1, 1), Listing.of(tcp).lines());
    }

    @Test
    void aRetransmittedSynDoesNotRestartTheConnection() {
        TcpScript tcp = inFlight();
        tcp.packets.addAll(List.of(tcp.packets.get(0).at(2), tcp.packets.get(1).at(2)));

        assertEquals(
                responded(1, 1),
                Listing.of(tcp.send(BROKER, 3, heartbeatResponse(1))).lines());
    }

    @ParameterizedTest
    @CsvSource({"1000, true", "900, true", "-500000000, true", "-500000000, false", "500000000, false"})
    void aPortCanBeReused(int sequence, boolean hasHandshake) {
        TcpScript first = new TcpScript()
                .connect(0)
                .heartbeats(1, 1)
                .flags(CLIENT, 4000, FIN | ACK)
                .flags(BROKER, 4000, FIN | ACK);
        TcpScript second = new TcpScript(40000, 9092, sequence, sequence + 4000);
        first.packets.addAll((hasHandshake ? second.connect(5000) : second).heartbeats(2, 3).packets);

        assertEquals(responded(1, 3), Listing.of(first).lines());
    }

    @ParameterizedTest
    @ValueSource(ints = {FIN | ACK, RST | ACK, RST})
    void dataMayFollowTheEndOfItsConnection(int flags) {
        TcpScript tcp = new TcpScript()
                .connect(0)
                .heartbeats(1, 1)
                .flags(CLIENT, 3003, flags)
                .flags(BROKER, 3003, flags);
        Collections.reverse(tcp.packets.subList(3, tcp.packets.size()));
        tcp.packets.addAll(List.copyOf(tcp.packets.subList(3, tcp.packets.size())));

        assertEquals(
                responded(1, 1),
                Listing.of(tcp).lines().stream()
                        .filter(line -> !line.startsWith("CONNECTION_RESET"))
                        .toList());
    }
}

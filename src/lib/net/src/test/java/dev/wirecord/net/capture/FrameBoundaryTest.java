package dev.wirecord.net.capture;

import static dev.wirecord.net.capture.Listing.responded;
import static dev.wirecord.net.capture.TcpScript.ACK;
import static dev.wirecord.net.capture.TcpScript.BROKER;
import static dev.wirecord.net.capture.TcpScript.CLIENT;
import static dev.wirecord.net.capture.TestFrames.ascii;
import static dev.wirecord.net.capture.TestFrames.concat;
import static dev.wirecord.net.capture.TestFrames.frame;
import static dev.wirecord.net.capture.TestFrames.heartbeat;
import static dev.wirecord.net.capture.TestFrames.heartbeatResponse;
import static dev.wirecord.net.capture.TestFrames.hex;
import static dev.wirecord.net.capture.TestFrames.int16;
import static dev.wirecord.net.capture.TestFrames.int32;
import static dev.wirecord.net.capture.TestFrames.produce;
import static dev.wirecord.net.capture.TestFrames.produceResponse;
import static dev.wirecord.net.capture.TestFrames.request;
import static dev.wirecord.net.capture.TestFrames.string;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.net.capture.TcpScript.Sent;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Finding the first frame of a connection, and the next one after missing bytes. */
@Tag("slow")
class FrameBoundaryTest {

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"", "app", "клиент", "a\1\n"})
    void aStartInMidConnectionWorksWithAnyClientIdAndSegmentation(@Nullable String clientId) {
        for (int port : new int[] {9092, 45000}) {
            for (int segment : new int[] {1, 4, 13, 1460}) {
                for (int start = 1; start < heartbeat(0, clientId).length; start++) {
                    TcpScript tcp = new TcpScript(40000, port, -20, 5000);
                    byte[] partial = Arrays.copyOfRange(heartbeat(0, clientId), start, heartbeat(0, clientId).length);
                    tcp.send(CLIENT, 0, concat(partial, heartbeat(1, clientId)), segment);
                    tcp.send(BROKER, 2, concat(heartbeatResponse(0), heartbeatResponse(1)), segment);
                    tcp.send(CLIENT, 3000, heartbeat(2, clientId), segment)
                            .send(BROKER, 3002, heartbeatResponse(2), segment);

                    Listing listing = Listing.of(tcp);

                    assertEquals(responded(1, 2), listing.lines(), segment + " byte segments from " + start);
                    assertEquals(
                            List.of(partial.length + 10 + " bytes were skipped in search of a frame boundary."),
                            listing.warnings());
                }
            }
        }
    }

    static Stream<byte[]> lookalikes() {
        byte[] many =
                concat(IntStream.range(0, 1000).mapToObj(TestFrames::heartbeat).toArray(byte[][]::new));
        return Stream.of(
                hex("160303002a"),
                ascii("GET / HTTP/1.1\r\n\r\n"),
                heartbeat(1),
                many,
                frame(new byte[900]),
                hex("00100000 0003 0001 00000001 0000"));
    }

    @ParameterizedTest
    @MethodSource("lookalikes")
    void aRecordValueAtTheStartIsNotTakenForAProtocol(byte[] value) {
        // The record's header count follows its value.
        TcpScript tcp = new TcpScript()
                .send(CLIENT, 0, value)
                .send(CLIENT, 0, new byte[1])
                .send(BROKER, 1, produceResponse(0));

        assertEquals(responded(1, 30), Listing.of(tcp.heartbeats(1, 30)).lines());
    }

    @Test
    void aStalledQueueDoesNotTurnARecordValueIntoARequest() {
        TcpScript tcp =
                new TcpScript().send(CLIENT, 0, heartbeat(99, "embedded")).send(CLIENT, 0, new byte[4]);
        Sent retransmitted = tcp.packets.remove(1).at(5000);
        for (int n = 1; n <= 100; n++) {
            tcp.send(CLIENT, n * 50L, heartbeat(n));
        }
        tcp.packets.add(retransmitted);

        assertEquals(
                IntStream.rangeClosed(1, 100)
                        .mapToObj(n -> n + " REQUESTS_ONLY")
                        .toList(),
                Listing.of(tcp).lines());
    }

    @Test
    void theClientIdMayChangeInAGapOfAOneWayCapture() {
        TcpScript tcp = new TcpScript()
                .connect(0)
                .send(CLIENT, 1, heartbeat(1))
                .send(CLIENT, 2, heartbeat(2))
                .lost()
                .flags(BROKER, 2, ACK);
        for (int n = 3; n <= 100; n++) {
            tcp.send(CLIENT, n * 50L, heartbeat(n, "other"));
        }

        assertEquals(99, Listing.of(tcp).exchanges().size());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 40})
    void aHeaderInARecordValueDoesNotSwallowTheRequestsAfterIt(int count) {
        byte[] header = concat(int32(4_000_000), int16(14), int16(0), int32(0), string("text"));
        TcpScript tcp = new TcpScript().send(CLIENT, 0, header).heartbeats(1, count);

        assertEquals(responded(1, count), Listing.of(tcp).lines());
        tcp.packets.removeIf(packet -> packet.side() == BROKER);
        assertEquals(
                count,
                Listing.of(tcp).exchanges().stream()
                        .filter(each -> each.id().apiKey() == 12)
                        .count());
    }

    @Test
    void anAmbiguousStartIsReported() {
        Listing listing = Listing.of(new TcpScript()
                .send(CLIENT, 0, concat(new byte[5], heartbeat(1), new byte[1]))
                .flags(BROKER, 1, ACK));

        assertEquals(List.of("AMBIGUOUS_START: ambiguous start, no request found: 33 bytes skipped"), listing.lines());
        assertEquals(List.of("1 connection has an ambiguous start: no frame boundary was found."), listing.warnings());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aKeepAliveProbeMayComeFirst(int garbageBytes) {
        TcpScript tcp = new TcpScript();
        tcp.sequence[CLIENT]--;
        tcp.send(CLIENT, 1, new byte[garbageBytes]).sequence[CLIENT] += 1 - garbageBytes;

        assertEquals(
                responded(1, 3),
                Listing.of(tcp.flags(BROKER, 1, ACK).heartbeats(1, 3)).lines());
    }

    static Stream<byte[]> proxyHeaders() {
        return Stream.of(
                ascii("PROXY TCP4 192.0.2.7 192.0.2.2 5 9092\r\n"),
                ascii("PROXY UNKNOWN\r\n"),
                concat(hex("0d0a0d0a000d0a515549540a 21 11 020f c0000207 c0000202 0005 2384 04 0200"), new byte[512]));
    }

    @ParameterizedTest
    @MethodSource("proxyHeaders")
    void aProxyProtocolHeaderIsSkipped(byte[] header) {
        for (int segment : new int[] {1, 20, 1460}) {
            TcpScript tcp = new TcpScript().connect(0).send(CLIENT, 1, concat(header, heartbeat(1)), segment);

            Listing listing = Listing.of(tcp.send(BROKER, 3, heartbeatResponse(1)));

            assertEquals(responded(1, 1), listing.lines());
            assertEquals(List.of(), listing.warnings());
        }
    }

    /** ApiVersions and Metadata of the future, LeaderAndIsr, Produce v2, an unassigned key. */
    @ParameterizedTest
    @CsvSource({"18, 9", "18, 99", "3, 30", "4, 7", "0, 2", "120, 0"})
    void requestsThatTheCatalogLacksArePaired(int apiKey, int version) {
        byte[] first =
                apiKey == 0 ? produce(0, version, 1, new byte[0]) : request(apiKey, version, 0, "app", new byte[5]);
        for (int port : new int[] {9092, 45000}) {
            for (boolean hasHandshake : new boolean[] {true, false}) {
                TcpScript tcp = new TcpScript(40000, port, 1, 1);
                (hasHandshake ? tcp.connect(0) : tcp).send(CLIENT, 1, first).send(BROKER, 3, heartbeatResponse(0));

                assertEquals(responded(0, 2), Listing.of(tcp.heartbeats(1, 2)).lines(), port + ", " + hasHandshake);
            }
        }
    }

    @Test
    void anUnknownApiIsFoundAfterAGap() {
        TcpScript tcp = new TcpScript()
                .connect(0)
                .heartbeats(1, 1)
                .send(CLIENT, 4000, produce(2, 3, 0, new byte[0]))
                .lost();
        tcp.send(CLIENT, 5000, request(10_000, 0, 3, "app", new byte[3])).send(BROKER, 5002, heartbeatResponse(3));

        assertEquals("3 in 2 ms", Listing.of(tcp).lines().get(2));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void produceWithoutAcksExpectsNoResponse(int version) {
        TcpScript tcp = new TcpScript()
                .send(CLIENT, 1, produce(0, version, 0, new byte[30]))
                .heartbeats(1, 1);

        assertEquals(
                List.of("0 NO_RESPONSE_EXPECTED", "1 in 2 ms"), Listing.of(tcp).lines());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSnapLengthKeepsThePrefixOfEachFrame(boolean hasHandshake) throws IOException {
        byte[] records = ascii("hush".repeat(1000));
        TcpScript tcp = hasHandshake ? new TcpScript().connect(0) : new TcpScript();
        for (int n = 1; n <= 3; n++) {
            tcp.send(CLIENT, n * 10L, produce(n, 3, 1, records), 1460).send(BROKER, n * 10L + 2, produceResponse(n));
        }
        tcp.packets.replaceAll(packet -> packet.truncate(100));

        Listing listing = Listing.of(tcp);

        assertEquals(responded(1, 3), listing.lines());
        Exchange first = listing.exchanges().get(0);
        assertEquals(ByteBuffer.wrap(produce(1, 3, 1, records), 0, 100), first.frame());
        assertEquals(
                List.of(
                        "9 packets were truncated by the snap length; capture with -s 0.",
                        "11247 bytes of Kafka traffic are missing, because packets were lost or truncated.",
                        "3 frames were captured only in part."),
                listing.warnings());
        assertFalse(StandardCharsets.ISO_8859_1
                .decode(new Redactor(Listing.REGISTRY).request(first))
                .toString()
                .contains("hush"));
        try (CaptureReader released = new CaptureReader(new ByteArrayInputStream(tcp.pcap()), Listing.REGISTRY)) {
            assertEquals(Optional.empty(), released.next());
        }
    }

    /** Every packet of a SASL/PLAIN or SCRAM exchange after SaslHandshake v0 is lost or truncated, in all combinations. */
    @ParameterizedTest
    @CsvSource({
        "PLAIN, '|charlie|hushhushhushhushhushhushhushhushhushhushhushhushhush'",
        "PLAIN, '|a|hushhushhush'",
        "SCRAM-SHA-256, 'hush=biws,r=hush,p=hush'"
    })
    void saslTokensAreNeverShownAsAnythingElse(String mechanism, String token) {
        TcpScript tcp = new TcpScript().connect(0).heartbeats(1, 1);
        tcp.send(CLIENT, 4000, request(17, 0, 2, "app", string(mechanism)))
                .send(BROKER, 4001, frame(int32(2), int16(0), int32(0)));
        tcp.send(CLIENT, 4002, frame(ascii(token.replace('|', '\0'))))
                .send(BROKER, 4003, frame(ascii(mechanism.equals("PLAIN") ? "" : "hushhush")));
        tcp.heartbeats(3, 3);
        Redactor redactor = new Redactor(Listing.REGISTRY);
        int[] lengths = {-1, 3, 4, 11, 12, 14, 20, 1000};
        for (int choice = 0; choice < Math.pow(lengths.length, 4); choice++) {
            List<Sent> packets = new ArrayList<>(tcp.packets);
            for (int i = 8, rest = choice; i >= 5; i--, rest /= lengths.length) {
                Sent packet = packets.remove(i);
                if (lengths[rest % lengths.length] >= 0) {
                    packets.add(i, packet.truncate(lengths[rest % lengths.length]));
                }
            }

            Listing listing = Listing.of(TcpScript.pcap(packets));

            String context = "choice " + choice + ": " + listing.lines();
            assertTrue(listing.lines().contains("3 in 2 ms"), context);
            assertFalse(
                    listing.lines()
                            .toString()
                            .contains("" + ByteBuffer.wrap(ascii("hush")).getInt()),
                    context);
            for (Exchange exchange : listing.exchanges()) {
                assertTrue(
                        exchange.isToken()
                                || exchange.id().apiKey() == 12
                                || exchange.id().apiKey() == 17,
                        context);
                for (ByteBuffer shown : List.of(
                        redactor.request(exchange), redactor.answer(exchange).orElse(ByteBuffer.allocate(0)))) {
                    assertFalse(
                            StandardCharsets.ISO_8859_1.decode(shown).toString().contains("hu"), context);
                }
            }
        }
    }

    /** Nested candidates all chain into one long run of frames, which takes quadratic work without a budget. */
    @Test
    void theWorkOfASearchIsLinear() {
        int count = 5000;
        ByteBuffer bytes = ByteBuffer.allocate(2 * count * 14 + 14);
        for (int i = 0; i < 2 * count; i++) {
            bytes.putInt(i < count ? (count - i) * 14 - 4 : 10)
                    .putInt(16 << 16)
                    .putInt(i)
                    .putShort((short) 0);
        }
        AtomicLong steps = new AtomicLong();
        BoundaryScanner scanner = new BoundaryScanner(new RequestRules(new FrameChecks(Listing.REGISTRY), true, null) {
            @Override
            public boolean isSuccessor(ByteBuffer all, int at, int previous) {
                steps.incrementAndGet();
                return super.isSuccessor(all, at, previous);
            }
        });
        CaptureTime now = new CaptureTime(0, 0);
        TcpEndpoint any = new TcpEndpoint(0, 0, 0, 0, 0);
        scanner.add(new Chunk(0, bytes.clear(), 0, new TcpSegment(any, any, 0, 0, 0, bytes, 0, Instant.EPOCH), now));

        assertFalse(scanner.search(now, true));
        assertTrue(steps.get() > count && steps.get() < 4L * bytes.limit(), steps + " steps");
    }
}

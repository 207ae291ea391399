package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.TestCapture.rows;
import static dev.wirecord.explorer.command.TestMessages.ORDERS;
import static dev.wirecord.explorer.command.TestMessages.fetch;
import static dev.wirecord.explorer.command.TestMessages.heartbeat;
import static dev.wirecord.explorer.command.TestMessages.lookup;
import static dev.wirecord.explorer.command.TestMessages.produce;
import static dev.wirecord.explorer.command.TestMessages.produced;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Conversation;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RecordingWriter;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.explorer.command.TestCapture.Connection;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;

/** Findings about requests that wait, and the delays that are part of the protocol. */
class WaitFindingsTest {

    /** A flexible version of Fetch, Metadata and Produce. */
    private static final short RECORDED_VERSION = 12;

    private final TestCapture capture = new TestCapture();
    private final Connection shop = capture.connect("shop", 2);

    @Test
    void stuckRequestsAreCountedByBrokerAndApi() {
        Connection stuck = capture.connect("shop", 3);
        for (int millis = 100; millis <= 500; millis += 100) {
            shop.call(millis, millis + 2, 9, produce(), produced(0, Errors.NONE));
            stuck.request(millis, 9, produce());
        }
        stuck.request(600, 12, lookup()).send(30_100, true, TestCapture.FIN);
        Findings findings =
                capture.findings().assertFirst("NO_RESPONSE", "192.0.2.3:9092", "5 Produce and 1 Metadata", "30.0 s");
        assertEquals(List.of("6 30000"), rows(findings.summary().get("findings"), "count", "maxWaitMs"));
        assertEquals(6, findings.evidence().out().lines().count());
    }

    @Test
    void theDurationIncludesAFinalWaitForAResponse() {
        shop.call(1_000, 1_002, 9, produce(), produced(0, Errors.NONE));
        shop.request(4_000, 9, produce()).send(40_000, true, TestCapture.FIN);

        Findings findings = capture.findings().assertFirst("NO_RESPONSE", "36.0 s");

        assertEquals(Duration.ofSeconds(39), duration(findings));
    }

    @Test
    void theDurationIncludesAFinalWaitForAConnection() {
        shop.call(1_000, 1_002, 9, produce(), produced(0, Errors.NONE));
        capture.attempt(4_000, new InetSocketAddress("192.0.2.3", 9092));
        shop.send(40_000, true, TestCapture.FIN);

        Findings findings = capture.findings().assertFirst("BROKER_UNREACHABLE", "Connection timeout");

        assertEquals(Duration.ofSeconds(39), duration(findings));
    }

    private static Duration duration(Findings findings) {
        return Duration.between(
                Instant.parse(findings.summary().get("start").asText()),
                Instant.parse(findings.summary().get("end").asText()));
    }

    @Test
    void theEvidenceOfSlowResponsesOmitsFastOnes() {
        shop.call(10, 12, 9, produce(), produced(0, Errors.NONE))
                .call(100, 4_100, 9, produce(), produced(0, Errors.NONE));
        assertEquals(
                1,
                capture.findings()
                        .assertFirst("SLOW_RESPONSE", "1 Produce request", "4.0 s")
                        .evidence()
                        .out()
                        .lines()
                        .count());
    }

    @Test
    void aLongPollMayDelayTheNextRequest() {
        shop.request(0, 4, fetch(-1).setMaxWaitMs(5_000))
                .request(10, 0, heartbeat("billing", "m", 1))
                .response(5_001, 1, "00000000 00000000")
                .response(5_002, 2, "0000");
        capture.findings().assertNone();
        shop.call(6_000, 13_000, 4, fetch(-1).setMaxWaitMs(5_000), new FetchResponseData());
        capture.findings().assertFirst("SLOW_RESPONSE", "1 Fetch request", "7.0 s");
    }

    @Test
    void aShutdownMayAbandonARequestThatIsQueuedBehindAFetch() throws IOException {
        recordThreeShutdowns(50, lookup()).assertNone();
    }

    @Test
    void anAbandonedRequestCountsIfItWasNotQueuedOrHasRecords() throws IOException {
        recordThreeShutdowns(505, lookup()).assertFirst("NO_RESPONSE", "3 Metadata requests");
        recordThreeShutdowns(50, produce()).assertFirst("NO_RESPONSE", "3 Produce requests");
    }

    /** Records connections whose Fetch gets its response after 505 ms, and whose next request gets none. */
    private static Findings recordThreeShutdowns(int sentAfterMillis, ApiMessage abandoned) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (RecordingWriter recording = new RecordingWriter(file, new Redactor(CodecRegistry.load()))) {
            for (int run = 0; run < 3; run++) {
                long start = run * 60_000L;
                AtomicLong millis = new AtomicLong(start);
                Conversation connection = new Conversation(
                        "192.0.2.1:" + (40_000 + run),
                        () -> "192.0.2.2:9092",
                        () -> Instant.ofEpochMilli(millis.get()));
                Exchange fetch = connection.request(requestFrame(1, fetch(-1).setMaxWaitMs(500)));
                millis.set(start + sentAfterMillis);
                Exchange next = connection.request(requestFrame(2, abandoned));
                millis.set(start + 505);
                connection.answer(
                        fetch, frame(new ResponseHeaderData().setCorrelationId(1), 1, new FetchResponseData()));
                recording.write(fetch);
                recording.write(next);
            }
        }
        return new Findings(file.toByteArray());
    }

    private static ByteBuffer requestFrame(int correlationId, ApiMessage request) {
        RequestHeaderData header = new RequestHeaderData()
                .setRequestApiKey(request.apiKey())
                .setRequestApiVersion(RECORDED_VERSION)
                .setCorrelationId(correlationId)
                .setClientId("shop");
        return frame(header, 2, request);
    }

    private static ByteBuffer frame(ApiMessage header, int headerVersion, ApiMessage body) {
        ByteBuffer message = RequestUtils.serialize(header, (short) headerVersion, body, RECORDED_VERSION);
        return ByteBuffer.allocate(Integer.BYTES + message.remaining())
                .putInt(message.remaining())
                .put(message)
                .flip();
    }

    @Test
    void throttlingExplainsTheNextWait() {
        shop.call(0, 1, 9, produce(), produced(0, Errors.NONE).setThrottleTimeMs(3_000))
                .call(2, 3_010, 9, produce(), produced(0, Errors.NONE));
        assertEquals(List.of("THROTTLED"), capture.findings().kinds());
    }

    @Test
    void aThrottledProducerThatGivesUpDoesNotBlameTheBroker() {
        shop.call(0, 1, 9, produce(), produced(0, Errors.NONE).setThrottleTimeMs(7_000))
                .request(2, 9, produce())
                .send(6_000, true, TestCapture.FIN);
        assertEquals(List.of("THROTTLED"), capture.findings().kinds());
    }

    @Test
    void aFrozenFollowerRanksAboveTheLeaderThatWaitsForIt() {
        shop.call(0, 5_000, 9, produce(), produced(0, Errors.NONE));
        capture.connect("bill", 3).call(100, 4_900, 4, fetch(-1), new FetchResponseData());
        capture.findings().assertFirst("SLOW_RESPONSE", "192.0.2.3:9092");
    }

    @Test
    void aLongRebalanceIsNotBlamedOnTheBroker() {
        JoinGroupRequestData join = new JoinGroupRequestData().setGroupId("billing");
        shop.call(0, 6_000, 5, join, new JoinGroupResponseData().setGenerationId(1));
        capture.findings().assertNone();
        shop.call(7_000, 52_000, 5, join, new JoinGroupResponseData().setGenerationId(2));
        capture.findings().assertFirst("SLOW_RESPONSE", "group billing", "waits for all members");
    }

    @Test
    void requestsInFlightAtTheEndAreNoFinding() {
        shop.request(300, 9, produce());
        capture.connect("bill", 2).request(0, 13, fetch(0, ORDERS)).send(400, true, TestCapture.FIN);
        assertEquals(
                "1 request with an unknown outcome",
                capture.findings().summary().at("/unchecked/0").asText());
        capture.findings().assertNone();
    }

    @Test
    void shortRequestTimeoutsCountIfTheyRepeat() {
        for (int millis = 0; millis < 3_000; millis += 1_000) {
            capture.findings().assertNone();
            capture.connect("hasty", 2).request(millis, 12, lookup()).send(millis + 300, true, TestCapture.FIN);
        }
        capture.findings().assertFirst("NO_RESPONSE", "3 Metadata requests", "300 ms", "request.timeout.ms");
    }

    @Test
    void aResponseThatWasNotCapturedIsNeitherAFindingNorHealthy() {
        shop.call(0, 1, 9, produce(), produced(0, Errors.NONE)).loseLastPacket();
        shop.send(2, true, TestCapture.ACK);
        capture.connect("other", 2).call(9_000, 9_001, 9, produce(), produced(0, Errors.NONE));
        String text = capture.explain("--summary").out();
        assertTrue(
                text.startsWith(
                        "Findings\n  None in the traffic that could be checked. Not checked: 1 request with an unknown outcome"),
                text);
    }
}

package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The options --errors, --client and --min-latency, and the wait of a request without a response. */
class FailureFiltersTest {

    private final TestCapture capture = new TestCapture();

    FailureFiltersTest() {
        HeartbeatRequestData request = new HeartbeatRequestData().setGroupId("billing");
        HeartbeatResponseData error = new HeartbeatResponseData().setErrorCode(Errors.UNKNOWN_MEMBER_ID.code());
        capture.connect("healthy", 2).call(10, 12, 4, request, new HeartbeatResponseData());
        capture.connect("fenced", 2)
                .call(20, 22, 4, request, new HeartbeatResponseData())
                .call(30, 32, 4, request, error);
        capture.connect("stuck", 3).request(40, 4, request).send(30_040, true, TestCapture.FIN);
    }

    @Test
    void errorsSelectsErrorCodesAndMissingResponses() {
        assertEquals(List.of("\"fenced\"", "\"stuck\""), capture.column("clientId", "--errors"));
    }

    @Test
    void clientSelectsByIdHostOrAddress() {
        assertEquals(
                List.of("\"healthy\"", "\"stuck\""),
                capture.column("clientId", "--client", "healthy", "--client", "192.0.2.1:40002"));
        assertEquals(4, capture.column("clientId", "--client", "192.0.2.1").size());
        assertEquals(List.of(), capture.column("clientId", "--client", "192.0.2.2"));
        capture.convertToIpv6();
        assertEquals(4, capture.column("clientId", "--client", "2001:db8::1").size());
    }

    @Test
    void bothFiltersMustMatchAndApplyToTheSummary() {
        assertEquals(List.of("[\"UNKNOWN_MEMBER_ID\"]"), capture.column("errors", "--errors", "--client", "fenced"));
        assertEquals(
                1,
                capture.explain("--summary", "--json", "--errors", "--client", "fenced")
                        .json()
                        .get("requests")
                        .asInt());
    }

    @Test
    void minLatencySelectsSlowResponsesAndLongWaits() {
        assertEquals(4, capture.column("clientId", "--min-latency", "2").size());
        assertEquals(List.of("\"stuck\""), capture.column("clientId", "--min-latency", "3"));
        assertEquals(List.of(), capture.column("clientId", "--min-latency", "30001"));
        String error = Run.withInput(capture.bytes(), "explain", "--min-latency", "1s")
                .expect(2)
                .err();
        assertTrue(error.contains("must be a non-negative number of milliseconds, but was 1s"), error);
    }

    @Test
    void brokerListsEventsBeyondTheFirstTen() {
        for (int i = 0; i < 12; i++) {
            capture.refuse(100 + i, 7);
            capture.refuse(200 + i, 8);
        }
        String err = capture.explain("--broker", "192.0.2.8:9092").err();
        assertEquals(
                12,
                err.lines()
                        .filter(line -> line.endsWith("192.0.2.8:9092: connection refused"))
                        .count(),
                err);
    }

    @Test
    void aLineSaysHowLongItsRequestWaited() {
        String line = capture.explain("--client", "stuck").out();

        assertTrue(line.endsWith("[connection closed by the client after 30.0 s]\n"), line);
    }
}

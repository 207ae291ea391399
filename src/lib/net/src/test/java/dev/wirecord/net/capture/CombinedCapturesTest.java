package dev.wirecord.net.capture;

import static dev.wirecord.net.capture.Listing.responded;
import static dev.wirecord.net.capture.TcpScript.ACK;
import static dev.wirecord.net.capture.TcpScript.BROKER;
import static dev.wirecord.net.capture.TcpScript.CLIENT;
import static dev.wirecord.net.capture.TcpScript.FIN;
import static dev.wirecord.net.capture.TestFrames.heartbeat;
import static dev.wirecord.net.capture.TestFrames.heartbeatResponse;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.net.capture.TcpScript.Sent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Captures that were merged from several hosts, or that lack one of their rotated files. */
class CombinedCapturesTest {

    @ParameterizedTest
    @CsvSource({
        "100000, 100000",
        "100000000, 100000",
        "100000, 100000000",
        "100000000, 100000000",
        "2000000000, 100000",
        "100000, 2000000000",
        "-1000000000, 100000"
    })
    void aGapLargerThanAnyWindowCostsOnlyItsExchanges(int clientBytes, int brokerBytes) {
        TcpScript tcp = new TcpScript().connect(0).heartbeats(1, 2);
        tcp.sequence[CLIENT] += clientBytes;
        tcp.sequence[BROKER] += brokerBytes;
        for (int n = 3; n <= 200; n++) {
            tcp.send(CLIENT, 9000 + 10L * n, heartbeat(n)).send(BROKER, 9002 + 10L * n, heartbeatResponse(n));
        }

        Listing listing = Listing.of(tcp);

        assertEquals(
                responded(1, 200),
                listing.lines().stream().filter(line -> !line.startsWith("GAP")).toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 50, 5_000, 50_000})
    void aConnectionThatTwoHostsCapturedIsListedOnce(int skewMillis) {
        TcpScript tcp = new TcpScript()
                .withOptions()
                .connect(0)
                .send(CLIENT, 1, heartbeat(1))
                .send(BROKER, 3, heartbeatResponse(1))
                .flags(CLIENT, 4, FIN | ACK)
                .flags(BROKER, 4, FIN | ACK);
        List<Sent> merged = new ArrayList<>(tcp.packets);
        tcp.packets.forEach(packet -> merged.add(packet.at(packet.millis() + skewMillis)));
        merged.sort(Comparator.comparingLong(Sent::millis));

        Listing listing = Listing.of(TcpScript.pcap(merged));

        assertEquals(responded(1, 1), listing.lines());
        assertEquals(List.of(), listing.warnings());
    }

    @Test
    void aResponseWithAnEarlierTimestampThanItsRequestIsReported() {
        TcpScript tcp = new TcpScript().connect(0).heartbeats(1, 2);
        tcp.packets.replaceAll(packet -> packet.side() == CLIENT ? packet.at(packet.millis() + 10) : packet);
        tcp.packets.sort(Comparator.comparingLong(Sent::millis));

        Listing listing = Listing.of(tcp);

        assertEquals(List.of("1 in 0 ms", "2 in 0 ms"), listing.lines());
        assertEquals(
                List.of("2 responses have an earlier timestamp than the request, so latencies are unreliable;"
                        + " check for clock skew."),
                listing.warnings());
    }
}

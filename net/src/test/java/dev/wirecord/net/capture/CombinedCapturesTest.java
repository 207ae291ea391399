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
}

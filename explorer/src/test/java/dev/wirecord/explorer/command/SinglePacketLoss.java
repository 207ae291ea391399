package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.TestCapture.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Drops each packet of a {@link TestCapture} in turn, and compares the triggers of the rebalances with the true ones. */
final class SinglePacketLoss {

    private static final int FILE_HEADER = 24;
    private static final int RECORD_HEADER = 16;

    private SinglePacketLoss() {}

    /**
     * Asserts that the complete capture has the given triggers, and that no loss adds a finding or a trigger other than NOT_VISIBLE or hides more
     * than one.
     *
     * @param expected the generation, cause and client id of each rebalance
     * @param alsoTrue triggers that the complete capture merges with an earlier one
     */
    static void assertNoFalseTrigger(byte[] capture, List<String> expected, String... alsoTrue) {
        assertEquals(expected, triggers(capture));
        List<String> causes = visibleCauses(expected);
        // The lost packet may be the only one with the last generation.
        List<String> allowed = Stream.concat(causes.stream(), Stream.of(alsoTrue))
                .flatMap(cause -> Stream.of(cause, cause.replaceFirst("^\\d+", "null")))
                .toList();
        List<String> findings = new ArrayList<>(new Findings(capture).kinds());
        // These captures have no bare ACKs, so nothing reveals the loss of a connection's last response.
        findings.add("NO_RESPONSE");
        int packet = 1;
        for (int start = FILE_HEADER, end; start < capture.length; start = end, packet++) {
            end = start + RECORD_HEADER + ByteBuffer.wrap(capture).getInt(start + 8);
            byte[] lossy = ByteBuffer.allocate(capture.length - (end - start))
                    .put(capture, 0, start)
                    .put(capture, end, capture.length - end)
                    .array();
            Findings result = new Findings(lossy);
            assertTrue(findings.containsAll(result.kinds()), "without packet " + packet + ": " + result.first());
            List<String> actual = triggers(result.summary());
            String message = "without packet " + packet + ": " + actual + ", but the triggers are " + expected;
            assertTrue(allowed.containsAll(visibleCauses(actual)), message);
            assertTrue(visibleCauses(actual).size() >= causes.size() - 1, message);
        }
    }

    /** Returns the triggers that blame a member. A lost MEMBER_ID_REQUIRED can make a new member look like a known one. */
    private static List<String> visibleCauses(List<String> triggers) {
        return triggers.stream()
                .filter(trigger -> !trigger.contains("NOT_VISIBLE"))
                .map(trigger -> trigger.replace("REJOINED", "JOINED"))
                .toList();
    }

    /** Returns the generation, cause and client id of each rebalance. */
    static List<String> triggers(byte[] capture) {
        return triggers(new Findings(capture).summary());
    }

    private static List<String> triggers(JsonNode summary) {
        return rows(summary.at("/groups/0/rebalances"), "generation", "cause", "clientId");
    }
}

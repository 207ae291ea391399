package dev.wirecord.explorer.command;

import dev.wirecord.explorer.command.TestCapture.Connection;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.junit.jupiter.api.Test;

/** Findings about consumer groups (KIP-848), whose traffic names neither a reason for a leave nor the other members. */
class GroupFindingsTest {

    private final TestCapture capture = new TestCapture();

    private static void beat(Connection connection, int second, String member, int sent, int received) {
        connection.call(
                second * 1_000L,
                second * 1_000L + 1,
                1,
                new ConsumerGroupHeartbeatRequestData()
                        .setGroupId("billing")
                        .setMemberId(member)
                        .setMemberEpoch(sent),
                new ConsumerGroupHeartbeatResponseData()
                        .setMemberEpoch(received)
                        .setHeartbeatIntervalMs(5_000));
    }

    @Test
    void aSilentMemberIsNamed() {
        Connection healthy = capture.connect("healthy", 2);
        beat(capture.connect("crashed", 2), 1, "c", 2, 2);
        for (int second = 0; second <= 50; second += 5) {
            beat(healthy, second, "h", 2, second < 50 ? 2 : 3);
        }
        capture.findings().assertFirst("MEMBER_EVICTED", "1 member", "\"crashed\"");
    }

    @Test
    void aMemberThatKeepsRestartingIsALoop() {
        for (int i = 0; i < 6; i++) {
            Connection connection = capture.connect("unstable", 2);
            beat(connection, 10 * i, "m" + i, 0, 2 * i + 1);
            beat(connection, 10 * i + 5, "m" + i, -1, -1);
        }
        capture.findings().assertFirst("REBALANCE_LOOP", "12 times in 55.0 s", "\"unstable\"");
    }

    @Test
    void scalingUpAndDownIsHealthy() {
        for (int i = 0; i < 12; i++) {
            Connection connection = capture.connect("worker", 2);
            beat(connection, i, "m" + i, 0, i + 1);
            beat(connection, 12 + i, "m" + i, -1, -1);
        }
        capture.findings().assertNone();
    }
}

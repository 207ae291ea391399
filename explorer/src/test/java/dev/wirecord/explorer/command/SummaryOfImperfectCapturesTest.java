package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.TestCapture.rows;
import static dev.wirecord.explorer.command.TestMessages.heartbeat;
import static dev.wirecord.explorer.command.TestMessages.heartbeatResponse;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.explorer.command.TestCapture.Connection;
import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Checks that a late start, lost packets and a snap length do not make the summary blame the wrong member for a rebalance. */
class SummaryOfImperfectCapturesTest {

    private final TestCapture capture = new TestCapture();
    private final Connection a = capture.connect("a", 2);
    private final Connection b = capture.connect("b", 2);

    private JsonNode rebalances(int snapLength) {
        return Run.withInput(capture.bytes(snapLength, 0, Long.MAX_VALUE), "explain", "--summary", "--json")
                .expect(0)
                .json()
                .at("/groups/0/rebalances");
    }

    private List<String> triggers(int snapLength) {
        return rows(rebalances(snapLength), "generation", "cause", "clientId");
    }

    private List<String> triggers() {
        return triggers(65_535);
    }

    private static JoinGroupRequestData join(String member) {
        return new JoinGroupRequestData().setGroupId("g").setMemberId(member);
    }

    private static JoinGroupResponseData joined(int generation, String member, String... members) {
        JoinGroupResponseData response =
                new JoinGroupResponseData().setGenerationId(generation).setMemberId(member);
        for (String each : members) {
            response.members()
                    .add(new JoinGroupResponseData.JoinGroupResponseMember()
                            .setMemberId(each)
                            .setMetadata(new byte[100]));
        }
        return response;
    }

    private static void beat(Connection connection, long at, String member, int generation) {
        connection.call(at, at + 1, 4, heartbeat("g", member, generation), heartbeatResponse(Errors.NONE));
    }

    @Test
    void aTruncatedListOfMembersHasNoMissingMembers() {
        beat(a, 10, "a", 1);
        beat(b, 10, "b", 1);
        a.call(100, 200, 9, join("a"), joined(2, "a", "a", "b"));

        assertEquals("[]", rebalances(140).at("/0/missingMembers").toString());
    }

    @Test
    void aMemberIsMissingOnlyFromTheGenerationAfterItsLast() {
        beat(a, 10, "a", 1);
        beat(b, 10, "b", 1);
        beat(a, 1_000, "a", 2);
        a.call(2_000, 2_100, 9, join("a"), joined(3, "a", "a"));

        assertEquals("[]", rebalances(65_535).at("/0/missingMembers").toString());
    }

    @Test
    void truncatedRequestsKeepTheirCause() {
        // The long client id pushes the member id past the snap length in the requests, but not in the response.
        Connection c = capture.connect("c".repeat(30), 2);
        String longId = "m".repeat(20);
        c.call(100, 200, 9, join(longId), joined(2, longId));
        LeaveGroupRequestData.MemberIdentity member = new LeaveGroupRequestData.MemberIdentity().setMemberId(longId);
        c.call(
                300,
                301,
                5,
                new LeaveGroupRequestData().setGroupId("g").setMembers(List.of(member)),
                new LeaveGroupResponseData());

        assertEquals(List.of("2 MEMBER_REJOINED", "null MEMBER_LEFT"), rows(rebalances(100), "generation", "cause"));
    }

    @Test
    void aJoinGroupWithoutAnyCapturedMemberIdHasNoVisibleCause() {
        a.request(100, 9, join("a".repeat(100)));

        assertEquals(List.of("null NOT_VISIBLE a"), triggers(100));
    }

    @Test
    void aLostJoinGroupResponseDoesNotMergeTwoRebalances() {
        a.request(100, 9, join("a"));
        beat(a, 300, "a", 1);
        b.call(5_000, 5_100, 9, join("b"), joined(2, "b"));

        assertEquals(List.of("1 MEMBER_REJOINED a", "2 MEMBER_REJOINED b"), triggers());
    }

    @Test
    void aNewMemberIsRecognizedWithoutTheResponseThatAssignedItsId() {
        a.request(90, 9, join("")).call(100, 200, 9, join("a"), joined(1, "a"));

        assertEquals(List.of("1 MEMBER_JOINED a"), triggers());
    }

    @Test
    void theReasonsOfJavaClientsStandInForLostExchanges() {
        a.call(100, 200, 9, join("a").setReason("need to re-join with the given member-id: a"), joined(1, "a"));
        a.call(300, 400, 9, join("a").setReason("group is already rebalancing"), joined(2, "a"));

        assertEquals(List.of("1 MEMBER_JOINED a", "2 NOT_VISIBLE a"), triggers());
    }

    private static ConsumerGroupHeartbeatRequestData member(String id, int epoch) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId("g")
                .setMemberId(id)
                .setMemberEpoch(epoch);
    }

    private static ConsumerGroupHeartbeatResponseData epoch(int epoch) {
        return new ConsumerGroupHeartbeatResponseData().setMemberEpoch(epoch);
    }

    @Test
    void aSubscriptionChangeIsFoundAfterALateStart() {
        a.call(10, 11, 1, member("a", 5), epoch(5));
        a.call(100, 101, 1, member("a", 5).setSubscribedTopicNames(List.of("orders")), epoch(5));
        b.call(200, 201, 1, member("b", 5), epoch(6));

        assertEquals(List.of("6 SUBSCRIPTION_CHANGED a"), triggers());
    }

    @Test
    void aSubscriptionThatIsReadLateDoesNotExplainALaterEpoch() {
        a.call(10, 11, 1, member("a", 5), epoch(5));
        // After a lost packet, the reader holds this connection's next exchange back for 32 packets.
        b.call(20, 21, 1, member("b", 5), epoch(5)).loseLastPacket();
        b.call(100, 101, 1, member("b", 5).setSubscribedTopicNames(List.of("orders")), epoch(5));
        a.call(200, 201, 1, member("a", 5), epoch(6));
        for (int at = 300; at < 5_000; at += 100) {
            a.call(at, at + 1, 1, member("a", 6), epoch(6));
        }
        a.call(6_000, 6_001, 1, member("a", 6), epoch(7));

        assertEquals(List.of("6 SUBSCRIPTION_CHANGED b", "7 NOT_VISIBLE a"), triggers());
    }

    @Test
    void aFullHeartbeatAfterAnErrorIsNotASubscriptionChange() {
        a.call(
                100,
                101,
                1,
                member("a", 5).setRebalanceTimeoutMs(300_000).setSubscribedTopicNames(List.of("orders")),
                epoch(6));

        assertEquals(List.of("6 NOT_VISIBLE a"), triggers());
    }

    @Test
    void aTriggerThatIsReadLateBelongsToTheEpochThatFollowedIt() {
        a.call(10, 11, 1, member("a", 5), epoch(5));
        // Without a response, this request is reported at the end of the capture.
        b.request(100, 1, member("b", -1));
        a.call(200, 201, 1, member("a", 5), epoch(6)).call(9_000, 9_001, 1, member("a", 6), epoch(7));

        assertEquals(List.of("6 MEMBER_LEFT b", "7 NOT_VISIBLE a"), triggers());
    }
}

package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.SinglePacketLoss.assertNoFalseTrigger;
import static dev.wirecord.explorer.command.TestMessages.heartbeat;
import static dev.wirecord.explorer.command.TestMessages.heartbeatResponse;

import dev.wirecord.explorer.command.TestCapture.Connection;
import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that no single lost packet makes the summary blame a member for a rebalance that it did not trigger. */
@Tag("slow")
class SummaryOfLostPacketsTest {

    private final TestCapture capture = new TestCapture();

    /** A member of a classic group. Like librdkafka, it uses JoinGroup v5, which has no reason. */
    private final class ClassicMember {

        private final String id;
        private final Connection connection;
        private int generation = 1;

        ClassicMember(String id) {
            this.id = id;
            this.connection = capture.connect(id, 2);
        }

        ClassicMember requestId(long at) {
            JoinGroupResponseData response = new JoinGroupResponseData()
                    .setErrorCode(Errors.MEMBER_ID_REQUIRED.code())
                    .setMemberId(id);
            connection.call(at, at + 1, 5, new JoinGroupRequestData().setGroupId("g"), response);
            return this;
        }

        ClassicMember join(long from, long to, int next) {
            generation = next;
            connection.call(
                    from,
                    to,
                    5,
                    new JoinGroupRequestData().setGroupId("g").setMemberId(id),
                    new JoinGroupResponseData().setGenerationId(next).setMemberId(id));
            connection.call(
                    to + 2,
                    to + 10,
                    3,
                    new SyncGroupRequestData().setGroupId("g").setMemberId(id).setGenerationId(next),
                    new SyncGroupResponseData());
            return this;
        }

        ClassicMember beat(long... times) {
            for (long at : times) {
                connection.call(at, at + 1, 3, heartbeat("g", id, generation), heartbeatResponse(Errors.NONE));
            }
            return this;
        }

        /** Gets REBALANCE_IN_PROGRESS and rejoins. */
        ClassicMember follow(long at, long to) {
            connection.call(
                    at, at + 1, 3, heartbeat("g", id, generation), heartbeatResponse(Errors.REBALANCE_IN_PROGRESS));
            return join(at + 5, to, generation + 1);
        }

        void leave(long at) {
            LeaveGroupRequestData request =
                    new LeaveGroupRequestData().setGroupId("g").setMemberId(id);
            connection.call(at, at + 1, 1, request, new LeaveGroupResponseData());
        }
    }

    @Test
    void sessionTimeoutInAClassicGroup() {
        new ClassicMember("a")
                .join(10, 40, 1)
                .beat(1_000, 2_000)
                .follow(3_000, 3_050)
                .beat(4_000);
        new ClassicMember("b")
                .join(11, 40, 1)
                .beat(1_020, 2_020)
                .follow(3_020, 3_050)
                .beat(4_020);
        new ClassicMember("silent").join(12, 40, 1);

        assertNoFalseTrigger(capture.bytes(), List.of("1 MEMBER_REJOINED a", "2 NOT_VISIBLE a"));
    }

    @Test
    void onlyOneMemberOfAClassicGroupIsCaptured() {
        new ClassicMember("a")
                .beat(1_000)
                .follow(2_000, 2_050)
                .follow(3_000, 3_050)
                .beat(4_000);

        assertNoFalseTrigger(capture.bytes(), List.of("2 NOT_VISIBLE a", "3 NOT_VISIBLE a"));
    }

    @Test
    void joinRejoinAndLeaveInAClassicGroup() {
        new ClassicMember("healthy")
                .beat(1_000, 2_000)
                .follow(3_000, 3_050)
                .beat(4_000)
                .follow(5_000, 5_050)
                .beat(6_000)
                .follow(7_000, 7_050)
                .beat(8_000);
        new ClassicMember("b")
                .requestId(2_500)
                .join(2_510, 3_051, 2)
                .beat(4_050)
                .join(4_500, 5_051, 3)
                .beat(6_050)
                .leave(6_500);

        assertNoFalseTrigger(capture.bytes(), List.of("2 MEMBER_JOINED b", "3 MEMBER_REJOINED b", "4 MEMBER_LEFT b"));
    }

    @Test
    void aJoinGroupWithoutARebalanceDoesNotExplainTheNextOne() {
        new ClassicMember("follower")
                .beat(0, 1_000)
                .join(1_500, 1_501, 1)
                .beat(2_500)
                .follow(3_500, 3_550);

        assertNoFalseTrigger(capture.bytes(), List.of("2 NOT_VISIBLE follower"));
    }

    @Test
    void theLastLeaveGroupDoesNotExplainTheNextJoin() {
        new ClassicMember("a").beat(1_000).leave(1_500);
        new ClassicMember("b").beat(1_100).leave(1_600);
        new ClassicMember("c").requestId(9_000).join(9_010, 9_100, 3);

        assertNoFalseTrigger(capture.bytes(), List.of("null MEMBER_LEFT a", "3 MEMBER_JOINED c"), "null MEMBER_LEFT b");
    }

    /** A member of a consumer, share or streams group. */
    private final class EpochMember {

        private final String type;
        private final String id;
        private final Connection connection;

        EpochMember(String type, String id) {
            this.type = type;
            this.id = id;
            this.connection = capture.connect(id, 2);
        }

        EpochMember beat(long at, int sent, int received) {
            return switch (type) {
                case "share" -> {
                    connection.call(
                            at,
                            at + 1,
                            1,
                            new ShareGroupHeartbeatRequestData()
                                    .setGroupId("g")
                                    .setMemberId(id)
                                    .setMemberEpoch(sent),
                            new ShareGroupHeartbeatResponseData().setMemberEpoch(received));
                    yield this;
                }
                case "streams" -> {
                    connection.call(
                            at,
                            at + 1,
                            0,
                            new StreamsGroupHeartbeatRequestData()
                                    .setGroupId("g")
                                    .setMemberId(id)
                                    .setMemberEpoch(sent),
                            new StreamsGroupHeartbeatResponseData().setMemberEpoch(received));
                    yield this;
                }
                default -> beat(at, consumer(sent), received);
            };
        }

        EpochMember beat(long at, ConsumerGroupHeartbeatRequestData request, int received) {
            connection.call(
                    at,
                    at + 1,
                    1,
                    request.setMemberId(id),
                    new ConsumerGroupHeartbeatResponseData().setMemberEpoch(received));
            return this;
        }
    }

    private static ConsumerGroupHeartbeatRequestData consumer(int epoch, String... topics) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId("g")
                .setMemberEpoch(epoch)
                .setSubscribedTopicNames(topics.length == 0 ? null : List.of(topics));
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "share", "streams"})
    void joinLeaveAndSessionTimeoutWithEpochs(String type) {
        new EpochMember(type, "healthy")
                .beat(1_000, 5, 5)
                .beat(2_000, 5, 6)
                .beat(3_000, 6, 6)
                .beat(4_000, 6, 7)
                .beat(5_000, 7, 7)
                .beat(6_000, 7, 8)
                .beat(7_000, 8, 8);
        new EpochMember(type, "b").beat(1_500, 0, 6).beat(2_500, 6, 6).beat(3_500, -1, -1);

        assertNoFalseTrigger(capture.bytes(), List.of("6 MEMBER_JOINED b", "7 MEMBER_LEFT b", "8 NOT_VISIBLE healthy"));
    }

    @Test
    void aStaticMemberThatRestartsDoesNotExplainTheNextEpoch() {
        new EpochMember("consumer", "old")
                .beat(1_000, consumer(5).setInstanceId("i"), 5)
                .beat(1_500, consumer(-2).setInstanceId("i"), -2);
        new EpochMember("consumer", "new")
                .beat(2_000, consumer(0, "orders").setInstanceId("i"), 5)
                .beat(3_000, 5, 5)
                .beat(4_000, 5, 6);

        assertNoFalseTrigger(capture.bytes(), List.of("6 NOT_VISIBLE new"));
    }

    @Test
    void aRepeatedSubscriptionDoesNotExplainTheNextEpoch() {
        new EpochMember("consumer", "a")
                .beat(1_000, consumer(0, "orders"), 5)
                .beat(2_000, consumer(5, "orders", "invoices"), 6)
                .beat(3_000, consumer(6, "orders", "invoices").setRebalanceTimeoutMs(300_000), 6)
                .beat(30_000, 6, 7);

        assertNoFalseTrigger(
                capture.bytes(), List.of("5 MEMBER_JOINED a", "6 SUBSCRIPTION_CHANGED a", "7 NOT_VISIBLE a"));
    }

    @Test
    void aTriggerWhoseResponseIsOvertakenDoesNotExplainTheNextEpoch() {
        new EpochMember("consumer", "a")
                .beat(1_000, 5, 5)
                .beat(1_500, 5, 5)
                .beat(2_002, 5, 6)
                .beat(3_000, 6, 6)
                .beat(4_000, 6, 7);
        capture.connect("b", 2)
                .call(
                        2_000,
                        2_010,
                        1,
                        consumer(0).setMemberId("b"),
                        new ConsumerGroupHeartbeatResponseData().setMemberEpoch(6));

        assertNoFalseTrigger(capture.bytes(), List.of("6 MEMBER_JOINED b", "7 NOT_VISIBLE a"));
    }
}

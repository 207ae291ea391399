package dev.wirecord.net.mock.group.classic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.JoinGroupRequest.JoinGroupRequestProtocol;
import dev.wirecord.kafka.JoinGroupRequestBuilder;
import dev.wirecord.kafka.JoinGroupRequest_JoinGroupRequestProtocolBuilder;
import dev.wirecord.kafka.JoinGroupResponse;
import dev.wirecord.kafka.SyncGroupRequest.SyncGroupRequestAssignment;
import dev.wirecord.kafka.SyncGroupRequestBuilder;
import dev.wirecord.kafka.SyncGroupRequest_SyncGroupRequestAssignmentBuilder;
import dev.wirecord.kafka.SyncGroupResponse;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.ManualTimer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Kafka's classic protocol, as KIP-62, KIP-345 and KIP-394 describe it, without sockets and clocks. */
class ClassicGroupTest {

    private static final Duration SESSION = Duration.ofSeconds(10);
    private static final Duration REBALANCE = Duration.ofSeconds(60);

    private final ManualTimer timer = new ManualTimer();
    private final ClassicGroup group =
            new ClassicGroup(timer, new ClassicSettings(Duration.ZERO, Duration.ofSeconds(6), Duration.ofMinutes(30)));

    private static JoinGroupRequestBuilder request(String memberId, String... protocols) {
        return new JoinGroupRequestBuilder()
                .memberId(memberId)
                .protocolType("consumer")
                .sessionTimeoutMs((int) SESSION.toMillis())
                .rebalanceTimeoutMs((int) REBALANCE.toMillis())
                .protocols(Stream.of(protocols).map(ClassicGroupTest::protocol).toList());
    }

    private static JoinGroupRequestProtocol protocol(String name) {
        return new JoinGroupRequest_JoinGroupRequestProtocolBuilder().name(name).build();
    }

    private CompletableFuture<JoinGroupResponse> join(JoinGroupRequestBuilder request) {
        return group.join(request.build(), new MockRequestContext(1, 9, "client", "/127.0.0.1"))
                .toCompletableFuture();
    }

    /** Joins for the first time, which takes two requests. */
    private CompletableFuture<JoinGroupResponse> joinAnew(String... protocols) {
        JoinGroupResponse first = join(request("", protocols)).join();
        assertEquals(KafkaError.MEMBER_ID_REQUIRED.code(), first.errorCode());
        return join(request(first.memberId(), protocols));
    }

    private CompletableFuture<SyncGroupResponse> sync(JoinGroupResponse joined, String... assigned) {
        List<SyncGroupRequestAssignment> assignments = Stream.of(assigned)
                .map(member -> new SyncGroupRequest_SyncGroupRequestAssignmentBuilder()
                        .memberId(member)
                        .assignment(ByteBuffer.wrap(member.getBytes(StandardCharsets.UTF_8)))
                        .build())
                .toList();
        return group.sync(new SyncGroupRequestBuilder()
                        .memberId(joined.memberId())
                        .generationId(joined.generationId())
                        .assignments(assignments)
                        .build())
                .toCompletableFuture();
    }

    private void heartbeat(JoinGroupResponse joined) {
        group.heartbeat(new HeartbeatRequestBuilder()
                .memberId(joined.memberId())
                .generationId(joined.generationId())
                .build());
    }

    private static void assertRefused(KafkaError error, Executable request) {
        assertEquals(error, assertThrows(ApiErrorException.class, request).error());
    }

    /** A group with one member, who has its assignment. */
    private JoinGroupResponse first() throws Exception {
        CompletableFuture<JoinGroupResponse> joining = joinAnew("range");
        timer.pass(Duration.ZERO);
        JoinGroupResponse joined = joining.join();
        sync(joined, joined.memberId()).join();
        assertEquals("Stable", group.state());
        return joined;
    }

    @Test
    void followersWaitForTheLeadersAssignments() throws Exception {
        CompletableFuture<JoinGroupResponse> one = joinAnew("range");
        CompletableFuture<JoinGroupResponse> two = joinAnew("range");
        assertFalse(one.isDone());
        timer.pass(Duration.ZERO);

        JoinGroupResponse leader = one.join();
        JoinGroupResponse follower = two.join();
        assertEquals(leader.memberId(), follower.leader());
        assertEquals(2, leader.members().size());
        assertEquals(List.of(), follower.members());
        CompletableFuture<SyncGroupResponse> waiting = sync(follower);
        assertFalse(waiting.isDone());
        sync(leader, leader.memberId(), follower.memberId()).join();

        assertEquals(
                follower.memberId(),
                StandardCharsets.UTF_8.decode(waiting.join().assignment()).toString());
        assertEquals("Stable", group.state());
    }

    @Test
    void aNewMemberMakesTheOthersJoinAgain() throws Exception {
        JoinGroupResponse former = first();
        CompletableFuture<JoinGroupResponse> newcomer = joinAnew("range");

        assertFalse(newcomer.isDone());
        assertRefused(KafkaError.REBALANCE_IN_PROGRESS, () -> heartbeat(former));
        JoinGroupResponse again = join(request(former.memberId(), "range")).join();

        assertEquals(former.generationId() + 1, again.generationId());
        assertEquals(again.generationId(), newcomer.join().generationId());
        assertRefused(KafkaError.ILLEGAL_GENERATION, () -> heartbeat(former));
    }

    @Test
    void thoseWhoDoNotJoinInTimeAreOut() throws Exception {
        JoinGroupResponse former = first();
        CompletableFuture<JoinGroupResponse> newcomer = joinAnew("range");
        for (int second = 0; second < REBALANCE.toSeconds(); second += 5) {
            assertFalse(newcomer.isDone());
            assertRefused(KafkaError.REBALANCE_IN_PROGRESS, () -> heartbeat(former));
            timer.pass(Duration.ofSeconds(5));
        }

        assertEquals(newcomer.join().memberId(), newcomer.join().leader());
        assertRefused(KafkaError.UNKNOWN_MEMBER_ID, () -> heartbeat(former));
    }

    @Test
    void silentMembersAreRemoved() throws Exception {
        JoinGroupResponse member = first();
        timer.pass(SESSION.minusMillis(1));
        heartbeat(member);
        timer.pass(SESSION.minusMillis(1));
        heartbeat(member);

        timer.pass(SESSION);

        assertTrue(group.isEmpty());
        assertRefused(KafkaError.UNKNOWN_MEMBER_ID, () -> heartbeat(member));
    }

    @Test
    void membersWhoNeverFetchTheirAssignmentAreRemoved() throws Exception {
        CompletableFuture<JoinGroupResponse> one = joinAnew("range");
        CompletableFuture<JoinGroupResponse> two = joinAnew("range");
        timer.pass(Duration.ZERO);
        sync(one.join(), one.join().memberId()).join();
        for (int second = 0; second < REBALANCE.toSeconds(); second += 5) {
            heartbeat(one.join());
            heartbeat(two.join());
            timer.pass(Duration.ofSeconds(5));
        }

        assertRefused(KafkaError.REBALANCE_IN_PROGRESS, () -> heartbeat(one.join()));
        assertRefused(KafkaError.UNKNOWN_MEMBER_ID, () -> heartbeat(two.join()));
    }

    @Test
    void theProtocolIsOneThatAllKnow() throws Exception {
        CompletableFuture<JoinGroupResponse> one = joinAnew("sticky", "range", "other");
        CompletableFuture<JoinGroupResponse> two = joinAnew("range", "other");
        assertRefused(KafkaError.INCONSISTENT_GROUP_PROTOCOL, () -> join(request("", "sticky")));
        timer.pass(Duration.ZERO);

        assertEquals("range", one.join().protocolName());
        assertEquals("range", two.join().protocolName());
    }

    @Test
    void aRestartedStaticMemberGetsItsPlaceBack() throws Exception {
        CompletableFuture<JoinGroupResponse> joining = join(request("", "range").groupInstanceId("one"));
        timer.pass(Duration.ZERO);
        JoinGroupResponse before = joining.join();
        sync(before, before.memberId()).join();

        JoinGroupResponse after =
                join(request("", "range").groupInstanceId("one")).join();

        assertEquals(before.generationId(), after.generationId());
        assertTrue(after.skipAssignment());
        assertEquals("Stable", group.state());
        assertEquals(before.memberId().length(), sync(after).join().assignment().remaining());
        assertRefused(
                KafkaError.FENCED_INSTANCE_ID,
                () -> group.heartbeat(new HeartbeatRequestBuilder()
                        .memberId(before.memberId())
                        .groupInstanceId("one")
                        .generationId(before.generationId())
                        .build()));
    }

    @Test
    void anExpelledMemberLearnsOfItAndTheOthersRebalance() throws Exception {
        JoinGroupResponse former = first();
        CompletableFuture<JoinGroupResponse> joining = joinAnew("range");
        JoinGroupResponse leader = join(request(former.memberId(), "range")).join();
        JoinGroupResponse other = joining.join();
        sync(leader).join();
        sync(other).join();

        assertTrue(group.expel(other.memberId()));

        assertFalse(group.expel(other.memberId()));
        assertRefused(KafkaError.UNKNOWN_MEMBER_ID, () -> heartbeat(other));
        assertRefused(KafkaError.REBALANCE_IN_PROGRESS, () -> heartbeat(leader));
    }

    @Test
    void newGroupsWaitForMoreMembers() throws Exception {
        ClassicGroup patient = new ClassicGroup(
                timer, new ClassicSettings(Duration.ofSeconds(3), Duration.ZERO, Duration.ofMinutes(30)));
        MockRequestContext context = new MockRequestContext(1, 3, "client", "/127.0.0.1");
        CompletableFuture<JoinGroupResponse> one =
                patient.join(request("", "range").build(), context).toCompletableFuture();
        timer.pass(Duration.ofSeconds(2));
        CompletableFuture<JoinGroupResponse> two =
                patient.join(request("", "range").build(), context).toCompletableFuture();
        timer.pass(Duration.ofSeconds(3));
        assertFalse(one.isDone());
        timer.pass(Duration.ofSeconds(1));

        assertEquals(1, one.join().generationId());
        assertEquals(1, two.join().generationId());
    }
}

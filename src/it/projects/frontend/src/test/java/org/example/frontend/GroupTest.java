package org.example.frontend;

import static dev.wirecord.conversation.KafkaError.*;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.*;

import dev.wirecord.kafka.*;
import dev.wirecord.kafka.JoinGroupRequest.JoinGroupRequestProtocol;
import dev.wirecord.kafka.SyncGroupRequest.SyncGroupRequestAssignment;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class GroupTest {
    private static final int LONG_MS = 3_600_000;

    private final Group group = new Group();

    @Test
    void aFollowerWaitsForTheLeadersAssignment() {
        String leader =
                join("", LONG_MS, LONG_MS, "range", "sticky").getNow(null).memberId();
        var joining = join("", LONG_MS, LONG_MS, "sticky");
        assertEquals(REBALANCE_IN_PROGRESS, group.heartbeat(leader, 1));
        assertEquals(NONE, group.checkCommit(leader, 1));

        var led = join(leader, LONG_MS, LONG_MS, "range", "sticky").getNow(null);
        String follower = joining.getNow(null).memberId();
        assertEquals("sticky", led.protocolName());
        assertEquals(List.of(leader, follower), Lists.map(led.members(), member -> member.memberId()));

        var synced = sync(follower, 2, List.of());
        assertFalse(synced.isDone());
        assertEquals(REBALANCE_IN_PROGRESS, group.checkCommit(follower, 2));
        var share = SyncGroupRequestAssignment.builder().memberId(follower).assignment(UTF_8.encode("orders-1"));
        sync(leader, 2, List.of(share.build()));
        assertEquals(UTF_8.encode("orders-1"), synced.getNow(null).assignment());
        assertEquals(ILLEGAL_GENERATION, group.checkCommit(leader, 1));
        assertEquals(UNKNOWN_MEMBER_ID, group.checkCommit("", -1));
    }

    @Test
    void aSilentMemberIsRemovedAfterItsSessionTimeout() throws Exception {
        assertSecondMemberTakesOver(1, LONG_MS);
    }

    @Test
    void aMemberThatDoesNotRejoinIsRemovedAfterTheRebalanceTimeout() throws Exception {
        assertSecondMemberTakesOver(LONG_MS, 1);
    }

    private void assertSecondMemberTakesOver(int sessionTimeoutMs, int rebalanceTimeoutMs) throws Exception {
        String first = join("", sessionTimeoutMs, rebalanceTimeoutMs, "range")
                .getNow(null)
                .memberId();
        var second = join("", sessionTimeoutMs, rebalanceTimeoutMs, "range");

        FrontEndProcess.await("the rebalance", () -> !group.expireMembers() && second.isDone());

        assertEquals(second.join().memberId(), second.join().leader());
        assertEquals(UNKNOWN_MEMBER_ID, group.heartbeat(first, 1));
    }

    @Test
    void aNewMemberThatRepeatsItsJoinCountsOnceAndCanLeave() {
        String leader = join("", LONG_MS, LONG_MS, "range").getNow(null).memberId();
        var required = group.assignId(LONG_MS);
        assertEquals(MEMBER_ID_REQUIRED.code(), required.errorCode());

        join(required.memberId(), LONG_MS, LONG_MS, "range");
        join(required.memberId(), LONG_MS, LONG_MS, "range");

        assertEquals(
                2,
                join(leader, LONG_MS, LONG_MS, "range").getNow(null).members().size());
        assertEquals(NONE, group.leave(required.memberId()));
        assertEquals(NONE, group.leave(group.assignId(LONG_MS).memberId()));
    }

    @Test
    void anUnusedMemberIdKeepsTheGroupUntilItExpires() throws Exception {
        group.assignId(1);
        FrontEndProcess.await("the expiry", group::expireMembers);

        group.assignId(LONG_MS);
        assertFalse(group.expireMembers());
    }

    @Test
    void unknownAndIncompatibleMembersCannotJoin() {
        String member = join("", LONG_MS, LONG_MS, "range").getNow(null).memberId();

        assertEquals(
                UNKNOWN_MEMBER_ID.code(),
                join("old", LONG_MS, LONG_MS, "range").getNow(null).errorCode());
        assertEquals(
                INCONSISTENT_GROUP_PROTOCOL.code(),
                join("", LONG_MS, LONG_MS, "sticky").getNow(null).errorCode());
        assertEquals(NONE, group.leave(member));
        assertTrue(group.expireMembers());
    }

    private CompletableFuture<JoinGroupResponse> join(
            String memberId, int sessionTimeoutMs, int rebalanceTimeoutMs, String... protocols) {
        var request = JoinGroupRequest.builder()
                .memberId(memberId)
                .sessionTimeoutMs(sessionTimeoutMs)
                .rebalanceTimeoutMs(rebalanceTimeoutMs)
                .protocols(Lists.map(
                        List.of(protocols),
                        name -> JoinGroupRequestProtocol.builder().name(name).build()));
        return group.join(request.build()).toCompletableFuture();
    }

    private CompletableFuture<SyncGroupResponse> sync(
            String memberId, int generation, List<SyncGroupRequestAssignment> assignments) {
        var request = SyncGroupRequest.builder().memberId(memberId).generationId(generation);
        return group.sync(request.assignments(assignments).build()).toCompletableFuture();
    }
}

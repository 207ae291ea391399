package dev.wirecord.net.mock.group.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest.TopicPartitions;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequestBuilder;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest_TopicPartitionsBuilder;
import dev.wirecord.kafka.ConsumerGroupHeartbeatResponse;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.ManualTimer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Kafka's new consumer protocol, as KIP-848 describes it, without sockets and clocks. */
class ConsumerGroupTest {

    private static final Duration SESSION = Duration.ofSeconds(45);
    private static final Duration REBALANCE = Duration.ofSeconds(60);
    private static final UUID ORDERS = new UUID(0, 1);

    private final ManualTimer timer = new ManualTimer();
    private final List<ReadableTopic> topics = new ArrayList<>(List.of(new ReadableTopic("orders", ORDERS, 4)));
    private final ConsumerGroup group =
            new ConsumerGroup(timer, () -> new ConsumerSettings(Duration.ofSeconds(5), SESSION), () -> topics);

    private ConsumerGroupHeartbeatResponse send(ConsumerGroupHeartbeatRequestBuilder request) {
        return group.heartbeat(request.build(), new MockRequestContext(1, 1, "client", "127.0.0.1:4711"));
    }

    private ConsumerGroupHeartbeatResponse join(String member) {
        return send(new ConsumerGroupHeartbeatRequestBuilder()
                .memberId(member)
                .rebalanceTimeoutMs((int) REBALANCE.toMillis())
                .subscribedTopicNames(List.of("orders"))
                .topicPartitions(List.of()));
    }

    private static ConsumerGroupHeartbeatRequestBuilder beat(String member, int epoch) {
        return new ConsumerGroupHeartbeatRequestBuilder().memberId(member).memberEpoch(epoch);
    }

    private static List<TopicPartitions> owned(List<Integer> partitions) {
        return List.of(new ConsumerGroupHeartbeatRequest_TopicPartitionsBuilder()
                .topicId(ORDERS)
                .partitions(partitions)
                .build());
    }

    private static List<Integer> partitions(ConsumerGroupHeartbeatResponse response) {
        return response.assignment().topicPartitions().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    private static void assertRefused(KafkaError error, Executable request) {
        assertEquals(error, assertThrows(ApiErrorException.class, request).error());
    }

    @Test
    void partitionsMoveWhenTheirOwnerHasGivenThemUp() {
        ConsumerGroupHeartbeatResponse first = join("one");
        assertEquals(List.of(0, 1, 2, 3), partitions(first));
        assertEquals("Stable", group.state());

        ConsumerGroupHeartbeatResponse second = join("two");
        assertEquals(first.memberEpoch() + 1, second.memberEpoch());
        assertEquals(List.of(), partitions(second));
        assertEquals("Reconciling", group.state());

        ConsumerGroupHeartbeatResponse requested = send(beat("one", first.memberEpoch()));
        assertEquals(first.memberEpoch(), requested.memberEpoch());
        List<Integer> kept = partitions(requested);
        assertEquals(2, kept.size());
        assertNull(send(beat("two", second.memberEpoch())).assignment());

        ConsumerGroupHeartbeatResponse done =
                send(beat("one", first.memberEpoch()).topicPartitions(owned(kept)));
        assertEquals(second.memberEpoch(), done.memberEpoch());
        List<Integer> moved = partitions(send(beat("two", second.memberEpoch())));
        assertEquals(2, moved.size());
        assertTrue(moved.stream().noneMatch(kept::contains));
        assertEquals("Stable", group.state());
    }

    @Test
    void whoDoesNotGiveUpPartitionsInTimeIsOut() throws Exception {
        int epoch = join("one").memberEpoch();
        int next = join("two").memberEpoch();
        for (int second = 0; second < REBALANCE.toSeconds(); second += 5) {
            send(beat("one", epoch));
            send(beat("two", next));
            timer.pass(Duration.ofSeconds(5));
        }

        assertRefused(KafkaError.UNKNOWN_MEMBER_ID, () -> send(beat("one", epoch)));
        assertEquals(List.of(0, 1, 2, 3), partitions(send(beat("two", next))));
    }

    @Test
    void silentMembersAreRemoved() throws Exception {
        int epoch = join("one").memberEpoch();
        timer.pass(SESSION.minusMillis(1));
        send(beat("one", epoch));
        timer.pass(SESSION.minusMillis(1));
        assertEquals("Stable", group.state());

        timer.pass(Duration.ofMillis(1));

        assertEquals("Empty", group.state());
    }

    @Test
    void newPartitionsAreAssigned() {
        int epoch = join("one").memberEpoch();
        topics.set(0, new ReadableTopic("orders", ORDERS, 6));

        ConsumerGroupHeartbeatResponse response = send(beat("one", epoch));

        assertEquals(epoch + 1, response.memberEpoch());
        assertEquals(List.of(0, 1, 2, 3, 4, 5), partitions(response));
    }

    @Test
    void aLostAnswerDoesNoHarm() {
        int epoch = join("one").memberEpoch();
        topics.set(0, new ReadableTopic("orders", ORDERS, 6));
        int next = send(beat("one", epoch)).memberEpoch();

        ConsumerGroupHeartbeatResponse again = send(beat("one", epoch).topicPartitions(owned(List.of(0, 1, 2, 3))));

        assertEquals(next, again.memberEpoch());
        assertRefused(KafkaError.FENCED_MEMBER_EPOCH, () -> send(beat("one", next + 1)));
        assertRefused(KafkaError.FENCED_MEMBER_EPOCH, () -> send(beat("one", epoch - 1)));
    }

    @Test
    void anExpelledMemberLearnsOfItAndTheOthersGetItsPartitions() {
        int epoch = join("one").memberEpoch();
        int next = join("two").memberEpoch();

        assertTrue(group.expel("one"));

        assertRefused(KafkaError.UNKNOWN_MEMBER_ID, () -> send(beat("one", epoch)));
        assertEquals(List.of(0, 1, 2, 3), partitions(send(beat("two", next))));
    }
}

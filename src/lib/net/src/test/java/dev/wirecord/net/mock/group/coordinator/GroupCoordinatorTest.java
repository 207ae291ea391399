package dev.wirecord.net.mock.group.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequestBuilder;
import dev.wirecord.kafka.ConsumerGroupHeartbeatResponse;
import dev.wirecord.kafka.OffsetFetchRequestBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Clock;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.ClusterLock;
import dev.wirecord.net.mock.Connections;
import dev.wirecord.net.mock.Coordination;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.Node;
import dev.wirecord.net.mock.config.StaticConfig;
import dev.wirecord.net.mock.group.AssignedMember;
import dev.wirecord.net.mock.group.GroupSnapshot;
import dev.wirecord.net.mock.log.Storage;
import dev.wirecord.net.mock.topic.Topics;
import dev.wirecord.net.mock.transaction.Transactions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GroupCoordinatorTest {

    private final ClusterLock lock = new ClusterLock(task -> new Thread(task).start());
    private final Clock clock = new Clock(lock);
    private final Cluster cluster = new Cluster(false);
    private final Topics topics = new Topics(cluster, new Storage(1000, warning -> {}));
    private final GroupCoordinator coordinator = new GroupCoordinator(
            cluster,
            topics,
            clock,
            new Transactions(cluster, topics, clock, lock),
            new StaticConfig(Map.of()),
            new Connections());
    private final Apis apis = new Apis(lock);

    @BeforeEach
    void start() {
        cluster.start(new Node(1, "127.0.0.1", 9092));
        coordinator.serve(apis);
    }

    @AfterEach
    void stop() {
        clock.close();
    }

    private CompletableFuture<Object> send(String clientId, int epoch) {
        ConsumerGroupHeartbeatRequestBuilder request = new ConsumerGroupHeartbeatRequestBuilder()
                .groupId("readers")
                .memberId("id of " + clientId)
                .memberEpoch(epoch);
        if (epoch == 0) {
            request.rebalanceTimeoutMs(1000)
                    .subscribedTopicNames(List.of("orders"))
                    .topicPartitions(List.of());
        }
        return apis.handle(request.build(), new MockRequestContext(1, 1, clientId, "127.0.0.1:4711"))
                .orElseThrow()
                .toCompletableFuture();
    }

    private ConsumerGroupHeartbeatResponse beat(String clientId, int epoch) {
        return (ConsumerGroupHeartbeatResponse) send(clientId, epoch).join();
    }

    private int expel(String groupId, String member) {
        return lock.call(() -> coordinator.expel(groupId, member));
    }

    @Test
    void membersAreExpelledByTheNameOfTheirClient() {
        int epoch = beat("one", 0).memberEpoch();
        beat("two", 0);

        assertEquals(1, expel("readers", "one"));
        assertEquals(0, expel("readers", "one"));
        assertEquals(0, expel("others", "two"));

        assertEquals(KafkaError.UNKNOWN_MEMBER_ID.code(), beat("one", epoch).errorCode());
        GroupSnapshot left = lock.call(() -> coordinator.find("readers")).orElseThrow();
        assertEquals(
                List.of("id of two"),
                left.members().stream().map(AssignedMember::id).toList());
    }

    @Test
    void anExpelledMemberComesBackWhenTheOthersHaveTakenOver() throws Exception {
        beat("one", 0);
        int epoch = beat("two", 0).memberEpoch();
        expel("readers", "one");

        CompletableFuture<Object> joining = send("one", 0);
        assertThrows(TimeoutException.class, () -> joining.get(200, TimeUnit.MILLISECONDS));
        int next = beat("two", epoch).memberEpoch();

        ConsumerGroupHeartbeatResponse joined = (ConsumerGroupHeartbeatResponse) joining.get(30, TimeUnit.SECONDS);
        assertEquals(next + 1, joined.memberEpoch());
    }

    @Test
    void onlyTheCoordinatorAnswers() {
        cluster.start(new Node(2, "127.0.0.1", 9093));
        cluster.moveCoordinator(Coordination.GROUP, "readers", 2);

        assertEquals(KafkaError.NOT_COORDINATOR.code(), beat("one", 0).errorCode());
        ApiErrorException rejection = assertThrows(
                ApiErrorException.class,
                () -> apis.handle(
                        new OffsetFetchRequestBuilder().groupId("readers").build(),
                        new MockRequestContext(1, 7, "one", "127.0.0.1:4711")));
        assertEquals(KafkaError.NOT_COORDINATOR, rejection.error());
    }

    @Test
    void aResetForgetsAllGroups() {
        beat("one", 0);

        lock.run(coordinator::reset);

        assertEquals(Optional.empty(), lock.call(() -> coordinator.find("readers")));
    }
}

package dev.wirecord.junit;

import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.ObservedGroup;
import dev.wirecord.net.internal.probe.TopicPartition;
import dev.wirecord.net.rule.Rules;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets another member join a group, take a consumer's partitions and leave. A consumer learns of a rebalance only from a
 * heartbeat, so its first records are delayed until it sends one. The revocation then comes while it processes them.
 */
final class RollingDeployment implements Injection {

    /** The assignors whose assignments have no user data, so that the mock can change them. */
    private static final Set<String> ASSIGNORS = Set.of("range", "roundrobin", "sticky", "cooperative-sticky");

    /** Exceeds the default heartbeat intervals of both group protocols. */
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(6);

    /** The time for poll() to return the records. A consumer drops those that it has only fetched when it is revoked. */
    private static final Duration POLL_TIME = Duration.ofMillis(100);

    private final Fault fault;
    private final Duration outage;
    private final FirstDeliveries deliveries;

    /** The first fetch offsets, by client id. */
    private final Map<String, Map<TopicPartition, Long>> startOffsets = new HashMap<>();

    private @Nullable Thread member;
    private boolean isStopped;
    private volatile FirstDeliveries.@Nullable Hit hit;
    private volatile boolean hasHeartbeat;
    private volatile boolean isDelivered;
    private volatile boolean isJoinOver;
    private volatile boolean hasRevoked;
    private volatile boolean hasHitOtherTopic;

    /**
     * Creates the fault.
     *
     * @param outage limits the delay of the first records, because a test that is swept already tolerates that much
     */
    RollingDeployment(Fault fault, Duration outage) {
        this.fault = fault;
        this.outage = outage;
        this.deliveries = new FirstDeliveries(fault);
    }

    /** Returns whether a group can get this fault. */
    static boolean appliesTo(ObservedGroup group) {
        return group.type().equals("consumer") || ASSIGNORS.contains(group.assignor());
    }

    @Override
    public void install(SweptMock mock) {
        Rules faults = mock.probe().faults();
        synchronized (faults) {
            for (Class<?> api : List.of(FetchRequest.class, ShareFetchRequest.class)) {
                faults.on(api, Object.class).changeWithContext((request, response, context) -> {
                    if (startsAt(mock, request, response, context.clientId())) {
                        Poller.await(() -> isDelivered, outage.plus(STEP_TIMEOUT));
                    }
                    return response;
                });
            }
            for (Class<?> api : List.of(HeartbeatRequest.class, ConsumerGroupHeartbeatRequest.class)) {
                faults.on(api, Object.class)
                        .whereWithContext((request, context) ->
                                !isJoinOver && hitClients().contains(context.clientId()))
                        .runBefore(request -> {
                            hasHeartbeat = true;
                            Poller.await(() -> isJoinOver, STEP_TIMEOUT);
                        });
            }
        }
    }

    /** Starts the other member if a response has the fault's delivery, and returns whether it has. */
    private synchronized boolean startsAt(SweptMock mock, Object request, Object response, String clientId) {
        if (hit != null || isStopped) {
            return false;
        }
        MockProbe probe = mock.probe();
        Map<TopicPartition, Long> starts = startOffsets.computeIfAbsent(clientId, any -> new HashMap<>());
        if (request instanceof FetchRequest fetch) {
            for (FetchRequest.FetchTopic topic : fetch.topics()) {
                topic.partitions()
                        .forEach(each -> starts.putIfAbsent(
                                Partitions.of(topic.topic(), topic.topicId(), each.partition(), probe),
                                each.fetchOffset()));
            }
        }
        Delivery.in(response, probe).forEach(each -> starts.putIfAbsent(each.partition(), each.start()));
        FirstDeliveries.Hit found = deliveries.find(mock, response, clientId).orElse(null);
        if (found == null || !(request instanceof FetchRequest)) {
            return false;
        }
        String groupId = found.group().groupId();
        // A group in production has committed before. Otherwise auto.offset.reset=latest would skip records.
        starts.forEach((partition, offset) -> probe.commitIfAbsent(groupId, partition, offset));
        mock.strict().orElseThrow().consumption().onFence(clientId, groupId);
        hasHitOtherTopic = fault.isMissedBy(List.of(found.delivery().partition()), mock.kafka());
        hit = found;
        member = new Thread(() -> joinAndLeave(mock, groupId, clientId), "wirecord-rolling-deployment");
        member.setDaemon(true);
        member.start();
        return true;
    }

    private void joinAndLeave(SweptMock mock, String groupId, String clientId) {
        MockProbe.JoinedMember joined;
        try {
            await(mock, () -> hasHeartbeat, outage);
            isDelivered = true;
            await(mock, () -> false, POLL_TIME);
            joined = Thread.currentThread().isInterrupted()
                    ? null
                    : mock.probe().joinGroup(groupId, clientId).orElse(null);
        } finally {
            isDelivered = true;
            isJoinOver = true;
        }
        if (joined == null) {
            return;
        }
        try {
            hasRevoked = await(mock, joined::hasPartitions, STEP_TIMEOUT);
            await(mock, () -> !hasRevoked, outage.dividedBy(2));
        } finally {
            joined.leave();
        }
    }

    /** Waits for a condition, and makes the test's reads wait too. */
    private static boolean await(SweptMock mock, BooleanSupplier condition, Duration timeout) {
        return Poller.await(
                () -> {
                    mock.activity().onFault(FetchRequest.class);
                    return condition.getAsBoolean();
                },
                timeout);
    }

    @Override
    public void stop() {
        Thread started;
        synchronized (this) {
            isStopped = true;
            started = member;
        }
        if (started != null) {
            started.interrupt();
            Poller.await(() -> !started.isAlive(), STEP_TIMEOUT);
        }
    }

    @Override
    public boolean hasFired() {
        return hit != null;
    }

    @Override
    public boolean hasTakenEffect() {
        return hasRevoked;
    }

    @Override
    public boolean hasHitOtherTopic() {
        return hasHitOtherTopic;
    }

    @Override
    public Set<String> hitClients() {
        FirstDeliveries.Hit found = hit;
        return found == null ? Set.of() : Set.of(found.clientId());
    }

    @Override
    public String reproduction() {
        GroupDelivery delivery = Objects.requireNonNull(hit).group();
        return "Another member joined group \"" + delivery.groupId() + "\" after the first records of topic \""
                + delivery.topic()
                + "\", took the partitions and left. Check onPartitionsRevoked, and what the consumer"
                + " commits, pauses or resumes afterwards. To reproduce, rerun this invocation.";
    }
}

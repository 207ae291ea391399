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
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets another member join a group, take half of a consumer's partitions and leave. A consumer learns of a rebalance only from a
 * heartbeat, so its records are withheld until it sends one. The revocation then comes while it processes them.
 */
final class RollingDeployment implements Injection {

    /** The assignors whose assignments have no user data, so that the mock can change them. */
    private static final Set<String> ASSIGNORS = Set.of("range", "roundrobin", "sticky", "cooperative-sticky");

    /** The default session timeout, which the heartbeat interval must be below. */
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(45);

    /** The time for a group to rebalance. It exceeds the default heartbeat intervals of both group protocols. */
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(6);

    /** The time for a consumer to fetch again after an empty response. */
    private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(1);

    /** The time for poll() to return the records. A consumer drops those that it has only fetched when it is revoked. */
    private static final Duration POLL_TIME = Duration.ofMillis(100);

    private final Fault fault;
    private final Duration outage;
    private final OtherMember otherMember;
    private final FirstDeliveries deliveries;

    /** The first fetch offsets, by client id. */
    private final Map<String, Map<TopicPartition, Long>> startOffsets = new HashMap<>();

    /** The partitions of which the consumer has got records since the other member left. */
    private final Set<TopicPartition> delivered = ConcurrentHashMap.newKeySet();

    private final AtomicInteger heartbeats = new AtomicInteger();

    private @Nullable Thread member;
    private volatile boolean isStopped;
    private volatile FirstDeliveries.@Nullable Hit hit;
    private volatile boolean isReleased;
    private volatile boolean hasDelivered;
    private volatile boolean isJoinOver;
    private volatile boolean hasRevoked;
    private volatile boolean hasHitOtherTopic;
    private volatile Optional<String> whyIneffective = Optional.empty();

    /**
     * Creates the fault.
     *
     * @param outage the delay that a swept test must tolerate
     */
    RollingDeployment(Fault fault, Duration outage, OtherMember otherMember) {
        this.fault = fault;
        this.outage = outage;
        this.otherMember = otherMember;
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
                    observe(mock, request, response, context.clientId());
                    return request instanceof FetchRequest fetch && hitClients().contains(context.clientId())
                            ? withhold(mock, fetch, response)
                            : response;
                });
            }
            for (Class<?> api : List.of(HeartbeatRequest.class, ConsumerGroupHeartbeatRequest.class)) {
                faults.on(api, Object.class)
                        .whereWithContext((request, context) -> hitClients().contains(context.clientId()))
                        .runBefore(request -> {
                            heartbeats.incrementAndGet();
                            Poller.await(() -> isJoinOver, STEP_TIMEOUT);
                        });
            }
        }
    }

    /** Notes where a client starts to fetch, and starts the other member if the response has the fault's delivery. */
    private synchronized void observe(SweptMock mock, Object request, Object response, String clientId) {
        if (isJoinOver || isStopped) {
            return;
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
            return;
        }
        mock.strict()
                .orElseThrow()
                .consumption()
                .onFence(clientId, found.group().groupId());
        hasHitOtherTopic = fault.isMissedBy(List.of(found.delivery().partition()), mock.kafka());
        hit = found;
        member = new Thread(() -> deploy(mock, found.group().groupId(), clientId), "wirecord-rolling-deployment");
        member.setDaemon(true);
        member.start();
    }

    /** Responds as to a long poll that finds no records, so that neither the request nor a heartbeat behind it times out. */
    private Object withhold(SweptMock mock, FetchRequest request, Object response) {
        List<Delivery> records = Delivery.in(response, mock.probe());
        if (!records.isEmpty()
                && !Poller.await(() -> isReleased, Duration.ofMillis(Math.max(1, request.maxWaitMs())))) {
            return FirstRecord.keep(response, partition -> false, mock.probe());
        }
        for (Delivery each : records) {
            hasDelivered = true;
            delivered.add(each.partition());
        }
        return response;
    }

    private void deploy(SweptMock mock, String groupId, String clientId) {
        Takeover takeover;
        MockProbe.JoinedMember joined;
        try {
            releaseAtHeartbeat(mock, groupId, clientId);
            commitStartOffsets(mock, groupId, clientId);
            takeover = Takeover.ofHalf(
                    mock.probe(), groupId, clientId, fault.kind() == FaultKind.ROLLING_DEPLOYMENT ? 0 : 1);
            joined = isStopped || takeover.partitions().isEmpty()
                    ? null
                    : mock.probe().joinGroup(groupId, takeover.partitions()).orElse(null);
        } finally {
            isReleased = true;
            isJoinOver = true;
        }
        if (joined == null) {
            return;
        }
        try {
            boolean isRevoked = await(mock, joined::hasPartitions, STEP_TIMEOUT);
            if (isRevoked && otherMember.isEnabled()) {
                consume(takeover);
            }
            hasRevoked = isRevoked;
            await(mock, () -> !isRevoked, outage.dividedBy(2));
        } finally {
            delivered.clear();
            joined.leave();
        }
        awaitReturn(mock, takeover, clientId);
    }

    private void releaseAtHeartbeat(SweptMock mock, String groupId, String clientId) {
        awaitHeartbeat(mock, () -> isStopped || !isMember(mock, groupId, clientId), () -> true);
        isReleased = true;
        if (heartbeats.get() == 0) {
            whyIneffective = Optional.of("The consumer sent no heartbeat while its records were withheld."
                    + " Lower heartbeat.interval.ms, or group.consumer.heartbeat.interval.ms on the mock.");
        } else if (!await(mock, () -> hasDelivered, FETCH_TIMEOUT)) {
            whyIneffective = Optional.of("The consumer did not fetch its records before the revocation."
                    + " Let it poll at least once per second, with a fetch.max.wait.ms below that.");
        }
        await(mock, () -> false, POLL_TIME);
    }

    /** A group in production has committed before. Otherwise auto.offset.reset=latest would skip records. */
    private synchronized void commitStartOffsets(SweptMock mock, String groupId, String clientId) {
        startOffsets
                .getOrDefault(clientId, Map.of())
                .forEach((partition, offset) -> mock.probe().commitIfAbsent(groupId, partition, offset));
    }

    private void consume(Takeover takeover) {
        takeover.consume(otherMember);
        if (!otherMember.hasConsumed()) {
            whyIneffective = whyIneffective.or(() -> Optional.of("The other member found no uncommitted records."
                    + " Add more records to each partition, or lower max.poll.records."));
        }
    }

    /** Waits until the group has the partitions back. A classic member learns that they are free only from its next heartbeat. */
    private void awaitReturn(SweptMock mock, Takeover takeover, String clientId) {
        // The next run on a shared mock must start with a stable group.
        BooleanSupplier isOver = () -> takeover.isReturned()
                || !isMember(mock, takeover.groupId(), clientId)
                || (isStopped && !mock.isShared());
        BooleanSupplier delaysTest = () -> hasRevoked && (otherMember.hasConsumed() || takeover.hasLag());
        awaitHeartbeat(mock, isOver, delaysTest);
        Poller.await(
                () -> {
                    if (delaysTest.getAsBoolean()) {
                        mock.activity().onFault(FetchRequest.class);
                    }
                    return isOver.getAsBoolean();
                },
                STEP_TIMEOUT);
        if (delaysTest.getAsBoolean()) {
            // A long poll for the other partitions can delay the first fetch.
            await(mock, () -> !Collections.disjoint(delivered, takeover.partitions()), FETCH_TIMEOUT);
        }
    }

    /** Waits for the consumer's next heartbeat. While that delays the test, it makes the test's reads wait. */
    private void awaitHeartbeat(SweptMock mock, BooleanSupplier isOver, BooleanSupplier delaysTest) {
        // The first heartbeat can arrive before this thread has started.
        int earlier = isReleased ? heartbeats.get() : 0;
        Poller.await(
                () -> {
                    if (delaysTest.getAsBoolean()) {
                        mock.activity().onFault(FetchRequest.class);
                    }
                    return heartbeats.get() > earlier || isOver.getAsBoolean();
                },
                HEARTBEAT_TIMEOUT);
    }

    private static boolean isMember(SweptMock mock, String groupId, String clientId) {
        return Takeover.group(mock.probe(), groupId)
                .filter(group -> group.assignments().containsKey(clientId))
                .isPresent();
    }

    /** Waits for a condition until the run ends, and makes the test's reads wait too. */
    private boolean await(SweptMock mock, BooleanSupplier condition, Duration timeout) {
        return Poller.await(
                        () -> {
                            mock.activity().onFault(FetchRequest.class);
                            return isStopped || condition.getAsBoolean();
                        },
                        timeout)
                && !isStopped;
    }

    @Override
    public void stop() {
        Thread started;
        synchronized (this) {
            isStopped = true;
            started = member;
        }
        if (started != null) {
            Poller.await(() -> !started.isAlive(), HEARTBEAT_TIMEOUT.plus(STEP_TIMEOUT));
        }
    }

    @Override
    public Optional<String> whyIneffective() {
        return whyIneffective;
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
                + "\", took half of the partitions and left. Check onPartitionsRevoked, and what the consumer"
                + " commits, pauses or resumes afterwards. To reproduce, rerun this invocation.\n"
                + "Records also waited for up to two of the consumer's heartbeats. If the test ended too early, wait longer and"
                + " call kafka.verify() before the assertions, or lower heartbeat.interval.ms, or"
                + " group.consumer.heartbeat.interval.ms on the mock.";
    }
}

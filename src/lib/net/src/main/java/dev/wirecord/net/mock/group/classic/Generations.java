package dev.wirecord.net.mock.group.classic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.JoinGroupRequest;
import dev.wirecord.kafka.JoinGroupResponse;
import dev.wirecord.kafka.JoinGroupResponse.JoinGroupResponseMember;
import dev.wirecord.kafka.JoinGroupResponseBuilder;
import dev.wirecord.kafka.JoinGroupResponse_JoinGroupResponseMemberBuilder;
import dev.wirecord.kafka.SyncGroupRequest.SyncGroupRequestAssignment;
import dev.wirecord.kafka.SyncGroupResponse;
import dev.wirecord.kafka.SyncGroupResponseBuilder;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.Alarm;
import dev.wirecord.net.mock.group.ClassicClient;
import dev.wirecord.net.mock.group.SimulatedMember;
import dev.wirecord.net.mock.group.Timer;
import dev.wirecord.net.mock.group.TopicPartition;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * The rebalances of a classic group. In each generation all members join, and then wait until the leader sends the
 * assignments.
 */
final class Generations {

    enum State {
        EMPTY("Empty"),
        JOINING("PreparingRebalance"),
        SYNCING("CompletingRebalance"),
        STABLE("Stable");

        final String word;

        State(String word) {
            this.word = word;
        }
    }

    private static final int FIRST_WITH_SKIPPED_ASSIGNMENT = 9;

    /** How long a new member may wait in its first join, regardless of its session timeout. */
    private static final Duration NEWCOMERS_LIMIT = Duration.ofMinutes(5);

    private final Timer timer;
    private final ClassicSettings settings;
    private final Roster roster;

    /** The pending members, which have a member id and must rejoin with it, and their timeouts. */
    private final Map<String, Alarm> expected = new HashMap<>();

    private final Alarm rebalance;
    private State state = State.EMPTY;
    private int number;
    private String protocolType = "";
    private String protocol = "";
    private boolean isFirstRebalance;
    private boolean hasNewcomers;

    /** The partitions of the simulated member; empty if there is none. */
    private Set<TopicPartition> simulated = Set.of();

    /** Whether the current generation's assignments lack the partitions of the simulated member. */
    private boolean isAssignmentWithheld;

    Generations(Timer timer, ClassicSettings settings, Roster roster) {
        this.timer = timer;
        this.settings = settings;
        this.roster = roster;
        this.rebalance = new Alarm(timer);
    }

    State state() {
        return state;
    }

    /** Returns the current generation id; 0 before the first. */
    int number() {
        return number;
    }

    String protocolType() {
        return protocolType;
    }

    /** Returns the selected protocol; empty before the first generation. */
    String protocol() {
        return protocol;
    }

    /** Adds a pending member, which must rejoin with its member id within the timeout. */
    void expect(String id, Duration limit) {
        Alarm alarm = new Alarm(timer);
        alarm.set(limit, () -> {
            expected.remove(id);
            completeIfAllJoined();
        });
        expected.put(id, alarm);
    }

    /** Removes a pending member, and returns false if there was none. */
    boolean wasExpected(String id) {
        Alarm limit = expected.remove(id);
        if (limit != null) {
            limit.clear();
        }
        return limit != null;
    }

    /** Adds a new member. */
    CompletionStage<JoinGroupResponse> add(String id, JoinGroupRequest request, MockRequestContext context) {
        ClassicMember member = new ClassicMember(id, request, context, new Alarm(timer));
        CompletionStage<JoinGroupResponse> future = member.join(request);
        if (state == State.EMPTY) {
            protocolType = request.protocolType();
        }
        roster.add(member);
        hasNewcomers = true;
        member.session().set(NEWCOMERS_LIMIT, () -> remove(member));
        rebalance();
        return future;
    }

    /** Rejoins a member, or responds at once with its current generation. */
    CompletionStage<JoinGroupResponse> rejoin(ClassicMember member, JoinGroupRequest request) {
        boolean isUpToDate = member.protocols().equals(request.protocols())
                && (state == State.SYNCING || (state == State.STABLE && !roster.isLeader(member)));
        if (isUpToDate) {
            return CompletableFuture.completedFuture(generation(member).build());
        }
        CompletionStage<JoinGroupResponse> future = member.join(request);
        rebalance();
        return future;
    }

    /** Replaces a static member with its restarted instance. */
    CompletionStage<JoinGroupResponse> replace(
            ClassicMember former, String id, JoinGroupRequest request, MockRequestContext context) {
        String formerLeader = roster.leader();
        ClassicMember member = new ClassicMember(id, request, context, new Alarm(timer));
        member.assign(former.assignment());
        former.remove(KafkaError.FENCED_INSTANCE_ID);
        roster.replace(former, member);
        CompletionStage<JoinGroupResponse> future = member.join(request);
        if (state == State.STABLE && roster.vote().equals(protocol)) {
            boolean skips = context.version() >= FIRST_WITH_SKIPPED_ASSIGNMENT;
            member.joined(
                    skips
                            ? generation(member)
                                    .skipAssignment(roster.isLeader(member))
                                    .build()
                            // Naming the former leader, which is gone, keeps all members from computing a new
                            // assignment.
                            : generation(member)
                                    .leader(formerLeader)
                                    .members(List.of())
                                    .build());
            member.hasSynced();
            renewSession(member);
        } else {
            member.session().set(NEWCOMERS_LIMIT, () -> remove(member));
            rebalance();
        }
        return future;
    }

    /** Builds a member's JoinGroup response. The leader's also lists the members. */
    private JoinGroupResponseBuilder generation(ClassicMember member) {
        return new JoinGroupResponseBuilder()
                .generationId(number)
                .protocolType(protocolType)
                .protocolName(protocol)
                .leader(roster.leader())
                .memberId(member.id())
                .members(
                        roster.isLeader(member)
                                ? roster.members().stream().map(this::introduce).toList()
                                : List.of());
    }

    private JoinGroupResponseMember introduce(ClassicMember member) {
        return new JoinGroupResponse_JoinGroupResponseMemberBuilder()
                .memberId(member.id())
                .groupInstanceId(member.instanceId())
                .metadata(member.metadata(protocol))
                .build();
    }

    /** Starts a rebalance, unless one is in progress. */
    private void rebalance() {
        if (state == State.JOINING) {
            completeIfAllJoined();
            return;
        }
        if (state == State.SYNCING) {
            for (ClassicMember member : roster.members()) {
                member.assign(ClassicMember.NOTHING);
                member.failSync(KafkaError.REBALANCE_IN_PROGRESS);
                renewSession(member);
            }
        }
        isFirstRebalance = state == State.EMPTY;
        state = State.JOINING;
        if (isFirstRebalance) {
            waitForNewcomers(settings.initialDelay(), roster.rebalanceTimeout().minus(settings.initialDelay()));
        } else {
            rebalance.set(roster.rebalanceTimeout(), this::completeJoin);
            completeIfAllJoined();
        }
    }

    /** Delays the first rebalance. Members of a new group arrive one by one, so each extends the delay. */
    private void waitForNewcomers(Duration delay, Duration atMost) {
        hasNewcomers = false;
        rebalance.set(delay, () -> {
            if (hasNewcomers && atMost.compareTo(Duration.ZERO) > 0) {
                Duration next = delay.compareTo(atMost) < 0 ? delay : atMost;
                waitForNewcomers(next, atMost.minus(next));
            } else {
                completeJoin();
            }
        });
    }

    /** Completes the join phase if all members have joined. */
    void completeIfAllJoined() {
        if (haveAllJoined() && !awaitsSimulatedMember()) {
            completeJoin();
        }
    }

    private boolean haveAllJoined() {
        return state == State.JOINING
                && !isFirstRebalance
                && expected.isEmpty()
                && roster.all(ClassicMember::isJoining);
    }

    /**
     * Returns whether the join phase stays open until the simulated member leaves. If it takes all partitions, the members then
     * get them back at once, and not a heartbeat interval later.
     */
    private boolean awaitsSimulatedMember() {
        return !simulated.isEmpty()
                && haveRevoked()
                && roster.all(member -> simulated.containsAll(ConsumerMetadata.partitions(member.assignment())));
    }

    /** Returns whether no member has joined as the owner of one of the simulated member's partitions. */
    private boolean haveRevoked() {
        return !roster.isEmpty()
                && roster.all(member -> ConsumerMetadata.subscription(member.metadata(protocol)).stream()
                        .flatMap(subscription -> subscription.ownedPartitions().stream())
                        .flatMap(topic ->
                                topic.partitions().stream().map(index -> new TopicPartition(topic.topic(), index)))
                        .noneMatch(simulated::contains));
    }

    /** Starts a rebalance in which a simulated member takes some partitions. The group must be stable. */
    SimulatedMember addSimulatedMember(Set<TopicPartition> partitions) {
        simulated = Set.copyOf(partitions);
        rebalance();
        return new SimulatedMember() {
            @Override
            public boolean hasPartitions() {
                return (isAssignmentWithheld && haveRevoked()) || (haveAllJoined() && awaitsSimulatedMember());
            }

            @Override
            public void leave() {
                simulated = Set.of();
                if (state == State.JOINING || (state == State.STABLE && isAssignmentWithheld)) {
                    rebalance();
                }
                isAssignmentWithheld = false;
            }
        };
    }

    /** Starts a generation with the members that have joined. Absent static members stay in the group. */
    private void completeJoin() {
        rebalance.clear();
        roster.members().stream()
                .filter(member -> !member.isJoining() && member.instanceId() == null)
                .forEach(this::dismiss);
        if (!roster.electLeader() && !roster.isEmpty()) {
            rebalance.set(roster.rebalanceTimeout(), this::completeJoin);
            return;
        }
        number++;
        isFirstRebalance = false;
        protocol = roster.vote();
        if (roster.isEmpty()) {
            state = State.EMPTY;
            return;
        }
        state = State.SYNCING;
        for (ClassicMember member : roster.members()) {
            member.joined(generation(member).build());
            renewSession(member);
        }
        rebalance.set(roster.rebalanceTimeout(), this::removeSilent);
    }

    /** Removes members that never sent SyncGroup, because their partitions would not be consumed. */
    private void removeSilent() {
        List<ClassicMember> silent =
                roster.members().stream().filter(ClassicMember::owesSync).toList();
        if (!silent.isEmpty()) {
            silent.forEach(this::dismiss);
            rebalance();
        }
    }

    /** Returns a member's assignment, once the leader has sent the assignments. */
    CompletionStage<SyncGroupResponse> sync(ClassicMember member, List<SyncGroupRequestAssignment> assignments) {
        if (state == State.STABLE) {
            member.hasSynced();
            return CompletableFuture.completedFuture(assignment(member));
        }
        CompletionStage<SyncGroupResponse> future = member.sync();
        if (roster.isLeader(member)) {
            assign(assignments);
        }
        return future;
    }

    private void assign(List<SyncGroupRequestAssignment> assignments) {
        Map<String, ByteBuffer> byMember = new HashMap<>();
        assignments.forEach(each -> byMember.put(each.memberId(), each.assignment()));
        isAssignmentWithheld = !simulated.isEmpty();
        if (isAssignmentWithheld) {
            byMember.replaceAll(
                    (member, assignment) -> ConsumerMetadata.assignment(ConsumerMetadata.partitions(assignment).stream()
                            .filter(partition -> !simulated.contains(partition))
                            .collect(Collectors.toSet())));
        }
        state = State.STABLE;
        for (ClassicMember member : roster.members()) {
            member.assign(byMember.getOrDefault(member.id(), ClassicMember.NOTHING));
            if (member.isSyncing()) {
                member.synced(assignment(member));
                renewSession(member);
            }
        }
    }

    private SyncGroupResponse assignment(ClassicMember member) {
        return new SyncGroupResponseBuilder()
                .protocolType(protocolType)
                .protocolName(protocol)
                .assignment(member.assignment())
                .build();
    }

    /** Restarts a member's session timeout. */
    void renewSession(ClassicMember member) {
        member.session().set(member.sessionTimeout(), () -> {
            boolean isWaiting = member.isJoining() || member.isSyncing();
            if (member.isNew() || !isWaiting) {
                remove(member);
            }
        });
    }

    /** Removes a member, and rebalances the others. */
    void remove(ClassicMember member) {
        dismiss(member);
        rebalance();
    }

    private void dismiss(ClassicMember member) {
        member.remove(KafkaError.UNKNOWN_MEMBER_ID);
        roster.remove(member);
    }

    List<ClassicClient> release() {
        // New members have no common protocol yet.
        String known = protocol.isEmpty() ? roster.vote() : protocol;
        List<ClassicClient> released =
                roster.members().stream().map(member -> member.describe(known)).toList();
        for (ClassicMember member : roster.members()) {
            member.remove(KafkaError.REBALANCE_IN_PROGRESS);
            roster.remove(member);
        }
        return released;
    }

    void adopt(int generation, List<ClassicClient> members) {
        for (ClassicClient each : members) {
            ClassicMember member = new ClassicMember(each, new Alarm(timer));
            roster.add(member);
            renewSession(member);
        }
        number = generation;
        protocolType = ConsumerMetadata.CONSUMER;
        protocol = roster.vote();
        state = State.STABLE;
        rebalance();
    }

    /** Ends all pending responses and timers. */
    void end() {
        rebalance.clear();
        expected.values().forEach(Alarm::clear);
        roster.members().forEach(this::dismiss);
    }
}

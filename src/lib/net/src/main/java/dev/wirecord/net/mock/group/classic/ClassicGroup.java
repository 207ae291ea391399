package dev.wirecord.net.mock.group.classic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.JoinGroupRequest;
import dev.wirecord.kafka.JoinGroupResponse;
import dev.wirecord.kafka.JoinGroupResponseBuilder;
import dev.wirecord.kafka.SyncGroupRequest;
import dev.wirecord.kafka.SyncGroupResponse;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.AssignedMember;
import dev.wirecord.net.mock.group.ClassicClient;
import dev.wirecord.net.mock.group.Group;
import dev.wirecord.net.mock.group.Identity;
import dev.wirecord.net.mock.group.SimulatedMember;
import dev.wirecord.net.mock.group.Timer;
import dev.wirecord.net.mock.group.TopicPartition;
import dev.wirecord.net.mock.group.classic.Generations.State;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A classic protocol group, whose leader assigns the partitions. */
public final class ClassicGroup implements Group {

    /** The first JoinGroup version in which a new member must rejoin with its assigned member id. */
    private static final int FIRST_WITH_KNOWN_IDS = 4;

    private final Roster roster = new Roster();
    private final Generations generations;

    /** Creates an empty group. */
    public ClassicGroup(Timer timer, ClassicSettings settings) {
        this.generations = new Generations(timer, settings, roster);
    }

    @Override
    public String type() {
        return "classic";
    }

    @Override
    public String protocolType() {
        return generations.protocolType();
    }

    @Override
    public String state() {
        return generations.state().word;
    }

    @Override
    public boolean isSettled() {
        return generations.state() == State.EMPTY || generations.state() == State.STABLE;
    }

    @Override
    public boolean isEmpty() {
        return generations.state() == State.EMPTY;
    }

    /** Returns the protocol selected for this generation; empty during a rebalance. */
    public String protocol() {
        return generations.state() == State.STABLE ? generations.protocol() : "";
    }

    /** Returns the current generation id. */
    public int generation() {
        return generations.number();
    }

    /** Hands its members over for a protocol migration. They rejoin their new group once they are notified. */
    public List<ClassicClient> release() {
        return generations.release();
    }

    /** Takes over the members of a group of another protocol, and makes them rejoin. */
    public void adopt(int generation, List<ClassicClient> members) {
        generations.adopt(generation, members);
    }

    /** Adds a simulated member that takes some partitions; empty unless the group is stable. */
    public Optional<SimulatedMember> addSimulatedMember(Set<TopicPartition> partitions) {
        return generations.state() == State.STABLE
                ? Optional.of(generations.addSimulatedMember(partitions))
                : Optional.empty();
    }

    /** Returns the members in join order. */
    public List<MemberView> members() {
        String known = protocol();
        return roster.members().stream()
                .map(member -> new MemberView(
                        member.id(),
                        member.instanceId(),
                        member.client(),
                        member.metadata(known),
                        known.isEmpty() ? ClassicMember.NOTHING : member.assignment()))
                .toList();
    }

    /**
     * Handles the JoinGroup request of a new or existing member.
     *
     * @return the response, once all members have joined
     * @throws ApiErrorException if the client cannot join
     */
    public CompletionStage<JoinGroupResponse> join(JoinGroupRequest request, MockRequestContext context) {
        requireSameProtocol(request);
        if (request.memberId().isEmpty()) {
            return joinWithoutId(request, context);
        }
        if (generations.wasExpected(request.memberId())) {
            return generations.add(request.memberId(), request, context);
        }
        return generations.rejoin(
                roster.require(new Identity(request.memberId(), request.groupInstanceId(), generations.number())),
                request);
    }

    private void requireSameProtocol(JoinGroupRequest request) {
        boolean isSame = generations.state() == State.EMPTY
                ? !request.protocolType().isEmpty() && !request.protocols().isEmpty()
                : generations.protocolType().equals(request.protocolType()) && roster.understands(request);
        if (!isSame) {
            throw new ApiErrorException(
                    KafkaError.INCONSISTENT_GROUP_PROTOCOL,
                    "the member's protocols are incompatible with those of the group");
        }
    }

    private CompletionStage<JoinGroupResponse> joinWithoutId(JoinGroupRequest request, MockRequestContext context) {
        String instanceId = request.groupInstanceId();
        String id = (instanceId == null ? context.clientId() : instanceId) + "-" + UUID.randomUUID();
        if (instanceId != null) {
            return roster.findStatic(instanceId)
                    .map(former -> generations.replace(former, id, request, context))
                    .orElseGet(() -> generations.add(id, request, context));
        }
        if (context.version() < FIRST_WITH_KNOWN_IDS) {
            return generations.add(id, request, context);
        }
        generations.expect(id, Duration.ofMillis(request.sessionTimeoutMs()));
        return CompletableFuture.completedFuture(new JoinGroupResponseBuilder()
                .errorCode(KafkaError.MEMBER_ID_REQUIRED.code())
                .memberId(id)
                .build());
    }

    /**
     * Handles a SyncGroup request.
     *
     * @return the response, once the leader has sent the assignments
     * @throws ApiErrorException if the client is not a member of this generation
     */
    public CompletionStage<SyncGroupResponse> sync(SyncGroupRequest request) {
        ClassicMember member = require(request);
        if (generations.state() == State.JOINING) {
            throw new ApiErrorException(KafkaError.REBALANCE_IN_PROGRESS, "the group is preparing a rebalance");
        }
        return generations.sync(member, request.assignments());
    }

    private ClassicMember require(SyncGroupRequest request) {
        ClassicMember member =
                require(new Identity(request.memberId(), request.groupInstanceId(), request.generationId()));
        if (contradicts(request.protocolType(), generations.protocolType())
                || contradicts(request.protocolName(), generations.protocol())) {
            throw new ApiErrorException(
                    KafkaError.INCONSISTENT_GROUP_PROTOCOL,
                    "protocol type and name must match those of the generation");
        }
        return member;
    }

    /** Accepts a missing protocol, which old versions and clients do not send. */
    private static boolean contradicts(String sent, String known) {
        return sent != null && !sent.equals(known);
    }

    private ClassicMember require(Identity client) {
        if (generations.state() == State.EMPTY) {
            throw new ApiErrorException(KafkaError.UNKNOWN_MEMBER_ID, "the group is empty");
        }
        ClassicMember member = roster.require(client);
        if (client.epoch() != generations.number()) {
            throw new ApiErrorException(
                    KafkaError.ILLEGAL_GENERATION,
                    "generation id must be " + generations.number() + ", but was " + client.epoch());
        }
        return member;
    }

    /**
     * Handles a heartbeat.
     *
     * @throws ApiErrorException if the client is not a member of this generation, or must rejoin
     */
    public void heartbeat(HeartbeatRequest request) {
        generations.renewSession(
                require(new Identity(request.memberId(), request.groupInstanceId(), request.generationId())));
        if (generations.state() == State.JOINING) {
            throw new ApiErrorException(KafkaError.REBALANCE_IN_PROGRESS, "the group is preparing a rebalance");
        }
    }

    /** Returns whether a member is waiting for a JoinGroup or SyncGroup response. */
    public boolean awaitsResponse(String memberId) {
        return roster.find(memberId)
                .filter(member -> member.isJoining() || member.isSyncing())
                .isPresent();
    }

    @Override
    public void renewSession(String memberId) {
        roster.find(memberId)
                .filter(member -> generations.state() != State.SYNCING)
                .ifPresent(generations::renewSession);
    }

    @Override
    public void leave(String memberId, @Nullable String instanceId) {
        if (generations.wasExpected(memberId)) {
            generations.completeIfAllJoined();
            return;
        }
        Optional<ClassicMember> named =
                memberId.isEmpty() && instanceId != null ? roster.findStatic(instanceId) : Optional.empty();
        generations.remove(
                named.orElseGet(() -> roster.require(new Identity(memberId, instanceId, generations.number()))));
    }

    @Override
    public boolean expel(String memberId) {
        Optional<ClassicMember> member = roster.find(memberId);
        member.ifPresent(generations::remove);
        return member.isPresent();
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return ConsumerMetadata.isUsed(generations.protocolType())
                && roster.members().stream()
                        .anyMatch(member -> ConsumerMetadata.topics(member.metadata(generations.protocol()))
                                .map(topics -> topics.contains(topic))
                                .orElse(true));
    }

    @Override
    public List<AssignedMember> assignments() {
        return roster.members().stream()
                .map(member -> new AssignedMember(
                        member.id(),
                        member.instanceId(),
                        member.client(),
                        generations.state() == State.STABLE
                                ? ConsumerMetadata.partitions(member.assignment())
                                : Set.of()))
                .toList();
    }

    @Override
    public void admitCommit(
            Identity client, boolean isTransactional, int version, Collection<TopicPartition> partitions) {
        if (client.epoch() < 0 && isEmpty()) {
            return;
        }
        boolean isMember = client.epoch() >= 0 || !client.memberId().isEmpty() || client.instanceId() != null;
        if (isMember) {
            roster.require(client);
            if (client.epoch() != generations.number()) {
                throw new ApiErrorException(
                        KafkaError.ILLEGAL_GENERATION,
                        "generation id must be " + generations.number() + ", but was " + client.epoch());
            }
        } else if (!isTransactional) {
            throw new ApiErrorException(
                    KafkaError.UNKNOWN_MEMBER_ID, "only members can commit offsets while the group is not empty");
        }
        if (!isTransactional && generations.state() == State.SYNCING) {
            throw new ApiErrorException(KafkaError.REBALANCE_IN_PROGRESS, "the group is completing a rebalance");
        }
    }

    @Override
    public void admitFetch(Identity client) {}

    @Override
    public void admitOffsetDeletion() {
        if (!isEmpty() && !ConsumerMetadata.isUsed(generations.protocolType())) {
            throw new ApiErrorException(
                    KafkaError.NON_EMPTY_GROUP, "the group is not empty and does not use the consumer protocol type");
        }
    }

    @Override
    public void dissolve() {
        generations.end();
    }
}

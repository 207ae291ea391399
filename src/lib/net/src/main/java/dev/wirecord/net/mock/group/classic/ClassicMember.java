package dev.wirecord.net.mock.group.classic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.JoinGroupRequest;
import dev.wirecord.kafka.JoinGroupRequest.JoinGroupRequestProtocol;
import dev.wirecord.kafka.JoinGroupResponse;
import dev.wirecord.kafka.JoinGroupResponseBuilder;
import dev.wirecord.kafka.SyncGroupResponse;
import dev.wirecord.kafka.SyncGroupResponseBuilder;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.Alarm;
import dev.wirecord.net.mock.group.ClassicClient;
import dev.wirecord.net.mock.group.Client;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A member of a classic group, with its pending JoinGroup and SyncGroup responses. */
final class ClassicMember {

    static final ByteBuffer NOTHING = ByteBuffer.allocate(0).asReadOnlyBuffer();

    private final String id;
    private final @Nullable String instanceId;
    private final Client client;
    private final Alarm session;
    private Duration sessionTimeout = Duration.ZERO;
    private Duration rebalanceTimeout = Duration.ZERO;
    private List<JoinGroupRequestProtocol> protocols = List.of();
    private ByteBuffer assignment = NOTHING;
    private boolean isNew = true;
    private boolean owesSync;
    private @Nullable CompletableFuture<JoinGroupResponse> joining;
    private @Nullable CompletableFuture<SyncGroupResponse> syncing;

    ClassicMember(String id, JoinGroupRequest request, MockRequestContext context, Alarm session) {
        this.id = id;
        this.instanceId = request.groupInstanceId();
        this.client = Client.of(context);
        this.session = session;
    }

    /** Creates a member whose group is migrating from the consumer protocol. */
    ClassicMember(ClassicClient former, Alarm session) {
        this.id = former.id();
        this.instanceId = former.instanceId();
        this.client = former.client();
        this.session = session;
        this.sessionTimeout = former.sessionTimeout();
        this.rebalanceTimeout = former.rebalanceTimeout();
        this.protocols = List.copyOf(former.protocols());
        this.isNew = false;
    }

    /** Returns the state that the member keeps when its group migrates. */
    ClassicClient describe(String protocol) {
        return new ClassicClient(
                id,
                instanceId,
                client,
                sessionTimeout,
                rebalanceTimeout,
                protocols,
                ConsumerMetadata.topics(metadata(protocol)).orElse(Set.of()),
                ConsumerMetadata.partitions(assignment));
    }

    String id() {
        return id;
    }

    @Nullable String instanceId() {
        return instanceId;
    }

    Client client() {
        return client;
    }

    Alarm session() {
        return session;
    }

    Duration sessionTimeout() {
        return sessionTimeout;
    }

    Duration rebalanceTimeout() {
        return rebalanceTimeout;
    }

    /** Returns its supported protocols, in order of preference. */
    List<JoinGroupRequestProtocol> protocols() {
        return protocols;
    }

    /** Returns its metadata for a protocol. */
    ByteBuffer metadata(String protocol) {
        return protocols.stream()
                .filter(known -> known.name().equals(protocol))
                .map(JoinGroupRequestProtocol::metadata)
                .findFirst()
                .orElse(NOTHING);
    }

    ByteBuffer assignment() {
        return assignment;
    }

    void assign(ByteBuffer partitions) {
        assignment = partitions;
    }

    /** Returns whether it has not been part of a generation yet. */
    boolean isNew() {
        return isNew;
    }

    boolean isJoining() {
        return joining != null;
    }

    boolean isSyncing() {
        return syncing != null;
    }

    /** Returns whether it has got its JoinGroup response but not yet sent SyncGroup. */
    boolean owesSync() {
        return owesSync;
    }

    void hasSynced() {
        owesSync = false;
    }

    /** Applies a JoinGroup request, and returns the pending response. */
    CompletionStage<JoinGroupResponse> join(JoinGroupRequest request) {
        sessionTimeout = Duration.ofMillis(request.sessionTimeoutMs());
        rebalanceTimeout =
                request.rebalanceTimeoutMs() < 0 ? sessionTimeout : Duration.ofMillis(request.rebalanceTimeoutMs());
        protocols = List.copyOf(request.protocols());
        failJoin(KafkaError.REBALANCE_IN_PROGRESS);
        joining = new CompletableFuture<>();
        return joining;
    }

    /** Completes its JoinGroup response, if one is pending. */
    void joined(JoinGroupResponse response) {
        isNew = false;
        owesSync = true;
        completeJoinResponse(response);
    }

    private void completeJoinResponse(JoinGroupResponse response) {
        CompletableFuture<JoinGroupResponse> waiting = joining;
        joining = null;
        if (waiting != null) {
            waiting.complete(response);
        }
    }

    void failJoin(KafkaError error) {
        completeJoinResponse(new JoinGroupResponseBuilder()
                .errorCode(error.code())
                .memberId(id)
                .build());
    }

    /** Returns the pending SyncGroup response, which needs the leader's assignment. */
    CompletionStage<SyncGroupResponse> sync() {
        failSync(KafkaError.REBALANCE_IN_PROGRESS);
        hasSynced();
        syncing = new CompletableFuture<>();
        return syncing;
    }

    /** Completes its pending SyncGroup response. */
    void synced(SyncGroupResponse response) {
        CompletableFuture<SyncGroupResponse> waiting = syncing;
        syncing = null;
        if (waiting != null) {
            waiting.complete(response);
        }
    }

    void failSync(KafkaError error) {
        synced(new SyncGroupResponseBuilder().errorCode(error.code()).build());
    }

    /** Fails its pending responses, because it is no longer a member. */
    void remove(KafkaError reason) {
        session.clear();
        failJoin(reason);
        failSync(reason);
    }
}

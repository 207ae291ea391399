package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.AlterShareGroupOffsetsRequest;
import dev.wirecord.kafka.AlterShareGroupOffsetsResponse;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest;
import dev.wirecord.kafka.ConsumerGroupHeartbeatResponse;
import dev.wirecord.kafka.DeleteGroupsRequest;
import dev.wirecord.kafka.DeleteGroupsResponse;
import dev.wirecord.kafka.DeleteShareGroupOffsetsRequest;
import dev.wirecord.kafka.DeleteShareGroupOffsetsResponse;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.LeaveGroupRequest;
import dev.wirecord.kafka.LeaveGroupResponse;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.OffsetCommitResponse;
import dev.wirecord.kafka.OffsetDeleteRequest;
import dev.wirecord.kafka.OffsetDeleteResponse;
import dev.wirecord.kafka.OffsetFetchRequest;
import dev.wirecord.kafka.OffsetFetchResponse;
import dev.wirecord.kafka.ShareGroupHeartbeatRequest;
import dev.wirecord.kafka.ShareGroupHeartbeatResponse;
import dev.wirecord.kafka.SyncGroupRequest;
import dev.wirecord.kafka.SyncGroupResponse;
import dev.wirecord.kafka.TxnOffsetCommitRequest;
import dev.wirecord.kafka.TxnOffsetCommitResponse;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Coordination;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.StatePartition;
import dev.wirecord.net.mock.group.Group;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Delays the group coordinator's responses while {@code __consumer_offsets} is below min.insync.replicas. Kafka applies a write
 * at once, and responds when the high watermark passes it, or with COORDINATOR_NOT_AVAILABLE after offsets.commit.timeout.ms.
 * Heartbeats and stable offset fetches write nothing, but wait for the earlier writes to their partition.
 */
final class UnreplicatedWrites implements Handlers {

    /** What a request does with the coordinator's log. */
    private enum Effect {
        /** It was rejected, so its response does not wait. */
        NONE,
        /** Its response waits for earlier writes. */
        READ,
        WRITE
    }

    /** The state of one partition of {@code __consumer_offsets} while it is below min.insync.replicas. */
    private static final class Outage {

        private final Set<String> groupIds = new HashSet<>();
        private boolean hasWrites;

        /** The replicas that have all writes. */
        private List<Integer> replicas = List.of();
    }

    private final Access access;
    private final Duration timeout;
    private final Map<Integer, Outage> outages = new HashMap<>();

    UnreplicatedWrites(Access access, Duration timeout) {
        this.access = access;
        this.timeout = timeout;
    }

    @Override
    public void serve(Apis apis) {
        if (access.cluster().isStrict()) {
            interceptOffsets(apis);
            interceptMembers(apis);
            interceptAdmin(apis);
        }
    }

    private void interceptOffsets(Apis apis) {
        delayResponse(
                apis,
                OffsetCommitRequest.class,
                OffsetCommitResponse.class,
                request -> List.of(request.groupId()),
                (request, response) -> writesIf(response.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(partition -> partition.errorCode() == 0)));
        delayResponse(
                apis,
                TxnOffsetCommitRequest.class,
                TxnOffsetCommitResponse.class,
                request -> List.of(request.groupId()),
                (request, response) -> writesIf(response.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(partition -> partition.errorCode() == 0)));
        delayResponse(
                apis,
                OffsetFetchRequest.class,
                OffsetFetchResponse.class,
                request -> request.groups().isEmpty()
                        ? List.of(request.groupId())
                        : request.groups().stream()
                                .map(group -> group.groupId())
                                .toList(),
                (request, response) -> request.requireStable() ? Effect.READ : Effect.NONE);
    }

    private void interceptMembers(Apis apis) {
        delayResponse(
                apis,
                SyncGroupRequest.class,
                SyncGroupResponse.class,
                request -> List.of(request.groupId()),
                (request, response) -> writesIf(response.errorCode() == 0));
        delayResponse(
                apis,
                HeartbeatRequest.class,
                HeartbeatResponse.class,
                request -> List.of(request.groupId()),
                (request, response) -> Effect.READ);
        // A classic group is stored when a rebalance completes, which is at once if it is empty.
        delayResponse(
                apis,
                LeaveGroupRequest.class,
                LeaveGroupResponse.class,
                request -> List.of(request.groupId()),
                (request, response) -> access.groups()
                                .find(request.groupId())
                                .filter(Group::isEmpty)
                                .isPresent()
                        ? Effect.WRITE
                        : Effect.READ);
        delayResponse(
                apis,
                ConsumerGroupHeartbeatRequest.class,
                ConsumerGroupHeartbeatResponse.class,
                request -> List.of(request.groupId()),
                (request, response) ->
                        ofHeartbeat(response.errorCode(), request.memberEpoch(), response.memberEpoch()));
        delayResponse(
                apis,
                ShareGroupHeartbeatRequest.class,
                ShareGroupHeartbeatResponse.class,
                request -> List.of(request.groupId()),
                (request, response) ->
                        ofHeartbeat(response.errorCode(), request.memberEpoch(), response.memberEpoch()));
    }

    private void interceptAdmin(Apis apis) {
        delayResponse(
                apis,
                DeleteGroupsRequest.class,
                DeleteGroupsResponse.class,
                DeleteGroupsRequest::groupsNames,
                (request, response) -> response.results().stream().anyMatch(result -> result.errorCode() == 0)
                        ? Effect.WRITE
                        : Effect.READ);
        delayResponse(
                apis,
                OffsetDeleteRequest.class,
                OffsetDeleteResponse.class,
                request -> List.of(request.groupId()),
                (request, response) -> writesIf(response.errorCode() == 0));
        // Kafka handles these in several steps, and stops if the first one times out.
        delayBeforeHandling(
                apis,
                DeleteGroupsRequest.class,
                DeleteGroupsResponse.class,
                DeleteGroupsRequest::groupsNames,
                Effect.READ);
        delayBeforeHandling(
                apis,
                AlterShareGroupOffsetsRequest.class,
                AlterShareGroupOffsetsResponse.class,
                request -> List.of(request.groupId()),
                Effect.WRITE);
        delayBeforeHandling(
                apis,
                DeleteShareGroupOffsetsRequest.class,
                DeleteShareGroupOffsetsResponse.class,
                request -> List.of(request.groupId()),
                Effect.WRITE);
    }

    private static Effect writesIf(boolean isAccepted) {
        return isAccepted ? Effect.WRITE : Effect.NONE;
    }

    private static Effect ofHeartbeat(short errorCode, int epochBefore, int epochAfter) {
        if (errorCode != 0) {
            return Effect.NONE;
        }
        return epochBefore > 0 && epochBefore == epochAfter ? Effect.READ : Effect.WRITE;
    }

    private <Q extends KafkaRequest<R>, R> void delayResponse(
            Apis apis,
            Class<Q> requestType,
            Class<R> responseType,
            Function<Q, List<String>> groupIds,
            BiFunction<Q, R, Effect> effect) {
        KafkaError timeoutError = requestType == OffsetFetchRequest.class
                ? KafkaError.NOT_COORDINATOR
                : KafkaError.COORDINATOR_NOT_AVAILABLE;
        apis.intercept(requestType, responseType, (request, context, handler) -> {
            Map<String, Outage> affected = checkpoint(groupIds.apply(request), context);
            return affected.isEmpty()
                    ? handler.get()
                    : handler.get()
                            .thenCompose(response -> awaitReplication(
                                            effect.apply(request, response), affected, context, timeoutError)
                                    .thenApply(replicated -> response));
        });
    }

    private <Q extends KafkaRequest<R>, R> void delayBeforeHandling(
            Apis apis, Class<Q> requestType, Class<R> responseType, Function<Q, List<String>> groupIds, Effect effect) {
        apis.intercept(requestType, responseType, (request, context, handler) -> {
            Map<String, Outage> affected = checkpoint(groupIds.apply(request), context);
            return awaitReplication(effect, affected, context, KafkaError.COORDINATOR_NOT_AVAILABLE)
                    .thenCompose(replicated -> handler.get());
        });
    }

    private boolean isCoordinator(MockRequestContext context, String groupId) {
        return access.check(context, groupId) == KafkaError.NONE;
    }

    private boolean canWrite(String groupId) {
        return access.cluster().canWrite(Coordination.GROUP, groupId);
    }

    private Optional<StatePartition> partition(String groupId) {
        return access.cluster().stateTopics().partition(Coordination.GROUP, groupId);
    }

    /** Saves the replicated offsets of the groups for which the broker cannot write, and returns their outages by group id. */
    private Map<String, Outage> checkpoint(List<String> groupIds, MockRequestContext context) {
        Map<String, Outage> affected = new HashMap<>();
        for (String groupId : groupIds) {
            if (isCoordinator(context, groupId) && !canWrite(groupId)) {
                affected.put(groupId, checkpoint(groupId));
            }
        }
        return affected;
    }

    private Outage checkpoint(String groupId) {
        StatePartition partition = partition(groupId).orElseThrow();
        boolean isNew = !outages.containsKey(partition.index());
        Outage outage = outages.computeIfAbsent(partition.index(), any -> new Outage());
        outage.groupIds.add(groupId);
        access.groups().checkpoint(groupId);
        if (isNew) {
            outage.replicas = partition.inSync();
            access.cluster().watch(() -> endIfOver(partition.index(), outage, partition(groupId)));
        }
        return outage;
    }

    /** Ends an outage if its writes have been replicated, or lost with their leader, and returns whether it did. */
    private boolean endIfOver(int index, Outage outage, Optional<StatePartition> partition) {
        boolean isLost = false;
        if (partition.isPresent()) {
            if (partition.get().inSync().isEmpty()) {
                return false;
            }
            isLost = !outage.replicas.contains(partition.get().leader());
            outage.replicas = partition.get().inSync();
            if (!isLost && partition.get().lacksReplicas()) {
                return false;
            }
        }
        outages.remove(index);
        for (String groupId : outage.groupIds) {
            access.groups().endCheckpoint(groupId, !isLost);
        }
        return true;
    }

    /** Returns a stage that completes when the writes are replicated, and fails if the coordinator moves or they time out. */
    private CompletionStage<Void> awaitReplication(
            Effect effect, Map<String, Outage> affected, MockRequestContext context, KafkaError timeoutError) {
        affected.values().forEach(outage -> outage.hasWrites |= effect == Effect.WRITE);
        List<String> waiting = affected.entrySet().stream()
                .filter(entry -> effect != Effect.NONE && entry.getValue().hasWrites)
                .map(Map.Entry::getKey)
                .toList();
        return access.await(() -> waiting.stream().allMatch(id -> canWrite(id) || !isCoordinator(context, id)), timeout)
                .thenAccept(isOver -> {
                    if (!isOver) {
                        throw new ApiErrorException(timeoutError, "__consumer_offsets is below min.insync.replicas");
                    }
                    waiting.forEach(groupId -> access.require(context, groupId));
                });
    }
}

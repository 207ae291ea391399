package dev.wirecord.net.mock;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FindCoordinatorRequest;
import dev.wirecord.kafka.FindCoordinatorResponse;
import dev.wirecord.kafka.FindCoordinatorResponse.Coordinator;
import dev.wirecord.kafka.FindCoordinatorResponseBuilder;
import dev.wirecord.kafka.FindCoordinatorResponse_CoordinatorBuilder;
import java.util.List;
import java.util.Optional;

/** Handles FindCoordinator. */
public final class Coordinators implements ApiHandler {

    private static final int FIRST_WITH_LIST = 4;
    private static final int FIRST_WITH_SHARE = 6;

    /** Group id, topic id and partition. */
    private static final String SHARE_KEY = ".+:[\\w-]{22}:\\d+";

    private final Cluster cluster;
    private final boolean delaysAutoCreation;

    /**
     * Creates the handler for a cluster.
     *
     * @param delaysAutoCreation whether the request that creates an internal topic finds no coordinator
     */
    public Coordinators(Cluster cluster, boolean delaysAutoCreation) {
        this.cluster = cluster;
        this.delaysAutoCreation = delaysAutoCreation;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(FindCoordinatorRequest.class, this::find);
    }

    @Override
    public void reset() {
        cluster.resetCoordinators();
    }

    private FindCoordinatorResponse find(FindCoordinatorRequest request, MockRequestContext context) {
        List<String> keys = context.version() >= FIRST_WITH_LIST ? request.coordinatorKeys() : List.of(request.key());
        boolean isNew = keys.stream()
                .flatMap(key -> type(request.keyType(), key, context.version()).stream())
                .findFirst()
                .map(cluster.stateTopics()::create)
                .orElse(false);
        List<Coordinator> all = keys.stream()
                .map(key -> find(type(request.keyType(), key, context.version()), key, isNew && delaysAutoCreation))
                .toList();
        FindCoordinatorResponseBuilder response = new FindCoordinatorResponseBuilder();
        if (context.version() >= FIRST_WITH_LIST) {
            return response.coordinators(all).build();
        }
        Coordinator found = all.get(0);
        // Kafka sends the message of NONE too, but only in these versions.
        return response.errorCode(found.errorCode())
                .errorMessage(found.errorCode() == 0 ? "NONE" : found.errorMessage())
                .nodeId(found.nodeId())
                .host(found.host())
                .port(found.port())
                .build();
    }

    /** Returns the coordinator type; empty if it is unknown, or the key is invalid for it. */
    private static Optional<Coordination> type(int keyType, String key, int version) {
        return Coordination.of(keyType)
                .filter(known ->
                        known != Coordination.SHARE || (version >= FIRST_WITH_SHARE && key.matches(SHARE_KEY)));
    }

    private Coordinator find(Optional<Coordination> type, String key, boolean isLoading) {
        Optional<Node> node = isLoading ? Optional.empty() : type.flatMap(known -> cluster.coordinator(known, key));
        KafkaError error = node.isPresent()
                ? KafkaError.NONE
                : type.isPresent() ? KafkaError.COORDINATOR_NOT_AVAILABLE : KafkaError.INVALID_REQUEST;
        return new FindCoordinatorResponse_CoordinatorBuilder()
                .key(key)
                .errorCode(error.code())
                .errorMessage(
                        switch (error) {
                            case NONE -> "";
                            case INVALID_REQUEST -> "unknown key type, or invalid key for the type";
                            default -> "no coordinator is available for the key";
                        })
                .nodeId(node.orElse(Node.NONE).id())
                .host(node.orElse(Node.NONE).host())
                .port(node.orElse(Node.NONE).port())
                .build();
    }
}

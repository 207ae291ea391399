package dev.wirecord.net.mock;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FindCoordinatorRequest;
import dev.wirecord.kafka.FindCoordinatorResponse;
import dev.wirecord.kafka.FindCoordinatorResponse.Coordinator;
import dev.wirecord.kafka.FindCoordinatorResponseBuilder;
import dev.wirecord.kafka.FindCoordinatorResponse_CoordinatorBuilder;
import java.util.Optional;

/** Handles FindCoordinator. */
public final class Coordinators implements ApiHandler {

    private static final int FIRST_WITH_LIST = 4;
    private static final int FIRST_WITH_SHARE = 6;

    /** Group id, topic id and partition. */
    private static final String SHARE_KEY = ".+:[\\w-]{22}:\\d+";

    private final Cluster cluster;

    /** Creates the handler for a cluster. */
    public Coordinators(Cluster cluster) {
        this.cluster = cluster;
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
        FindCoordinatorResponseBuilder response = new FindCoordinatorResponseBuilder();
        if (context.version() >= FIRST_WITH_LIST) {
            return response.coordinators(request.coordinatorKeys().stream()
                            .map(key -> find(request.keyType(), key, context.version()))
                            .toList())
                    .build();
        }
        Coordinator found = find(request.keyType(), request.key(), context.version());
        return response.errorCode(found.errorCode())
                .nodeId(found.nodeId())
                .host(found.host())
                .port(found.port())
                .build();
    }

    private Coordinator find(int keyType, String key, int version) {
        Optional<Coordination> type = Coordination.of(keyType)
                .filter(known ->
                        known != Coordination.SHARE || (version >= FIRST_WITH_SHARE && key.matches(SHARE_KEY)));
        Optional<Node> node = type.flatMap(known -> cluster.coordinator(known, key));
        KafkaError error = node.isPresent()
                ? KafkaError.NONE
                : type.isPresent() ? KafkaError.COORDINATOR_NOT_AVAILABLE : KafkaError.INVALID_REQUEST;
        return new FindCoordinatorResponse_CoordinatorBuilder()
                .key(key)
                .errorCode(error.code())
                .nodeId(node.orElse(Node.NONE).id())
                .host(node.orElse(Node.NONE).host())
                .port(node.orElse(Node.NONE).port())
                .build();
    }
}

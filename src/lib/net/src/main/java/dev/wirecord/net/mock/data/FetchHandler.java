package dev.wirecord.net.mock.data;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.FetchResponse.FetchableTopicResponse;
import dev.wirecord.kafka.FetchResponse.NodeEndpoint;
import dev.wirecord.kafka.FetchResponse.PartitionData;
import dev.wirecord.kafka.FetchResponseBuilder;
import dev.wirecord.kafka.FetchResponse_FetchableTopicResponseBuilder;
import dev.wirecord.kafka.FetchResponse_NodeEndpointBuilder;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Clock;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.Duplicates;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.topic.Topics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Handles Fetch. */
public final class FetchHandler implements ApiHandler {

    private static final int NO_SESSION = -1;
    private static final int FIRST_WITH_TOPIC_IDS = 13;

    /** The brokers' default of fetch.max.bytes. */
    private static final int MAX_BYTES = 55 * 1024 * 1024;

    private record Topic(String name, UUID id) {}

    private final Cluster cluster;
    private final Topics topics;
    private final Clock clock;
    private final Map<Integer, FetchSessions> sessions = new HashMap<>();

    /** Creates the handler for a cluster. */
    public FetchHandler(Cluster cluster, Topics topics, Clock clock) {
        this.cluster = cluster;
        this.topics = topics;
        this.clock = clock;
    }

    @Override
    public void serve(Apis apis) {
        apis.registerDelayed(FetchRequest.class, this::fetch);
    }

    @Override
    public void reset() {
        sessions.clear();
    }

    @Override
    public void stopped(int broker) {
        sessions.remove(broker);
    }

    private CompletionStage<FetchResponse> fetch(FetchRequest request, MockRequestContext context) {
        FetchSessions known = sessions.computeIfAbsent(context.broker(), any -> new FetchSessions());
        boolean usesTopicIds = context.version() >= FIRST_WITH_TOPIC_IDS;
        List<FetchTarget> named = Duplicates.keepLast(targets(request), FetchTarget::key);
        if (request.sessionEpoch() <= 0) {
            known.end(request.sessionId());
            Optional<FetchSession> session = request.sessionEpoch() == NO_SESSION
                    ? Optional.empty()
                    : Optional.of(known.begin(usesTopicIds, named));
            return fetch(request, context, named, session);
        }
        Optional<FetchSession> session = known.find(request.sessionId());
        KafkaError error = session.map(each -> each.proceed(request, usesTopicIds, named))
                .orElse(KafkaError.FETCH_SESSION_ID_NOT_FOUND);
        if (error == KafkaError.NONE && session.orElseThrow().isEmpty()) {
            known.end(request.sessionId());
            return fetch(request, context, List.of(), Optional.empty());
        }
        return error == KafkaError.NONE
                ? fetch(request, context, session.orElseThrow().targets(), session)
                : CompletableFuture.completedFuture(
                        new FetchResponseBuilder().errorCode(error.code()).build());
    }

    private static List<FetchTarget> targets(FetchRequest request) {
        return request.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> new FetchTarget(topic.topic(), topic.topicId(), partition)))
                .toList();
    }

    private CompletionStage<FetchResponse> fetch(
            FetchRequest request,
            MockRequestContext context,
            List<FetchTarget> targets,
            Optional<FetchSession> session) {
        PartitionReader reader = new PartitionReader(cluster, topics, context, request.isolationLevel() == 1);
        int maxBytes = Math.min(request.maxBytes(), MAX_BYTES);
        return new PendingFetch(reader, targets, Math.min(request.minBytes(), maxBytes))
                .await(clock, request.maxWaitMs())
                .thenApply(ready -> toResponse(read(reader, targets, maxBytes), session));
    }

    private static Map<FetchTarget, PartitionData> read(
            PartitionReader reader, List<FetchTarget> targets, int maxBytes) {
        Map<FetchTarget, PartitionData> responses = new LinkedHashMap<>();
        int remainingBytes = maxBytes;
        boolean needsOne = true;
        for (FetchTarget target : targets) {
            PartitionData data = reader.read(target, remainingBytes, needsOne);
            responses.put(target, data);
            remainingBytes = Math.max(0, remainingBytes - data.records().sizeInBytes());
            needsOne &= data.records().isEmpty();
        }
        return responses;
    }

    private FetchResponse toResponse(Map<FetchTarget, PartitionData> responses, Optional<FetchSession> session) {
        Map<Topic, List<PartitionData>> news = new LinkedHashMap<>();
        for (Map.Entry<FetchTarget, PartitionData> result : responses.entrySet()) {
            FetchTarget target = result.getKey();
            if (session.isEmpty() || session.get().hasChanged(target.key(), result.getValue())) {
                news.computeIfAbsent(new Topic(target.topic(), target.topicId()), any -> new ArrayList<>())
                        .add(result.getValue());
            }
        }
        return new FetchResponseBuilder()
                .sessionId(session.map(FetchSession::id).orElse(0))
                .responses(news.entrySet().stream()
                        .map(topic -> topic(topic.getKey(), topic.getValue()))
                        .toList())
                .nodeEndpoints(endpoints(news.values()))
                .build();
    }

    private static FetchableTopicResponse topic(Topic topic, List<PartitionData> partitions) {
        return new FetchResponse_FetchableTopicResponseBuilder()
                .topic(topic.name())
                .topicId(topic.id())
                .partitions(partitions)
                .build();
    }

    private List<NodeEndpoint> endpoints(Collection<List<PartitionData>> responses) {
        return responses.stream()
                .flatMap(List::stream)
                .map(partition -> partition.currentLeader().leaderId())
                .distinct()
                .flatMap(leader -> cluster.running(leader).stream())
                .map(node -> new FetchResponse_NodeEndpointBuilder()
                        .nodeId(node.id())
                        .host(node.host())
                        .port(node.port())
                        .build())
                .toList();
    }
}

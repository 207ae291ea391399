package dev.wirecord.net.filter;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.kafka.ProduceResponse.NodeEndpoint;
import dev.wirecord.kafka.ProduceResponse.PartitionProduceResponse;
import dev.wirecord.kafka.ProduceResponse.TopicProduceResponse;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_BatchIndexAndErrorMessageBuilder;
import dev.wirecord.kafka.ProduceResponse_PartitionProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_TopicProduceResponseBuilder;
import dev.wirecord.net.internal.fetch.TopicKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the results of a Produce request that a record filter has failed in part, or forwarded in pieces. */
final class ProduceResults {

    /** More than fit into a producer's request by default. A message is ten times as long as a partition without records. */
    private static final int MAX_PARTITIONS_WITH_MESSAGE = 20_000;

    private final Map<TopicKey, Map<Integer, PartitionProduceResponse>> results = new LinkedHashMap<>();
    private final Set<NodeEndpoint> endpoints = new LinkedHashSet<>();
    private int errorCount;
    private int throttleTimeMs;

    boolean isEmpty() {
        return results.isEmpty();
    }

    boolean contains(TopicKey topic, int partition) {
        return results.getOrDefault(topic, Map.of()).containsKey(partition);
    }

    boolean hasErrors() {
        return results.values().stream()
                .flatMap(partitions -> partitions.values().stream())
                .anyMatch(result -> result.errorCode() != KafkaError.NONE.code());
    }

    void fail(TopicKey topic, int partition, List<RecordFailure> failures) {
        partitionsOf(topic).computeIfAbsent(partition, index -> error(index, failures));
    }

    /** Adds the broker's response to a piece. */
    void add(ProduceResponse response) {
        for (TopicProduceResponse topic : response.responses()) {
            Map<Integer, PartitionProduceResponse> partitions =
                    partitionsOf(new TopicKey(topic.name(), topic.topicId()));
            topic.partitionResponses().forEach(result -> partitions.putIfAbsent(result.index(), result));
        }
        endpoints.addAll(response.nodeEndpoints());
        throttleTimeMs = Math.max(throttleTimeMs, response.throttleTimeMs());
    }

    private Map<Integer, PartitionProduceResponse> partitionsOf(TopicKey topic) {
        return results.computeIfAbsent(topic, key -> new LinkedHashMap<>());
    }

    private PartitionProduceResponse error(int partition, List<RecordFailure> failures) {
        return new ProduceResponse_PartitionProduceResponseBuilder()
                .index(partition)
                .errorCode(failures.get(0).error().code())
                .errorMessage(
                        errorCount++ < MAX_PARTITIONS_WITH_MESSAGE
                                ? failures.get(0).message()
                                : null)
                .baseOffset(-1)
                .recordErrors(failures.stream()
                        .filter(failure -> !failure.isOfBatch())
                        .map(failure -> new ProduceResponse_BatchIndexAndErrorMessageBuilder()
                                .batchIndex(failure.index())
                                .batchIndexErrorMessage(failure.message())
                                .build())
                        .toList())
                .build();
    }

    /** Returns the response to the last piece with all other results, and must be called only once. */
    ProduceResponse addTo(ProduceResponse last) {
        List<TopicProduceResponse> topics = new ArrayList<>();
        for (TopicProduceResponse topic : last.responses()) {
            List<PartitionProduceResponse> partitions = new ArrayList<>(topic.partitionResponses());
            Map<Integer, PartitionProduceResponse> others = results.remove(new TopicKey(topic.name(), topic.topicId()));
            if (others != null) {
                partitions.addAll(others.values());
            }
            topics.add(ProduceResponseBuilder.change(topic)
                    .partitionResponses(partitions)
                    .build());
        }
        results.forEach((topic, others) -> topics.add(new ProduceResponse_TopicProduceResponseBuilder()
                .name(topic.name())
                .topicId(topic.id())
                .partitionResponses(List.copyOf(others.values()))
                .build()));
        endpoints.addAll(last.nodeEndpoints());
        return ProduceResponseBuilder.from(last)
                .responses(topics)
                .nodeEndpoints(List.copyOf(endpoints))
                .throttleTimeMs(Math.max(throttleTimeMs, last.throttleTimeMs()))
                .build();
    }
}

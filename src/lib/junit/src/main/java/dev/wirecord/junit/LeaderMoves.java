package dev.wirecord.junit;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.ListOffsetsRequest;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.MetadataResponse.MetadataResponseTopic;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ShareAcknowledgeRequest;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.net.filter.Filter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds a leader move that affects a request. It learns topic ids and replicas from the Metadata responses that clients get,
 * because requests of its own would count for the test's rules. Thread-safe.
 */
final class LeaderMoves {

    /** A partition and the in-sync replicas that can lead it. */
    record Candidates(String topic, int partition, List<Integer> replicas) {}

    private final Map<String, MetadataResponseTopic> byName = new ConcurrentHashMap<>();
    private final Map<UUID, MetadataResponseTopic> byId = new ConcurrentHashMap<>();
    private volatile Consumer<MetadataResponseTopic> listener = topic -> {};

    /** Returns the filter that observes Metadata responses. */
    Filter filter() {
        return (request, context, next) -> next.send(request).thenApply(response -> {
            if (request.apiKey() == ApiKeys.METADATA
                    && response.hasBody()
                    && response.body() instanceof MetadataResponse metadata) {
                metadata.topics().forEach(this::learn);
            }
            return response;
        });
    }

    private void learn(MetadataResponseTopic topic) {
        if (topic.name() != null && !topic.partitions().isEmpty()) {
            byName.put(topic.name(), topic);
            byId.put(topic.topicId(), topic);
            listener.accept(topic);
        }
    }

    /** Passes a partition's in-sync replicas from each later Metadata response to a listener, which replaces the previous one. */
    void onUpdate(Candidates known, Consumer<Candidates> newListener) {
        listener =
                topic -> lookUp(Stream.of(topic).filter(any -> known.topic().equals(topic.name())), known.partition())
                        .forEach(newListener);
    }

    /** Returns the first partition of a request that has more than one in-sync replica. */
    Optional<Candidates> find(Object request) {
        return partitions(request).filter(found -> found.replicas().size() > 1).findFirst();
    }

    private Stream<Candidates> partitions(Object request) {
        if (request instanceof ProduceRequest produce) {
            return produce.topicData().stream()
                    .flatMap(topic -> topic.partitionData().stream()
                            .flatMap(p -> lookUp(topic(topic.name(), topic.topicId()), p.index())));
        }
        if (request instanceof FetchRequest fetch) {
            return fetch.topics().stream()
                    .flatMap(topic -> topic.partitions().stream()
                            .flatMap(p -> lookUp(topic(topic.topic(), topic.topicId()), p.partition())));
        }
        if (request instanceof ListOffsetsRequest list) {
            return list.topics().stream()
                    .flatMap(topic -> topic.partitions().stream()
                            .flatMap(p -> lookUp(Stream.ofNullable(byName.get(topic.name())), p.partitionIndex())));
        }
        if (request instanceof ShareFetchRequest fetch) {
            return fetch.topics().stream()
                    .flatMap(topic -> topic.partitions().stream()
                            .flatMap(p -> lookUp(topic("", topic.topicId()), p.partitionIndex())));
        }
        if (request instanceof ShareAcknowledgeRequest acknowledge) {
            return acknowledge.topics().stream()
                    .flatMap(topic -> topic.partitions().stream()
                            .flatMap(p -> lookUp(topic("", topic.topicId()), p.partitionIndex())));
        }
        return Stream.empty();
    }

    private Stream<MetadataResponseTopic> topic(String name, UUID id) {
        return Stream.ofNullable(name.isEmpty() ? byId.get(id) : byName.get(name));
    }

    private static Stream<Candidates> lookUp(Stream<MetadataResponseTopic> known, int index) {
        return known.flatMap(topic -> topic.partitions().stream()
                .filter(partition -> partition.partitionIndex() == index)
                .map(partition -> new Candidates(topic.name(), index, partition.isrNodes())));
    }
}

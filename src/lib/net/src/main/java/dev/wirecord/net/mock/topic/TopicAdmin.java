package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.CreatePartitionsRequest;
import dev.wirecord.kafka.CreatePartitionsRequest.CreatePartitionsAssignment;
import dev.wirecord.kafka.CreatePartitionsRequest.CreatePartitionsTopic;
import dev.wirecord.kafka.CreatePartitionsResponse;
import dev.wirecord.kafka.CreatePartitionsResponse.CreatePartitionsTopicResult;
import dev.wirecord.kafka.CreatePartitionsResponseBuilder;
import dev.wirecord.kafka.CreatePartitionsResponse_CreatePartitionsTopicResultBuilder;
import dev.wirecord.kafka.CreateTopicsRequest;
import dev.wirecord.kafka.CreateTopicsRequest.CreatableReplicaAssignment;
import dev.wirecord.kafka.CreateTopicsRequest.CreatableTopic;
import dev.wirecord.kafka.CreateTopicsRequest.CreatableTopicConfig;
import dev.wirecord.kafka.CreateTopicsResponse;
import dev.wirecord.kafka.CreateTopicsResponse.CreatableTopicResult;
import dev.wirecord.kafka.CreateTopicsResponseBuilder;
import dev.wirecord.kafka.CreateTopicsResponse_CreatableTopicConfigsBuilder;
import dev.wirecord.kafka.CreateTopicsResponse_CreatableTopicResultBuilder;
import dev.wirecord.kafka.DeleteTopicsRequest;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Duplicates;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.config.ResourceType;
import dev.wirecord.net.mock.config.Setting;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Creates and deletes topics, and adds partitions to them. */
public final class TopicAdmin implements ApiHandler {

    /** The most partitions that Kafka's controller creates for one request. */
    private static final int MAX_NEW_PARTITIONS = 10_000;

    private final Topics topics;
    private final Placement placement;

    /** Creates the handler for a cluster's topics. */
    public TopicAdmin(Topics topics, Placement placement) {
        this.topics = topics;
        this.placement = placement;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(CreateTopicsRequest.class, this::create)
                .register(DeleteTopicsRequest.class, (request, context) -> TopicDeletion.delete(topics, request))
                .register(CreatePartitionsRequest.class, this::grow);
    }

    @Override
    public void reset() {
        topics.all().forEach(topics::delete);
        placement.reset();
    }

    private CreateTopicsResponse create(CreateTopicsRequest request, MockRequestContext context) {
        Set<String> duplicates = Duplicates.keys(request.topics(), CreatableTopic::name);
        long partitions = request.topics().stream()
                .mapToLong(topic ->
                        Math.max(topic.numPartitions(), topic.assignments().size()))
                .sum();
        return new CreateTopicsResponseBuilder()
                .topics(Duplicates.keepLast(request.topics(), CreatableTopic::name).stream()
                        .map(topic -> create(topic, duplicates, partitions, request.validateOnly(), context.broker()))
                        .toList())
                .build();
    }

    private static void requireUnique(String topic, Set<String> duplicates) {
        if (duplicates.contains(topic)) {
            throw new ApiErrorException(KafkaError.INVALID_REQUEST, "duplicate topic in the request: " + topic);
        }
    }

    private static void requireWithinLimit(long partitions) {
        if (partitions > MAX_NEW_PARTITIONS) {
            throw new ApiErrorException(
                    KafkaError.POLICY_VIOLATION,
                    "a request can create at most " + MAX_NEW_PARTITIONS + " partitions, but has " + partitions);
        }
    }

    private CreatableTopicResult create(
            CreatableTopic requested, Set<String> duplicates, long requestedPartitions, boolean isTrial, int broker) {
        CreateTopicsResponse_CreatableTopicResultBuilder result = new CreateTopicsResponse_CreatableTopicResultBuilder()
                .name(requested.name())
                .errorMessage(null);
        try {
            requireUnique(requested.name(), duplicates);
            if (requested.name().equals(Topic.METADATA_LOG)) {
                throw new ApiErrorException(
                        KafkaError.INVALID_REQUEST, Topic.METADATA_LOG + " is reserved for the controllers");
            }
            requireWithinLimit(requestedPartitions);
            TopicNames.requireNew(requested.name(), topics);
            if (topics.find(requested.name()).isPresent()) {
                throw new ApiErrorException(
                        KafkaError.TOPIC_ALREADY_EXISTS, "topic \"" + requested.name() + "\" already exists");
            }
            Map<String, String> configs = configs(requested);
            List<List<Integer>> replicas = replicas(requested, isTrial);
            result.topicId(
                    isTrial
                            ? UUID.randomUUID()
                            : topics.create(requested.name(), replicas, configs).id());
            return result.numPartitions(replicas.size())
                    .replicationFactor((short) replicas.get(0).size())
                    .configs(TopicConfigDefinitions.ALL.all().stream()
                            .map(definition ->
                                    Setting.of(ResourceType.TOPIC, definition, configs, topics.ofBrokers(), broker))
                            .map(setting -> new CreateTopicsResponse_CreatableTopicConfigsBuilder()
                                    .name(setting.definition().name())
                                    .value(setting.value())
                                    .configSource(setting.source())
                                    .build())
                            .toList())
                    .build();
        } catch (ApiErrorException e) {
            return result.errorCode(e.error().code())
                    .errorMessage(e.getMessage())
                    .build();
        }
    }

    private List<List<Integer>> replicas(CreatableTopic requested, boolean isTrial) {
        if (requested.assignments().isEmpty()) {
            return placement.spread(requested.numPartitions(), requested.replicationFactor(), isTrial);
        }
        if (requested.numPartitions() != Placement.DEFAULT || requested.replicationFactor() != Placement.DEFAULT) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REQUEST,
                    "the partition count and replication factor must be -1 if replicas are assigned manually");
        }
        List<CreatableReplicaAssignment> ordered = requested.assignments().stream()
                .sorted(Comparator.comparingInt(CreatableReplicaAssignment::partitionIndex))
                .toList();
        for (int index = 0; index < ordered.size(); index++) {
            if (ordered.get(index).partitionIndex() != index) {
                throw new ApiErrorException(
                        KafkaError.INVALID_REPLICA_ASSIGNMENT, "partition indexes must be consecutive and start at 0");
            }
        }
        List<List<Integer>> chosen =
                ordered.stream().map(CreatableReplicaAssignment::brokerIds).toList();
        placement.requireNew(chosen);
        return chosen;
    }

    private static Map<String, String> configs(CreatableTopic requested) {
        Map<String, String> configs = new HashMap<>();
        for (CreatableTopicConfig config : requested.configs()) {
            if (config.value() == null) {
                throw new ApiErrorException(KafkaError.INVALID_CONFIG, config.name() + " must have a value");
            }
            configs.put(config.name(), config.value());
        }
        TopicConfigDefinitions.settings(configs);
        return configs;
    }

    private CreatePartitionsResponse grow(CreatePartitionsRequest request, MockRequestContext context) {
        Set<String> duplicates = Duplicates.keys(request.topics(), CreatePartitionsTopic::name);
        return new CreatePartitionsResponseBuilder()
                .results(Duplicates.keepLast(request.topics(), CreatePartitionsTopic::name).stream()
                        .map(topic -> grow(topic, duplicates, request.validateOnly()))
                        .toList())
                .build();
    }

    private CreatePartitionsTopicResult grow(CreatePartitionsTopic requested, Set<String> duplicates, boolean isTrial) {
        CreatePartitionsResponse_CreatePartitionsTopicResultBuilder result =
                new CreatePartitionsResponse_CreatePartitionsTopicResultBuilder().name(requested.name());
        try {
            requireUnique(requested.name(), duplicates);
            Topic topic = topics.find(requested.name())
                    .orElseThrow(() ->
                            new ApiErrorException(KafkaError.UNKNOWN_TOPIC_OR_PARTITION, "the topic does not exist"));
            List<List<Integer>> replicas = newReplicas(topic, requested);
            if (!isTrial) {
                topics.grow(topic, replicas);
            }
            return result.build();
        } catch (ApiErrorException e) {
            return result.errorCode(e.error().code())
                    .errorMessage(e.getMessage())
                    .build();
        }
    }

    private List<List<Integer>> newReplicas(Topic topic, CreatePartitionsTopic requested) {
        int before = topic.partitions().size();
        int more = Math.max(0, requested.count()) - before;
        if (more <= 0) {
            throw new ApiErrorException(
                    KafkaError.INVALID_PARTITIONS, "partition count must be greater than the current " + before);
        }
        requireWithinLimit(more);
        if (requested.assignments() == null) {
            return placement.extend(topic, more);
        }
        List<List<Integer>> chosen = requested.assignments().stream()
                .map(CreatePartitionsAssignment::brokerIds)
                .toList();
        if (chosen.size() != more) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REPLICA_ASSIGNMENT,
                    "the number of assignments must equal the number of new partitions (" + more + "), but was "
                            + chosen.size());
        }
        placement.requireNew(chosen);
        return chosen;
    }
}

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
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Behaviour;
import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.Duplicates;
import dev.wirecord.net.mock.Refusal;
import dev.wirecord.net.mock.config.ResourceType;
import dev.wirecord.net.mock.config.Setting;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Creates and deletes topics, and adds partitions to them. */
public final class TopicAdmin implements Behaviour {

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
        apis.answer(CreateTopicsRequest.class, this::create)
                .answer(DeleteTopicsRequest.class, (request, caller) -> TopicDeletion.delete(topics, request))
                .answer(CreatePartitionsRequest.class, this::grow);
    }

    @Override
    public void reset() {
        topics.all().forEach(topics::delete);
    }

    private CreateTopicsResponse create(CreateTopicsRequest request, Caller caller) {
        Set<String> duplicates = Duplicates.keys(request.topics(), CreatableTopic::name);
        long partitions = request.topics().stream()
                .mapToLong(topic ->
                        Math.max(topic.numPartitions(), topic.assignments().size()))
                .sum();
        return new CreateTopicsResponseBuilder()
                .topics(Duplicates.keepLast(request.topics(), CreatableTopic::name).stream()
                        .map(topic -> create(topic, duplicates, partitions, request.validateOnly()))
                        .toList())
                .build();
    }

    private static void requireUnique(String topic, Set<String> duplicates) {
        if (duplicates.contains(topic)) {
            throw new Refusal(KafkaError.INVALID_REQUEST, "duplicate topic in the request: " + topic);
        }
    }

    private static void requireWithinLimit(long partitions) {
        if (partitions > MAX_NEW_PARTITIONS) {
            throw new Refusal(
                    KafkaError.POLICY_VIOLATION,
                    "a request can create at most " + MAX_NEW_PARTITIONS + " partitions, but has " + partitions);
        }
    }

    private CreatableTopicResult create(
            CreatableTopic asked, Set<String> duplicates, long requestedPartitions, boolean isTrial) {
        CreateTopicsResponse_CreatableTopicResultBuilder result = new CreateTopicsResponse_CreatableTopicResultBuilder()
                .name(asked.name())
                .errorMessage(null);
        try {
            requireUnique(asked.name(), duplicates);
            if (asked.name().equals(Topic.METADATA_LOG)) {
                throw new Refusal(KafkaError.INVALID_REQUEST, Topic.METADATA_LOG + " is reserved for the controllers");
            }
            requireWithinLimit(requestedPartitions);
            TopicNames.requireNew(asked.name(), topics);
            if (topics.find(asked.name()).isPresent()) {
                throw new Refusal(KafkaError.TOPIC_ALREADY_EXISTS, "topic \"" + asked.name() + "\" already exists");
            }
            Map<String, String> options = options(asked);
            List<List<Integer>> replicas = replicas(asked);
            result.topicId(
                    isTrial
                            ? UUID.randomUUID()
                            : topics.create(asked.name(), replicas, options).id());
            return result.numPartitions(replicas.size())
                    .replicationFactor((short) replicas.get(0).size())
                    .configs(TopicOptions.ALL.all().stream()
                            .map(option -> Setting.of(ResourceType.TOPIC, option, options, topics.ofBrokers()))
                            .map(setting -> new CreateTopicsResponse_CreatableTopicConfigsBuilder()
                                    .name(setting.option().name())
                                    .value(setting.value())
                                    .configSource(setting.source())
                                    .build())
                            .toList())
                    .build();
        } catch (Refusal e) {
            return result.errorCode(e.error().code())
                    .errorMessage(e.getMessage())
                    .build();
        }
    }

    private List<List<Integer>> replicas(CreatableTopic asked) {
        if (asked.assignments().isEmpty()) {
            return placement.spread(asked.numPartitions(), asked.replicationFactor());
        }
        if (asked.numPartitions() != Placement.DEFAULT || asked.replicationFactor() != Placement.DEFAULT) {
            throw new Refusal(
                    KafkaError.INVALID_REQUEST,
                    "the partition count and replication factor must be -1 if replicas are assigned manually");
        }
        List<CreatableReplicaAssignment> ordered = asked.assignments().stream()
                .sorted(Comparator.comparingInt(CreatableReplicaAssignment::partitionIndex))
                .toList();
        for (int index = 0; index < ordered.size(); index++) {
            if (ordered.get(index).partitionIndex() != index) {
                throw new Refusal(
                        KafkaError.INVALID_REPLICA_ASSIGNMENT, "partition indexes must be consecutive and start at 0");
            }
        }
        List<List<Integer>> chosen =
                ordered.stream().map(CreatableReplicaAssignment::brokerIds).toList();
        placement.require(chosen);
        return chosen;
    }

    private static Map<String, String> options(CreatableTopic asked) {
        Map<String, String> options = new HashMap<>();
        for (CreatableTopicConfig config : asked.configs()) {
            if (config.value() == null) {
                throw new Refusal(KafkaError.INVALID_CONFIG, config.name() + " must have a value");
            }
            options.put(config.name(), config.value());
        }
        TopicOptions.settings(options);
        return options;
    }

    private CreatePartitionsResponse grow(CreatePartitionsRequest request, Caller caller) {
        Set<String> duplicates = Duplicates.keys(request.topics(), CreatePartitionsTopic::name);
        return new CreatePartitionsResponseBuilder()
                .results(Duplicates.keepLast(request.topics(), CreatePartitionsTopic::name).stream()
                        .map(topic -> grow(topic, duplicates, request.validateOnly()))
                        .toList())
                .build();
    }

    private CreatePartitionsTopicResult grow(CreatePartitionsTopic asked, Set<String> duplicates, boolean isTrial) {
        CreatePartitionsResponse_CreatePartitionsTopicResultBuilder result =
                new CreatePartitionsResponse_CreatePartitionsTopicResultBuilder().name(asked.name());
        try {
            requireUnique(asked.name(), duplicates);
            Topic topic = topics.find(asked.name())
                    .orElseThrow(() -> new Refusal(KafkaError.UNKNOWN_TOPIC_OR_PARTITION, "the topic does not exist"));
            List<List<Integer>> replicas = newReplicas(topic, asked);
            if (!isTrial) {
                topics.grow(topic, replicas);
            }
            return result.build();
        } catch (Refusal e) {
            return result.errorCode(e.error().code())
                    .errorMessage(e.getMessage())
                    .build();
        }
    }

    private List<List<Integer>> newReplicas(Topic topic, CreatePartitionsTopic asked) {
        int before = topic.partitions().size();
        int more = Math.max(0, asked.count()) - before;
        if (more <= 0) {
            throw new Refusal(
                    KafkaError.INVALID_PARTITIONS, "partition count must be greater than the current " + before);
        }
        requireWithinLimit(more);
        if (asked.assignments() == null) {
            return placement.spread(
                    before, more, topic.partitions().get(0).replicas().size());
        }
        List<List<Integer>> chosen = asked.assignments().stream()
                .map(CreatePartitionsAssignment::brokerIds)
                .toList();
        if (chosen.size() != more) {
            throw new Refusal(
                    KafkaError.INVALID_REPLICA_ASSIGNMENT,
                    "the number of assignments must equal the number of new partitions (" + more + "), but was "
                            + chosen.size());
        }
        placement.require(chosen);
        return chosen;
    }
}

package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.DescribeClusterRequest;
import dev.wirecord.kafka.DescribeClusterResponse;
import dev.wirecord.kafka.DescribeClusterResponse.DescribeClusterBroker;
import dev.wirecord.kafka.DescribeClusterResponseBuilder;
import dev.wirecord.kafka.DescribeClusterResponse_DescribeClusterBrokerBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequest.MetadataRequestTopic;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.MetadataResponse.MetadataResponseBroker;
import dev.wirecord.kafka.MetadataResponse.MetadataResponsePartition;
import dev.wirecord.kafka.MetadataResponse.MetadataResponseTopic;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseBrokerBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponsePartitionBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseTopicBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.Duplicates;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.Node;
import dev.wirecord.net.mock.Operations;
import dev.wirecord.type.Uuids;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes brokers and topics to clients, and auto-creates topics. */
public final class TopicMetadata implements ApiHandler {

    private static final int FIRST_WITH_TOPIC_IDS = 12;
    private static final byte BROKER_ENDPOINT = 1;
    private static final byte CONTROLLER_ENDPOINT = 2;

    private final Cluster cluster;
    private final Topics topics;
    private final InternalTopics internalTopics;
    private final Optional<Placement> newTopics;
    private final boolean delaysAutoCreation;

    /**
     * Creates the handler for a cluster.
     *
     * @param newTopics assigns auto-created topics; empty if auto-creation is disabled
     * @param delaysAutoCreation whether the response that creates a topic reports it as unknown
     */
    public TopicMetadata(
            Cluster cluster,
            Topics topics,
            InternalTopics internalTopics,
            Optional<Placement> newTopics,
            boolean delaysAutoCreation) {
        this.cluster = cluster;
        this.topics = topics;
        this.internalTopics = internalTopics;
        this.newTopics = newTopics;
        this.delaysAutoCreation = delaysAutoCreation;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(MetadataRequest.class, this::describe).register(DescribeClusterRequest.class, this::describe);
    }

    @Override
    public void reset() {}

    @Override
    public void started(int broker) {
        topics.elect();
    }

    @Override
    public void stopped(int broker) {
        topics.elect();
    }

    private MetadataResponse describe(MetadataRequest request, MockRequestContext context) {
        boolean wantsAll = request.topics() == null
                || (context.version() == 0 && request.topics().isEmpty());
        Stream<MetadataResponseTopic> found = wantsAll
                ? topics.all().stream().map(topic -> describe(topic, request))
                : requested(request, context).stream().map(topic -> describe(topic, request));
        List<MetadataResponseTopic> described = found.toList();
        if (delaysAutoCreation && request.allowAutoTopicCreation()) {
            described.stream()
                    .filter(topic -> topic.errorCode() == KafkaError.UNKNOWN_TOPIC_OR_PARTITION.code())
                    .forEach(topic -> find(topic.name(), true));
        }
        return new MetadataResponseBuilder()
                .clusterId(cluster.id())
                .controllerId(controller())
                .brokers(cluster.running().stream().map(TopicMetadata::broker).toList())
                .topics(
                        context.version() == 0
                                ? described.stream()
                                        .map(TopicMetadata::withoutOfflineReplicas)
                                        .toList()
                                : described)
                .clusterAuthorizedOperations(
                        request.includeClusterAuthorizedOperations() ? Operations.ON_CLUSTER : Operations.NOT_REQUESTED)
                .build();
    }

    /** Converts a topic for Metadata v0, whose clients expect every replica to be among the brokers of the response. */
    private static MetadataResponseTopic withoutOfflineReplicas(MetadataResponseTopic topic) {
        return MetadataResponse_MetadataResponseTopicBuilder.from(topic)
                .partitions(topic.partitions().stream()
                        .map(partition -> partition.offlineReplicas().isEmpty()
                                ? partition
                                : MetadataResponse_MetadataResponsePartitionBuilder.from(partition)
                                        .errorCode(
                                                partition.errorCode() == 0
                                                        ? KafkaError.REPLICA_NOT_AVAILABLE.code()
                                                        : partition.errorCode())
                                        .replicaNodes(partition.replicaNodes().stream()
                                                .filter(broker -> !partition
                                                        .offlineReplicas()
                                                        .contains(broker))
                                                .toList())
                                        .build())
                        .toList())
                .build();
    }

    /** Returns a broker as the controller id, because KRaft does not expose controllers to clients. */
    private int controller() {
        return cluster.running().stream().findFirst().orElse(Node.NONE).id();
    }

    private static MetadataResponseBroker broker(Node node) {
        return new MetadataResponse_MetadataResponseBrokerBuilder()
                .nodeId(node.id())
                .host(node.host())
                .port(node.port())
                .build();
    }

    /** Returns each requested topic once. If any has an id, Kafka ignores those with only a name. */
    private static List<MetadataRequestTopic> requested(MetadataRequest request, MockRequestContext context) {
        List<MetadataRequestTopic> byId =
                request.topics().stream().filter(TopicMetadata::hasId).toList();
        if (context.version() < FIRST_WITH_TOPIC_IDS
                && (!byId.isEmpty() || request.topics().stream().anyMatch(topic -> topic.name() == null))) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REQUEST, "this Metadata version requires topic names instead of topic ids");
        }
        return byId.isEmpty()
                ? Duplicates.keepLast(request.topics(), MetadataRequestTopic::name)
                : Duplicates.keepLast(byId, MetadataRequestTopic::topicId);
    }

    private static boolean hasId(MetadataRequestTopic topic) {
        return !Uuids.ZERO.equals(topic.topicId());
    }

    private MetadataResponseTopic describe(MetadataRequestTopic requested, MetadataRequest request) {
        if (hasId(requested)) {
            return topics.find(requested.topicId())
                    .map(topic -> describe(topic, request))
                    .orElseGet(() -> new MetadataResponse_MetadataResponseTopicBuilder()
                            .errorCode(KafkaError.UNKNOWN_TOPIC_ID.code())
                            .name(null)
                            .topicId(requested.topicId())
                            .build());
        }
        return find(requested.name(), request.allowAutoTopicCreation() && !delaysAutoCreation)
                .map(topic -> describe(topic, request))
                .orElseGet(() -> new MetadataResponse_MetadataResponseTopicBuilder()
                        .errorCode(missing(requested.name()).code())
                        .name(requested.name())
                        .isInternal(Topic.isInternal(requested.name()))
                        .topicAuthorizedOperations(operations(request))
                        .build());
    }

    private Optional<Topic> find(String name, boolean mayCreate) {
        if (!mayCreate || newTopics.isEmpty() || !TopicNames.isValid(name)) {
            return topics.find(name);
        }
        InternalTopics.type(name).ifPresent(internalTopics::create);
        return Optional.of(topics.findOrCreate(name, newTopics.get()));
    }

    private static KafkaError missing(String name) {
        return TopicNames.isValid(name) ? KafkaError.UNKNOWN_TOPIC_OR_PARTITION : KafkaError.INVALID_TOPIC_EXCEPTION;
    }

    private MetadataResponseTopic describe(Topic topic, MetadataRequest request) {
        return new MetadataResponse_MetadataResponseTopicBuilder()
                .name(topic.name())
                .topicId(topic.id())
                .isInternal(Topic.isInternal(topic.name()))
                .partitions(topic.partitions().stream().map(this::describe).toList())
                .topicAuthorizedOperations(operations(request))
                .build();
    }

    private static int operations(MetadataRequest request) {
        return request.includeTopicAuthorizedOperations() ? Operations.ON_TOPIC : Operations.NOT_REQUESTED;
    }

    private MetadataResponsePartition describe(Partition partition) {
        Partition.Leader leader = partition.leader();
        boolean hasLeader = leader.broker() != Partition.NO_LEADER;
        return new MetadataResponse_MetadataResponsePartitionBuilder()
                .errorCode((hasLeader ? KafkaError.NONE : KafkaError.LEADER_NOT_AVAILABLE).code())
                .partitionIndex(partition.index())
                .leaderId(leader.broker())
                .leaderEpoch(leader.epoch())
                .replicaNodes(partition.replicas())
                .isrNodes(partition.replication().inSync())
                .offlineReplicas(partition.replication().offline())
                .build();
    }

    private DescribeClusterResponse describe(DescribeClusterRequest request, MockRequestContext context) {
        if (request.endpointType() != BROKER_ENDPOINT) {
            throw new ApiErrorException(
                    request.endpointType() == CONTROLLER_ENDPOINT
                            ? KafkaError.MISMATCHED_ENDPOINT_TYPE
                            : KafkaError.UNSUPPORTED_ENDPOINT_TYPE,
                    "endpoint type must be 1 (broker), but was " + request.endpointType());
        }
        return new DescribeClusterResponseBuilder()
                .clusterId(cluster.id())
                .controllerId(controller())
                .brokers((request.includeFencedBrokers() ? cluster.nodes() : cluster.running())
                        .stream().map(this::clusterBroker).toList())
                .clusterAuthorizedOperations(
                        request.includeClusterAuthorizedOperations() ? Operations.ON_CLUSTER : Operations.NOT_REQUESTED)
                .build();
    }

    private DescribeClusterBroker clusterBroker(Node node) {
        return new DescribeClusterResponse_DescribeClusterBrokerBuilder()
                .brokerId(node.id())
                .isFenced(cluster.running(node.id()).isEmpty())
                .host(node.host())
                .port(node.port())
                .build();
    }
}

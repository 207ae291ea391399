package dev.wirecord.net.mock.admin;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.DescribeQuorumRequest;
import dev.wirecord.kafka.DescribeQuorumResponse;
import dev.wirecord.kafka.DescribeQuorumResponseBuilder;
import dev.wirecord.kafka.DescribeQuorumResponse_ListenerBuilder;
import dev.wirecord.kafka.DescribeQuorumResponse_NodeBuilder;
import dev.wirecord.kafka.DescribeQuorumResponse_PartitionDataBuilder;
import dev.wirecord.kafka.DescribeQuorumResponse_ReplicaStateBuilder;
import dev.wirecord.kafka.DescribeQuorumResponse_TopicDataBuilder;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.Node;
import dev.wirecord.net.mock.topic.Topic;
import java.util.List;

/** Handles DescribeQuorum (KIP-595). Every broker is also a controller, and the first running one is the active one. */
public final class Quorum implements ApiHandler {

    private static final int FIRST_WITH_NODES = 2;

    private final Cluster cluster;

    /** Creates the handler for a cluster. */
    public Quorum(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(DescribeQuorumRequest.class, this::describe);
    }

    @Override
    public void reset() {}

    private DescribeQuorumResponse describe(DescribeQuorumRequest request, MockRequestContext context) {
        boolean isMetadataLog = request.topics().size() == 1
                && request.topics().get(0).topicName().equals(Topic.METADATA_LOG)
                && request.topics().get(0).partitions().size() == 1
                && request.topics().get(0).partitions().get(0).partitionIndex() == 0;
        if (!isMetadataLog) {
            return unknownPartitions(request);
        }
        List<Node> nodes = cluster.nodes();
        var partition = new DescribeQuorumResponse_PartitionDataBuilder()
                .leaderId(
                        cluster.running().stream().findFirst().orElse(Node.NONE).id())
                .leaderEpoch(1)
                .currentVoters(nodes.stream()
                        .map(node -> new DescribeQuorumResponse_ReplicaStateBuilder()
                                .replicaId(node.id())
                                .build())
                        .toList())
                .build();
        return new DescribeQuorumResponseBuilder()
                .topics(request.topics().stream()
                        .map(topic -> new DescribeQuorumResponse_TopicDataBuilder()
                                .topicName(topic.topicName())
                                .partitions(List.of(partition))
                                .build())
                        .toList())
                .nodes(nodes.stream()
                        .filter(node -> context.version() >= FIRST_WITH_NODES)
                        .map(node -> new DescribeQuorumResponse_NodeBuilder()
                                .nodeId(node.id())
                                .listeners(List.of(new DescribeQuorumResponse_ListenerBuilder()
                                        .name("CONTROLLER")
                                        .host(node.host())
                                        .port(node.port())
                                        .build()))
                                .build())
                        .toList())
                .build();
    }

    private static DescribeQuorumResponse unknownPartitions(DescribeQuorumRequest request) {
        return new DescribeQuorumResponseBuilder()
                .topics(request.topics().stream()
                        .map(topic -> new DescribeQuorumResponse_TopicDataBuilder()
                                .topicName(topic.topicName())
                                .partitions(topic.partitions().stream()
                                        .map(partition -> new DescribeQuorumResponse_PartitionDataBuilder()
                                                .partitionIndex(partition.partitionIndex())
                                                .errorCode(KafkaError.UNKNOWN_TOPIC_OR_PARTITION.code())
                                                .errorMessage(
                                                        "only partition 0 of " + Topic.METADATA_LOG + " has a quorum")
                                                .build())
                                        .toList())
                                .build())
                        .toList())
                .build();
    }
}

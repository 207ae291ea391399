package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.AlterPartitionReassignmentsRequest;
import dev.wirecord.kafka.AlterPartitionReassignmentsRequest.ReassignablePartition;
import dev.wirecord.kafka.AlterPartitionReassignmentsResponse;
import dev.wirecord.kafka.AlterPartitionReassignmentsResponseBuilder;
import dev.wirecord.kafka.AlterPartitionReassignmentsResponse_ReassignablePartitionResponseBuilder;
import dev.wirecord.kafka.AlterPartitionReassignmentsResponse_ReassignableTopicResponseBuilder;
import dev.wirecord.kafka.AlterReplicaLogDirsRequest;
import dev.wirecord.kafka.AlterReplicaLogDirsResponse;
import dev.wirecord.kafka.AlterReplicaLogDirsResponse.AlterReplicaLogDirPartitionResult;
import dev.wirecord.kafka.AlterReplicaLogDirsResponseBuilder;
import dev.wirecord.kafka.AlterReplicaLogDirsResponse_AlterReplicaLogDirPartitionResultBuilder;
import dev.wirecord.kafka.AlterReplicaLogDirsResponse_AlterReplicaLogDirTopicResultBuilder;
import dev.wirecord.kafka.ListPartitionReassignmentsRequest;
import dev.wirecord.kafka.ListPartitionReassignmentsResponse;
import dev.wirecord.kafka.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import dev.wirecord.kafka.ListPartitionReassignmentsResponseBuilder;
import dev.wirecord.kafka.ListPartitionReassignmentsResponse_OngoingPartitionReassignmentBuilder;
import dev.wirecord.kafka.ListPartitionReassignmentsResponse_OngoingTopicReassignmentBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import java.util.List;
import java.util.stream.Stream;

/** Reassigns partitions to other brokers (KIP-455) or log directories, and lists ongoing reassignments. */
public final class Reassignments implements ApiHandler {

    private final Topics topics;
    private final Placement placement;

    /** Creates the handler for a cluster's topics. */
    public Reassignments(Topics topics, Placement placement) {
        this.topics = topics;
        this.placement = placement;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(AlterPartitionReassignmentsRequest.class, this::alter)
                .register(ListPartitionReassignmentsRequest.class, this::list)
                .register(AlterReplicaLogDirsRequest.class, this::moveLogDirs);
    }

    @Override
    public void reset() {}

    private AlterPartitionReassignmentsResponse alter(
            AlterPartitionReassignmentsRequest request, MockRequestContext context) {
        return new AlterPartitionReassignmentsResponseBuilder()
                .allowReplicationFactorChange(request.allowReplicationFactorChange())
                .errorMessage(null)
                .responses(request.topics().stream()
                        .map(topic -> new AlterPartitionReassignmentsResponse_ReassignableTopicResponseBuilder()
                                .name(topic.name())
                                .partitions(topic.partitions().stream()
                                        .map(partition -> {
                                            var result =
                                                    new AlterPartitionReassignmentsResponse_ReassignablePartitionResponseBuilder()
                                                            .partitionIndex(partition.partitionIndex())
                                                            .errorMessage(null);
                                            try {
                                                move(topic.name(), partition, request.allowReplicationFactorChange());
                                            } catch (ApiErrorException e) {
                                                result.errorCode(e.error().code())
                                                        .errorMessage(e.getMessage());
                                            }
                                            return result.build();
                                        })
                                        .toList())
                                .build())
                        .toList())
                .build();
    }

    private ListPartitionReassignmentsResponse list(
            ListPartitionReassignmentsRequest request, MockRequestContext context) {
        Stream<OngoingTopicReassignment> found = request.topics() == null
                ? topics.all().stream().map(topic -> list(topic, topic.partitions().stream()))
                : request.topics().stream()
                        .flatMap(requested -> topics
                                .find(requested.name())
                                .map(topic -> list(
                                        topic,
                                        requested.partitionIndexes().stream()
                                                .flatMap(index -> topic.partition(index).stream())))
                                .stream());
        return new ListPartitionReassignmentsResponseBuilder()
                .errorMessage(null)
                .topics(found.filter(topic -> !topic.partitions().isEmpty()).toList())
                .build();
    }

    private static OngoingTopicReassignment list(Topic topic, Stream<Partition> partitions) {
        return new ListPartitionReassignmentsResponse_OngoingTopicReassignmentBuilder()
                .name(topic.name())
                .partitions(partitions
                        .filter(partition -> partition.replication().isReassigning())
                        .map(partition -> new ListPartitionReassignmentsResponse_OngoingPartitionReassignmentBuilder()
                                .partitionIndex(partition.index())
                                .replicas(partition.replicas())
                                .addingReplicas(partition.replication().adding())
                                .removingReplicas(partition.replication().removing())
                                .build())
                        .toList())
                .build();
    }

    private AlterReplicaLogDirsResponse moveLogDirs(AlterReplicaLogDirsRequest request, MockRequestContext context) {
        return new AlterReplicaLogDirsResponseBuilder()
                .results(request.dirs().stream()
                        .flatMap(logDir -> logDir.topics().stream()
                                .map(topic -> new AlterReplicaLogDirsResponse_AlterReplicaLogDirTopicResultBuilder()
                                        .topicName(topic.name())
                                        .partitions(topic.partitions().stream()
                                                .distinct()
                                                .map(partition -> moveLogDir(
                                                        logDir.path(), topic.name(), partition, context.broker()))
                                                .toList())
                                        .build()))
                        .toList())
                .build();
    }

    /** Handles a move between log directories, of which there is only one. */
    private AlterReplicaLogDirPartitionResult moveLogDir(String logDir, String topic, int partition, int broker) {
        KafkaError error = !logDir.equals(PartitionListing.LOG_DIR)
                ? KafkaError.LOG_DIR_NOT_FOUND
                : topics.find(topic)
                        .flatMap(found -> found.partition(partition))
                        .map(found ->
                                found.replicas().contains(broker) ? KafkaError.NONE : KafkaError.REPLICA_NOT_AVAILABLE)
                        .orElse(KafkaError.UNKNOWN_TOPIC_OR_PARTITION);
        return new AlterReplicaLogDirsResponse_AlterReplicaLogDirPartitionResultBuilder()
                .partitionIndex(partition)
                .errorCode(error.code())
                .build();
    }

    private void move(String topic, ReassignablePartition requested, boolean mayChangeCount) {
        Partition partition = topics.find(topic)
                .flatMap(found -> found.partition(requested.partitionIndex()))
                .orElseThrow(() -> new ApiErrorException(
                        KafkaError.UNKNOWN_TOPIC_OR_PARTITION,
                        "partition " + topic + "-" + requested.partitionIndex() + " does not exist"));
        if (requested.replicas() == null) {
            partition.cancelReassignment();
            return;
        }
        placement.require(List.of(requested.replicas()));
        int replicationFactor =
                partition.replicas().size() - partition.replication().removing().size();
        if (!mayChangeCount && requested.replicas().size() != replicationFactor) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REPLICATION_FACTOR,
                    "replication factor must remain " + replicationFactor + ", but was "
                            + requested.replicas().size());
        }
        partition.reassign(requested.replicas());
    }
}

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
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import java.util.List;

/** Reassigns partitions to other brokers (KIP-455) or log directories, which completes at once. */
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

    private AlterReplicaLogDirsResponse moveLogDirs(AlterReplicaLogDirsRequest request, MockRequestContext context) {
        return new AlterReplicaLogDirsResponseBuilder()
                .results(request.dirs().stream()
                        .flatMap(logDir -> logDir.topics().stream()
                                .map(topic -> new AlterReplicaLogDirsResponse_AlterReplicaLogDirTopicResultBuilder()
                                        .topicName(topic.name())
                                        .partitions(topic.partitions().stream()
                                                .distinct()
                                                .map(partition -> moveLogDir(logDir.path(), topic.name(), partition))
                                                .toList())
                                        .build()))
                        .toList())
                .build();
    }

    /** Handles a move between log directories, of which there is only one. */
    private AlterReplicaLogDirPartitionResult moveLogDir(String logDir, String topic, int partition) {
        KafkaError error = !logDir.equals(PartitionListing.LOG_DIR)
                ? KafkaError.LOG_DIR_NOT_FOUND
                : topics.find(topic)
                                .flatMap(found -> found.partition(partition))
                                .isPresent()
                        ? KafkaError.NONE
                        : KafkaError.UNKNOWN_TOPIC_OR_PARTITION;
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
            throw new ApiErrorException(
                    KafkaError.NO_REASSIGNMENT_IN_PROGRESS, "the partition is not being reassigned");
        }
        placement.require(List.of(requested.replicas()));
        if (!mayChangeCount
                && requested.replicas().size() != partition.replicas().size()) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REPLICATION_FACTOR,
                    "replication factor must remain " + partition.replicas().size() + ", but was "
                            + requested.replicas().size());
        }
        topics.place(partition, requested.replicas());
    }
}

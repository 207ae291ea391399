package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ElectLeadersRequest;
import dev.wirecord.kafka.ElectLeadersRequest.TopicPartitions;
import dev.wirecord.kafka.ElectLeadersRequest_TopicPartitionsBuilder;
import dev.wirecord.kafka.ElectLeadersResponse;
import dev.wirecord.kafka.ElectLeadersResponse.PartitionResult;
import dev.wirecord.kafka.ElectLeadersResponse.ReplicaElectionResult;
import dev.wirecord.kafka.ElectLeadersResponseBuilder;
import dev.wirecord.kafka.ElectLeadersResponse_PartitionResultBuilder;
import dev.wirecord.kafka.ElectLeadersResponse_ReplicaElectionResultBuilder;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import java.util.List;
import java.util.Optional;

/** Handles ElectLeaders, for preferred and unclean leader elections (KIP-183, KIP-460). */
public final class Elections implements ApiHandler {

    private static final int PREFERRED = 0;

    private final Topics topics;

    /** Creates the handler for a cluster's topics. */
    public Elections(Topics topics) {
        this.topics = topics;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(ElectLeadersRequest.class, this::elect);
    }

    @Override
    public void reset() {}

    private ElectLeadersResponse elect(ElectLeadersRequest request, MockRequestContext context) {
        boolean wantsAll = request.topicPartitions() == null;
        List<TopicPartitions> requested = wantsAll ? all() : request.topicPartitions();
        List<ReplicaElectionResult> results = requested.stream()
                .map(topic -> new ElectLeadersResponse_ReplicaElectionResultBuilder()
                        .topic(topic.topic())
                        .partitionResult(topic.partitions().stream()
                                .map(partition -> elect(topic.topic(), partition, request.electionType()))
                                // A request for all partitions omits those that needed no election.
                                .filter(result ->
                                        !wantsAll || result.errorCode() != KafkaError.ELECTION_NOT_NEEDED.code())
                                .toList())
                        .build())
                .filter(topic -> !topic.partitionResult().isEmpty())
                .toList();
        return new ElectLeadersResponseBuilder().replicaElectionResults(results).build();
    }

    private List<TopicPartitions> all() {
        return topics.all().stream()
                .map(topic -> new ElectLeadersRequest_TopicPartitionsBuilder()
                        .topic(topic.name())
                        .partitions(topic.partitions().stream()
                                .map(Partition::index)
                                .toList())
                        .build())
                .toList();
    }

    private PartitionResult elect(String topic, int index, int type) {
        Optional<Partition> partition = topics.find(topic).flatMap(found -> found.partition(index));
        KafkaError error = partition.map(found -> elect(found, type)).orElse(KafkaError.UNKNOWN_TOPIC_OR_PARTITION);
        return new ElectLeadersResponse_PartitionResultBuilder()
                .partitionId(index)
                .errorCode(error.code())
                .errorMessage(null)
                .build();
    }

    private KafkaError elect(Partition partition, int type) {
        int preferred = partition.replicas().get(0);
        int leader = partition.leader().broker();
        if (type == PREFERRED ? leader == preferred : leader != Partition.NO_LEADER) {
            return KafkaError.ELECTION_NOT_NEEDED;
        }
        if (type != PREFERRED) {
            partition.electUncleanly();
            return partition.replication().hasLeader() ? KafkaError.NONE : KafkaError.ELIGIBLE_LEADERS_NOT_AVAILABLE;
        }
        if (!partition.replication().inSync().contains(preferred)) {
            return KafkaError.PREFERRED_LEADER_NOT_AVAILABLE;
        }
        partition.moveTo(preferred);
        return KafkaError.NONE;
    }
}

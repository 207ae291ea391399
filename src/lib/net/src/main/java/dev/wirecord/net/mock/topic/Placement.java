package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Cluster;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;

/** Computes the replica assignments of new partitions, each with the preferred leader first. */
public final class Placement {

    /** The value that selects the broker's default. */
    static final int DEFAULT = -1;

    /** The usual replication factor in production. */
    private static final int USUAL_REPLICAS = 3;

    private final Cluster cluster;
    private final int partitions;
    private final int replicationFactor;

    /** Creates a placement with the brokers' num.partitions and default.replication.factor. */
    public Placement(Cluster cluster, int partitions, int replicationFactor) {
        this.cluster = cluster;
        this.partitions = partitions;
        this.replicationFactor = replicationFactor;
    }

    /** Returns the default replication factor for a cluster of this size. */
    public static int usualReplicas(int brokers) {
        return Math.min(USUAL_REPLICAS, brokers);
    }

    /** Assigns a new topic with the default partition count and replication factor. */
    List<List<Integer>> usual() {
        return spread(DEFAULT);
    }

    /**
     * Assigns a new topic with the default replication factor.
     *
     * @throws ApiErrorException if the partition count is invalid
     */
    public List<List<Integer>> spread(int count) {
        return spread(count, DEFAULT);
    }

    /**
     * Assigns a new topic.
     *
     * @throws ApiErrorException if there are too few brokers, or the partition count is invalid
     */
    List<List<Integer>> spread(int count, int replicas) {
        int brokers = cluster.brokers().size();
        if (replicas == 0 || replicas < DEFAULT || replicas > brokers) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REPLICATION_FACTOR,
                    "replication factor must be from 1 to the number of brokers (" + brokers + "), but was "
                            + replicas);
        }
        if (count == 0 || count < DEFAULT) {
            throw new ApiErrorException(
                    KafkaError.INVALID_PARTITIONS, "partition count must be at least 1, but was " + count);
        }
        return spread(0, count == DEFAULT ? partitions : count, replicas == DEFAULT ? replicationFactor : replicas);
    }

    /** Assigns the partitions from an index on, spreading their leaders evenly. */
    List<List<Integer>> spread(int first, int count, int replicas) {
        List<Integer> brokers = cluster.brokers();
        return IntStream.range(first, first + count)
                .mapToObj(index -> IntStream.range(index, index + replicas)
                        .mapToObj(place -> brokers.get(place % brokers.size()))
                        .toList())
                .toList();
    }

    /**
     * Validates a manual assignment.
     *
     * @throws ApiErrorException if a broker does not exist, or occurs twice for one partition
     */
    void require(List<List<Integer>> chosen) {
        for (List<Integer> replicas : chosen) {
            boolean isValid = !replicas.isEmpty()
                    && cluster.brokers().containsAll(replicas)
                    && new HashSet<>(replicas).size() == replicas.size()
                    && replicas.size() == chosen.get(0).size();
            if (!isValid) {
                throw new ApiErrorException(
                        KafkaError.INVALID_REPLICA_ASSIGNMENT,
                        "replicas must be distinct brokers of " + cluster.brokers()
                                + ", equally many for each partition, but were " + replicas);
            }
        }
    }
}

package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.Refusal;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;

/** Chooses the brokers of new partitions, each list with the preferred leader first. */
public final class Placement {

    /** What clients send when they do not say. */
    static final int DEFAULT = -1;

    /** What clusters in earnest have. */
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

    /** How many replicas a partition has in a cluster of that many brokers, when nobody says. */
    public static int usualReplicas(int brokers) {
        return Math.min(USUAL_REPLICAS, brokers);
    }

    /** The brokers for a new topic that is like most. */
    List<List<Integer>> usual() {
        return spread(DEFAULT);
    }

    /**
     * The brokers for a new topic with the usual replicas.
     *
     * @throws Refusal when it would have no partitions
     */
    public List<List<Integer>> spread(int count) {
        return spread(count, DEFAULT);
    }

    /**
     * The brokers for a new topic.
     *
     * @throws Refusal when there are not as many brokers, or it would have no partitions
     */
    List<List<Integer>> spread(int count, int replicas) {
        int brokers = cluster.brokers().size();
        if (replicas == 0 || replicas < DEFAULT || replicas > brokers) {
            throw new Refusal(
                    KafkaError.INVALID_REPLICATION_FACTOR,
                    "replication factor must be from 1 to the number of brokers (" + brokers + "), but was "
                            + replicas);
        }
        if (count == 0 || count < DEFAULT) {
            throw new Refusal(KafkaError.INVALID_PARTITIONS, "partition count must be at least 1, but was " + count);
        }
        return spread(0, count == DEFAULT ? partitions : count, replicas == DEFAULT ? replicationFactor : replicas);
    }

    /** The brokers for partitions from a number on, so that leaders are evenly spread. */
    List<List<Integer>> spread(int first, int count, int replicas) {
        List<Integer> brokers = cluster.brokers();
        return IntStream.range(first, first + count)
                .mapToObj(index -> IntStream.range(index, index + replicas)
                        .mapToObj(place -> brokers.get(place % brokers.size()))
                        .toList())
                .toList();
    }

    /**
     * Checks brokers that a client has chosen.
     *
     * @throws Refusal when there is no such broker, or it is named twice for one partition
     */
    void require(List<List<Integer>> chosen) {
        for (List<Integer> replicas : chosen) {
            boolean isValid = !replicas.isEmpty()
                    && cluster.brokers().containsAll(replicas)
                    && new HashSet<>(replicas).size() == replicas.size()
                    && replicas.size() == chosen.get(0).size();
            if (!isValid) {
                throw new Refusal(
                        KafkaError.INVALID_REPLICA_ASSIGNMENT,
                        "replicas must be distinct brokers of " + cluster.brokers()
                                + ", equally many for each partition, but were " + replicas);
            }
        }
    }
}

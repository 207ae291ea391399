package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Cluster;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Computes the replica assignments of new partitions, each with the preferred leader first. */
public final class Placement {

    /** The value that selects the broker's default. */
    static final int DEFAULT = -1;

    /** The usual replication factor in production. */
    private static final int USUAL_REPLICAS = 3;

    private final Cluster cluster;
    private final int partitions;
    private final int replicationFactor;

    /** The number of topics placed since the last reset. */
    private long placed;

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
        return spread(count, DEFAULT, false);
    }

    /**
     * Assigns a new topic. In a strict cluster, each topic starts one broker after the previous one. Kafka starts at a random
     * broker, which would make test runs differ.
     *
     * @param isTrial whether the request only validates, so that the next topic gets the same assignment
     * @throws ApiErrorException if there are too few brokers, or the partition count is invalid
     */
    List<List<Integer>> spread(int count, int replicas, boolean isTrial) {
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
        // The first topic skips the first broker, which is also the first bootstrap address and the controller.
        long first = cluster.isStrict() ? placed + 1 : 0;
        if (!isTrial) {
            placed++;
        }
        return assign(first, count == DEFAULT ? partitions : count, replicas == DEFAULT ? replicationFactor : replicas);
    }

    /** Assigns more partitions of a topic. */
    List<List<Integer>> extend(Topic topic, int count) {
        List<Integer> replicas = topic.partitions().get(0).replicas();
        int start = cluster.isStrict() ? cluster.running(cluster.brokers()).indexOf(replicas.get(0)) : 0;
        return assign(Math.max(0, start) + (long) topic.partitions().size(), count, replicas.size());
    }

    /** Spreads leaders evenly over the running brokers. As in Kafka, stopped ones get a replica only if too few are running. */
    List<List<Integer>> assign(long first, int count, int replicas) {
        List<Integer> running = cluster.running(cluster.brokers());
        List<Integer> stopped = new ArrayList<>(cluster.brokers());
        stopped.removeAll(running);
        return LongStream.range(first, first + count)
                .mapToObj(index -> Stream.concat(rotate(running, index), rotate(stopped, index))
                        .limit(replicas)
                        .toList())
                .toList();
    }

    private static Stream<Integer> rotate(List<Integer> brokers, long first) {
        return LongStream.range(first, first + brokers.size())
                .mapToObj(place -> brokers.get((int) (place % brokers.size())));
    }

    /** Restarts the rotation of leaders. */
    void reset() {
        placed = 0;
    }

    /**
     * Validates the manual assignment of new partitions.
     *
     * @throws ApiErrorException if it is {@linkplain #require invalid}, or a partition would have no leader
     */
    void requireNew(List<List<Integer>> chosen) {
        require(chosen);
        for (List<Integer> replicas : chosen) {
            if (cluster.running(replicas).isEmpty()) {
                throw new ApiErrorException(
                        KafkaError.INVALID_REPLICA_ASSIGNMENT,
                        "a new partition needs a running replica, but the brokers " + replicas + " are stopped");
            }
        }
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

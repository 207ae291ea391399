package dev.wirecord.net.raw;

import dev.wirecord.oracle.broker.KafkaBroker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares a strict mock with three real brokers, while two of them stop and return.
 *
 * <p>Kafka applies changes later than the mock, so reads are repeated until the responses are equal. Writes are
 * repeated only after an error.
 *
 * <p>Coordinator outages are caused by raising {@code min.insync.replicas}. Share coordinator outages and session
 * timeouts would take a minute on a real cluster, so they are tested only on the mock.
 */
public final class ClusterComparison {

    /** The configs that the real brokers need. */
    public static final Map<String, String> BROKER_CONFIGS = withSessionConfigs(Map.of(
            // The scenarios use old timestamps, so retention would delete their records.
            "log.initial.task.delay.ms", "3600000",
            // By default these two run every five minutes, which may or may not be during the test.
            "auto.leader.rebalance.enable", "false",
            "unclean.leader.election.interval.ms", "100",
            // Starting and stopping take several heartbeats, and followers learn the high watermark from their next
            // fetch.
            "broker.heartbeat.interval.ms", "200",
            "replica.fetch.wait.max.ms", "100",
            "replica.fetch.backoff.ms", "100",
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:ANONYMOUS",
            "transaction.state.log.num.partitions", "2",
            // Each request to a group coordinator below min.insync.replicas takes this long.
            "offsets.commit.timeout.ms", "2000"));

    private interface Step {
        void run(ClusterScenario scenario) throws Exception;
    }

    private final ReplicatedTopics topics;
    private final List<ClusterScenario> scenarios = new ArrayList<>();

    private ClusterComparison(ClusterPair clusters) {
        topics = new ReplicatedTopics(clusters);
        scenarios.add(new AclScenario(clusters));
        scenarios.addAll(new CoordinatorScenarios(clusters, topics).all());
        scenarios.addAll(new CoordinatorOutageScenarios(clusters, topics).all());
        scenarios.addAll(new ReplicationScenarios(clusters, topics).all());
    }

    private static Map<String, String> withSessionConfigs(Map<String, String> configs) {
        Map<String, String> all = new HashMap<>(configs);
        all.putAll(ClusterPair.SESSION_CONFIGS);
        return Map.copyOf(all);
    }

    /**
     * Runs all scenarios, and fails at the first difference.
     *
     * @param brokers the brokers 1, 2 and 3, which have no groups or transactions yet
     */
    public static void run(List<KafkaBroker> brokers) throws Exception {
        try (ClusterPair clusters = new ClusterPair(brokers)) {
            ClusterComparison comparison = new ClusterComparison(clusters);
            comparison.run(ClusterScenario::beforeStopping);
            clusters.stop(2);
            comparison.compareAndRun(ClusterScenario::afterStopping2);
            clusters.stop(3);
            comparison.compareAndRun(ClusterScenario::afterStopping3);
            clusters.start(2);
            comparison.compareAndRun(ClusterScenario::afterStarting2);
            // Now there are leaders, followers, lagging replicas, offline partitions and hidden records.
            comparison.topics.compareOlderVersions();
            clusters.start(3);
            comparison.compareAndRun(ClusterScenario::afterStarting3);
        }
    }

    private void compareAndRun(Step step) throws Exception {
        topics.compare();
        run(step);
    }

    private void run(Step step) throws Exception {
        for (ClusterScenario scenario : scenarios) {
            step.run(scenario);
        }
        topics.compare();
    }
}

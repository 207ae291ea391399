package dev.wirecord.oracle.broker;

import java.util.Map;

/**
 * One broker for all test classes of a JVM. It starts on first use and ends with the JVM.
 *
 * <p>Topic names, group ids and transactional ids must be unique within the module. A test that lists or changes
 * cluster-wide state, or compares default configs, starts its own {@link KafkaBroker}.
 */
public final class SharedBroker {

    private static final Map<String, String> CONFIG = Map.of(
            // Tests use old timestamps, so retention would delete their records.
            "log.initial.task.delay.ms", "3600000",
            // Each step of a rebalance waits for these, by default for up to five seconds.
            "group.consumer.heartbeat.interval.ms", "200",
            "group.consumer.min.heartbeat.interval.ms", "200",
            "group.share.heartbeat.interval.ms", "200",
            "group.share.min.heartbeat.interval.ms", "200",
            "transaction.abort.timed.out.transaction.cleanup.interval.ms", "1000");

    private static final KafkaBroker BROKER = KafkaBroker.startShared(CONFIG);

    private SharedBroker() {}

    /** Returns the running broker, which the caller must not stop or close. */
    public static KafkaBroker get() {
        return BROKER;
    }
}

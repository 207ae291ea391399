package dev.wirecord.net.raw;

/**
 * A scenario for three brokers. Restarting a real broker takes seconds, so all scenarios share one sequence of steps, in the order
 * of these methods. Broker 1 is the only controller, and keeps running.
 */
interface ClusterScenario {

    void beforeStopping() throws Exception;

    default void afterStopping2() throws Exception {}

    default void afterStopping3() throws Exception {}

    default void afterStarting2() throws Exception {}

    default void afterStarting3() throws Exception {}
}

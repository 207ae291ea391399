package dev.wirecord.net.mock.config;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The static broker configs of a cluster, which all its brokers share. Immutable. */
public final class StaticConfig {

    /** The group configs that have a default, a minimum and a maximum among the broker configs. */
    private static final List<String> BOUNDED = List.of(
            "consumer.heartbeat.interval.ms",
            "consumer.session.timeout.ms",
            "share.delivery.count.limit",
            "share.heartbeat.interval.ms",
            "share.partition.max.record.locks",
            "share.record.lock.duration.ms",
            "share.session.timeout.ms");

    /** The replication factors, whose default is three or the number of brokers. */
    public static final List<String> REPLICATION_FACTORS = List.of(
            "default.replication.factor",
            "offsets.topic.replication.factor",
            "share.coordinator.state.topic.replication.factor",
            "transaction.state.log.replication.factor");

    /** Shorter than Kafka's default, because a rebalance takes several heartbeats. */
    private static final int DEFAULT_HEARTBEAT_INTERVAL_MS = 500;

    private final Map<String, String> values;

    /** Creates the configs from values that have passed {@link #parse}. */
    public StaticConfig(Map<String, String> values) {
        this.values = Map.copyOf(values);
    }

    /**
     * Validates one config, and returns its normalized value.
     *
     * @param topicConfigs the topic configs, whose broker defaults are supported too
     * @throws IllegalArgumentException if the mock does not support the config, or the value is invalid
     */
    public static String parse(String name, String value, ConfigDefinitions topicConfigs) {
        UnsupportedConfigs.reason(name).ifPresent(reason -> {
            throw new IllegalArgumentException("broker config " + name + " is not supported by the mock: " + reason);
        });
        ConfigDefinition definition = BrokerConfigDefinitions.STATIC.all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .or(() -> topicConfigs.all().stream()
                        .filter(each -> name.equals(each.brokerName()))
                        .findFirst())
                .orElseThrow(() -> new IllegalArgumentException(
                        "broker config " + name + " is not supported by the mock" + hint(name, topicConfigs)));
        String normalized = definition.normalize(value.strip());
        if (!definition.accepts(normalized)) {
            throw new IllegalArgumentException(
                    name + " must be " + definition.expected() + ", but was \"" + value + "\"");
        }
        UnsupportedConfigs.requireHonored(name, normalized);
        return normalized;
    }

    /** Suggests the broker name of a topic or group config. */
    private static String hint(String name, ConfigDefinitions topicConfigs) {
        if (BOUNDED.contains(name)) {
            return "; use group." + name;
        }
        return topicConfigs.all().stream()
                .filter(each -> each.brokerName() != null && each.name().equals(name))
                .map(each -> "; use " + each.brokerName())
                .findFirst()
                .orElse("");
    }

    /**
     * Checks that the configs do not contradict each other or the brokers.
     *
     * @throws IllegalArgumentException if they do
     */
    public void requireConsistent(int brokers, int firstBrokerId) {
        for (String name : REPLICATION_FACTORS) {
            if (values.containsKey(name) && intValue(name) > brokers) {
                throw new IllegalArgumentException(
                        name + " must be at most the number of brokers (" + brokers + "), but was " + intValue(name));
            }
        }
        for (String name : List.of("node.id", "broker.id")) {
            if (values.containsKey(name) && brokers > 1) {
                throw new IllegalArgumentException(name + " must not be set for " + brokers
                        + " brokers; use firstBrokerId(..) or --first-broker-id");
            }
            if (values.containsKey(name) && intValue(name) != firstBrokerId) {
                throw new IllegalArgumentException(
                        name + " must be the id of the broker (" + firstBrokerId + "), but was " + intValue(name));
            }
        }
        for (String name : List.of("log.retention.hours", "log.retention.minutes")) {
            if (values.containsKey(name) && intValue(name) == 0 && !values.containsKey("log.retention.ms")) {
                throw new IllegalArgumentException(name + " must be positive, or -1 for no limit, but was 0");
            }
        }
        String min = "group.min.session.timeout.ms";
        Optional<String> problem = checkAtMost(min, intValue(min), "group.max.session.timeout.ms");
        for (String name : BOUNDED) {
            problem = problem.or(() -> checkBounds(name, "group." + name, intValue("group." + name)));
        }
        problem = problem.or(() -> checkHeartbeats("group.", Map.of()));
        if (problem.isPresent()) {
            throw new IllegalArgumentException(problem.get());
        }
    }

    /** Checks the configs of one group against the brokers' bounds, and returns the first violation. */
    public Optional<String> checkGroup(Map<String, String> groupConfigs) {
        return BOUNDED.stream()
                .filter(groupConfigs::containsKey)
                .flatMap(name -> checkBounds(name, name, groupValue(groupConfigs, name)).stream())
                .findFirst()
                .or(() -> checkHeartbeats("", groupConfigs));
    }

    private Optional<String> checkBounds(String groupConfig, String label, int value) {
        String min = "group." + groupConfig.replaceFirst("\\.", ".min.");
        if (value < intValue(min)) {
            return Optional.of(label + " must be at least " + min + " (" + intValue(min) + "), but was " + value);
        }
        return checkAtMost(label, value, "group." + groupConfig.replaceFirst("\\.", ".max."));
    }

    private Optional<String> checkAtMost(String label, int value, String max) {
        return value > intValue(max)
                ? Optional.of(label + " must be at most " + max + " (" + intValue(max) + "), but was " + value)
                : Optional.empty();
    }

    private Optional<String> checkHeartbeats(String prefix, Map<String, String> groupConfigs) {
        for (String protocol : List.of("consumer", "share")) {
            int heartbeat = heartbeatIntervalMs(groupConfigs, protocol);
            int session = groupValue(groupConfigs, protocol + ".session.timeout.ms");
            if (heartbeat >= session) {
                return Optional.of(prefix + protocol + ".heartbeat.interval.ms must be less than " + prefix + protocol
                        + ".session.timeout.ms (" + session + "), but was " + heartbeat);
            }
        }
        return Optional.empty();
    }

    /** Returns the configs that are set. */
    public Map<String, String> values() {
        return values;
    }

    /** Returns the value or default of a broker config. */
    public int intValue(String name) {
        return Integer.parseInt(BrokerConfigDefinitions.STATIC.value(values, name));
    }

    /** Returns the value or default of a broker config in milliseconds. */
    public Duration millis(String name) {
        return Duration.ofMillis(intValue(name));
    }

    /** Returns a group's own value of a config, or else the brokers' default. */
    public int groupValue(Map<String, String> groupConfigs, String name) {
        String own = groupConfigs.get(name);
        return own == null ? intValue("group." + name) : Integer.parseInt(own);
    }

    /** Returns the heartbeat interval for the members of a group whose protocol is "consumer" or "share". */
    public int heartbeatIntervalMs(Map<String, String> groupConfigs, String protocol) {
        String name = protocol + ".heartbeat.interval.ms";
        return groupConfigs.containsKey(name) || values.containsKey("group." + name)
                ? groupValue(groupConfigs, name)
                : DEFAULT_HEARTBEAT_INTERVAL_MS;
    }
}

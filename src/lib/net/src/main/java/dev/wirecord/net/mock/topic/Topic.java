package dev.wirecord.net.mock.topic;

import static java.util.Objects.requireNonNull;

import dev.wirecord.net.mock.config.BrokerDefaults;
import dev.wirecord.net.mock.log.LogSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** A topic, its configuration and its partitions. */
public final class Topic {

    /** The name of the controllers' metadata log, which is not a topic that clients can use. */
    public static final String METADATA_LOG = "__cluster_metadata";

    private final String name;
    private final UUID id = UUID.randomUUID();
    private Map<String, String> configs;
    private BrokerDefaults inherited;

    /** The log settings of the brokers with configs of their own, and those of all others. */
    private Map<Integer, LogSettings> settings;

    private List<Partition> partitions;

    Topic(String name, Map<String, String> configs, BrokerDefaults inherited, List<Partition> partitions) {
        this.name = name;
        this.configs = Map.copyOf(configs);
        this.inherited = inherited;
        this.settings = settings(configs, inherited);
        this.partitions = List.copyOf(partitions);
        configurePartitions();
    }

    /** Returns whether a name is that of one of Kafka's internal topics, which clients cannot write to. */
    public static boolean isInternal(String name) {
        return InternalTopics.type(name).isPresent();
    }

    /** Returns the topic name, which a deleted topic may also have had. */
    public String name() {
        return name;
    }

    /** Returns the unique topic id. */
    public UUID id() {
        return id;
    }

    /** Returns the config overrides. */
    Map<String, String> configs() {
        return configs;
    }

    /** Replaces all config overrides. */
    void configure(Map<String, String> newConfigs) {
        settings = settings(newConfigs, inherited);
        configs = Map.copyOf(newConfigs);
        configurePartitions();
    }

    /** Replaces the broker defaults that apply to configs without an override. */
    void inherit(BrokerDefaults newInherited) {
        inherited = newInherited;
        settings = settings(configs, newInherited);
        configurePartitions();
    }

    private void configurePartitions() {
        partitions.forEach(partition -> partition.configure(settings()));
    }

    private static Map<Integer, LogSettings> settings(Map<String, String> own, BrokerDefaults inherited) {
        Map<Integer, LogSettings> byBroker = new HashMap<>();
        byBroker.put(
                BrokerDefaults.ANY_BROKER, TopicConfigDefinitions.settings(own, inherited, BrokerDefaults.ANY_BROKER));
        for (int broker : inherited.perBroker().keySet()) {
            byBroker.put(broker, TopicConfigDefinitions.settings(own, inherited, broker));
        }
        return byBroker;
    }

    /** Returns the log configs without those of single brokers, for decisions that the controller makes. */
    public LogSettings settings() {
        return requireNonNull(settings.get(BrokerDefaults.ANY_BROKER));
    }

    /** Returns the log configs that the leader of a partition applies. */
    public LogSettings settings(Partition partition) {
        LogSettings own = settings.get(partition.leader().broker());
        return own == null ? settings() : own;
    }

    /** Returns whether compaction is its only cleanup policy on a broker. */
    public boolean isOnlyCompacted(int broker) {
        String policy = configs.getOrDefault("cleanup.policy", inherited.get(broker, "log.cleanup.policy"));
        return policy != null && policy.contains("compact") && !policy.contains("delete");
    }

    /** Returns the partitions, ordered by index. */
    public List<Partition> partitions() {
        return partitions;
    }

    /** Returns a partition; empty if the index is out of range. */
    public Optional<Partition> partition(int index) {
        return index >= 0 && index < partitions.size() ? Optional.of(partitions.get(index)) : Optional.empty();
    }

    void add(List<Partition> more) {
        List<Partition> all = new ArrayList<>(partitions);
        all.addAll(more);
        partitions = List.copyOf(all);
        more.forEach(partition -> partition.configure(settings()));
    }

    /** Releases its storage, and wakes pending fetches. */
    void delete() {
        partitions.forEach(Partition::delete);
    }
}

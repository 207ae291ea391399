package dev.wirecord.net.mock.topic;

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
    private Map<String, String> options;
    private Map<String, String> inherited;
    private LogSettings settings;
    private List<Partition> partitions;

    Topic(String name, Map<String, String> options, Map<String, String> inherited, List<Partition> partitions) {
        this.name = name;
        this.options = Map.copyOf(options);
        this.inherited = inherited;
        this.settings = settings(options, inherited);
        this.partitions = List.copyOf(partitions);
    }

    /** Returns whether a name is that of one of Kafka's internal topics, which clients cannot write to. */
    public static boolean isInternal(String name) {
        return name.equals("__consumer_offsets")
                || name.equals("__transaction_state")
                || name.equals("__share_group_state");
    }

    /** Its name, which another topic may have had before it. */
    public String name() {
        return name;
    }

    /** The id that no other topic ever has. */
    public UUID id() {
        return id;
    }

    /** Its configuration, without the defaults. */
    Map<String, String> options() {
        return options;
    }

    /** Gives it another configuration, which is complete but for the defaults. */
    void configure(Map<String, String> newOptions) {
        settings = settings(newOptions, inherited);
        options = Map.copyOf(newOptions);
    }

    /** Gives it other values for the options that nobody sets. */
    void inherit(Map<String, String> newInherited) {
        inherited = newInherited;
        settings = settings(options, newInherited);
    }

    private static LogSettings settings(Map<String, String> own, Map<String, String> inherited) {
        Map<String, String> all = new HashMap<>(inherited);
        all.putAll(own);
        return TopicOptions.settings(all);
    }

    /** What its configuration says about its logs. */
    public LogSettings settings() {
        return settings;
    }

    /** Returns whether compaction is its only cleanup policy. */
    public boolean isOnlyCompacted() {
        String policy = options.getOrDefault("cleanup.policy", inherited.getOrDefault("cleanup.policy", "delete"));
        return settings.isCompacted() && !policy.contains("delete");
    }

    /** Its partitions, by their numbers. */
    public List<Partition> partitions() {
        return partitions;
    }

    /** One of its partitions; empty when it does not have that many. */
    public Optional<Partition> partition(int index) {
        return index >= 0 && index < partitions.size() ? Optional.of(partitions.get(index)) : Optional.empty();
    }

    void add(List<Partition> more) {
        List<Partition> all = new ArrayList<>(partitions);
        all.addAll(more);
        partitions = List.copyOf(all);
    }

    /** Gives its storage back, and wakes who waits for its records. */
    void delete() {
        for (Partition partition : partitions) {
            partition.log().delete();
            partition.lead(Partition.NO_LEADER);
        }
    }
}

package dev.wirecord.net.mock.topic;

import dev.wirecord.net.mock.Coordination;
import dev.wirecord.net.mock.StatePartition;
import dev.wirecord.net.mock.StateTopics;
import dev.wirecord.net.mock.config.StaticConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates Kafka's internal topics from the broker configs. They stay empty. */
public final class InternalTopics implements StateTopics {

    /** The minimum of the topic config, which the broker configs for internal topics do not have. */
    private static final int MIN_SEGMENT_BYTES = 1024 * 1024;

    private static final List<Coordination> TYPES = List.of(Coordination.values());

    private final Topics topics;
    private final Placement placement;
    private final StaticConfig config;
    private final boolean needsMinIsr;

    /**
     * Creates the internal topics of a cluster, none of which exists yet.
     *
     * @param needsMinIsr whether coordinators cannot write below min.insync.replicas
     */
    public InternalTopics(Topics topics, Placement placement, StaticConfig config, boolean needsMinIsr) {
        this.needsMinIsr = needsMinIsr;
        this.topics = topics;
        this.placement = placement;
        this.config = config;
    }

    private static String name(Coordination type) {
        return switch (type) {
            case GROUP -> "__consumer_offsets";
            case TRANSACTION -> "__transaction_state";
            case SHARE -> "__share_group_state";
        };
    }

    /** Returns the coordinator type of an internal topic; empty for any other name. */
    static Optional<Coordination> type(String topic) {
        for (Coordination type : TYPES) {
            if (name(type).equals(topic)) {
                return Optional.of(type);
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean create(Coordination type) {
        if (topics.find(name(type)).isPresent()) {
            return false;
        }
        String prefix = switch (type) {
            case GROUP -> "offsets.topic.";
            case TRANSACTION -> "transaction.state.log.";
            case SHARE -> "share.coordinator.state.topic.";
        };
        Map<String, String> configs = new HashMap<>(
                switch (type) {
                    case GROUP -> Map.of("cleanup.policy", "compact", "compression.type", "producer");
                    case TRANSACTION ->
                        Map.of(
                                "cleanup.policy",
                                "compact",
                                "compression.type",
                                "uncompressed",
                                "unclean.leader.election.enable",
                                "false");
                    case SHARE ->
                        Map.of("cleanup.policy", "delete", "compression.type", "producer", "retention.ms", "-1");
                });
        configs.put(
                "segment.bytes",
                String.valueOf(Math.max(MIN_SEGMENT_BYTES, config.intValue(prefix + "segment.bytes"))));
        if (type != Coordination.GROUP) {
            configs.put("min.insync.replicas", String.valueOf(config.intValue(prefix + "min.isr")));
        }
        // Outside the rotation of leaders, which would otherwise depend on when the first client needs a coordinator.
        List<List<Integer>> replicas = placement.assign(
                0, config.intValue(prefix + "num.partitions"), config.intValue(prefix + "replication.factor"));
        topics.create(name(type), replicas, configs);
        return true;
    }

    @Override
    public Optional<StatePartition> partition(Coordination type, String key) {
        Optional<Topic> topic = topics.find(name(type));
        if (topic.isEmpty()) {
            return Optional.empty();
        }
        List<Partition> partitions = topic.get().partitions();
        int hash = key.hashCode();
        int index = hash == Integer.MIN_VALUE ? 0 : Math.abs(hash) % partitions.size();
        Partition partition = partitions.get(index);
        return Optional.of(new StatePartition(
                index,
                partition.leader().broker(),
                partition.leaderAge(),
                partition.replication().inSync(),
                needsMinIsr && partition.replication().isUnderMinIsr()));
    }
}

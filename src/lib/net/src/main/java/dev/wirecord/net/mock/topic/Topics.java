package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.config.BrokerDefaults;
import dev.wirecord.net.mock.log.Storage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** All topics of a cluster. */
public final class Topics {

    private final Cluster cluster;
    private final Storage storage;
    private final Map<String, Topic> byName = new TreeMap<>();
    private final Map<UUID, Topic> byId = new HashMap<>();
    private BrokerDefaults ofBrokers = BrokerDefaults.NONE;
    private final List<Runnable> listeners = new ArrayList<>();

    /** Creates an empty set of topics. */
    public Topics(Cluster cluster, Storage storage) {
        this.cluster = cluster;
        this.storage = storage;
    }

    /** Returns all topics, ordered by name. */
    public Collection<Topic> all() {
        return List.copyOf(byName.values());
    }

    /** Returns the topic with this name. */
    public Optional<Topic> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Returns the topic with this id. */
    public Optional<Topic> find(UUID id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Returns the broker defaults of topic configs. */
    BrokerDefaults ofBrokers() {
        return ofBrokers;
    }

    /** Sets the broker defaults, which apply to all topics without an override. */
    public void inherit(BrokerDefaults newOfBrokers) {
        ofBrokers = newOfBrokers;
        byName.values().forEach(topic -> topic.inherit(ofBrokers));
    }

    /** Adds a listener that is called when topics or partitions are added or removed. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * Creates a topic.
     *
     * @param replicas the replicas of each partition, preferred leader first
     * @param configs the config overrides
     * @throws ApiErrorException if the topic already exists, or a config is invalid
     */
    public Topic create(String name, List<List<Integer>> replicas, Map<String, String> configs) {
        TopicNames.requireNew(name, this);
        return add(name, replicas, configs);
    }

    private Topic add(String name, List<List<Integer>> replicas, Map<String, String> configs) {
        Topic topic = new Topic(name, configs, ofBrokers, partitions(0, replicas));
        if (byName.containsKey(name)) {
            throw new ApiErrorException(KafkaError.TOPIC_ALREADY_EXISTS, "topic \"" + name + "\" already exists");
        }
        byName.put(name, topic);
        byId.put(topic.id(), topic);
        changed();
        return topic;
    }

    /** Returns a topic, and creates it if it does not exist. */
    public Topic findOrCreate(String name, Placement placement) {
        return find(name).orElseGet(() -> add(name, placement.usual(), Map.of()));
    }

    private List<Partition> partitions(int first, List<List<Integer>> replicas) {
        List<Partition> partitions = new ArrayList<>();
        for (List<Integer> brokers : replicas) {
            partitions.add(new Partition(first + partitions.size(), brokers, cluster, storage));
        }
        return partitions;
    }

    /** Adds partitions to a topic. */
    void grow(Topic topic, List<List<Integer>> replicas) {
        topic.add(partitions(topic.partitions().size(), replicas));
        changed();
    }

    /** Adjusts the ISR and the leader of each partition to the running brokers. */
    void elect() {
        all().forEach(topic -> topic.partitions().forEach(Partition::update));
    }

    /** Deletes a topic with its records. */
    public void delete(Topic topic) {
        byName.remove(topic.name(), topic);
        byId.remove(topic.id());
        topic.delete();
        changed();
    }

    /** Applies time-based and size-based retention to all topics. */
    public void retain(long now) {
        for (Topic topic : all()) {
            for (Partition partition : topic.partitions()) {
                partition.log().retain(topic.settings(partition), now);
                partition.changed();
            }
        }
    }

    /** Elects a leader for each partition that has none, even if it lacks records. */
    public void electUncleanly() {
        all().forEach(topic -> topic.partitions().stream()
                .filter(partition -> !partition.replication().hasLeader())
                .forEach(Partition::electUncleanly));
    }

    /** Deletes all records. Offsets and producer state stay. */
    public void deleteRecords() {
        for (Topic topic : all()) {
            for (Partition partition : topic.partitions()) {
                partition.log().deleteBefore(partition.log().endOffset());
                partition.changed();
            }
        }
    }

    private void changed() {
        listeners.forEach(Runnable::run);
    }
}

package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.Refusal;
import dev.wirecord.net.mock.config.BrokerDefaults;
import dev.wirecord.net.mock.log.PartitionLog;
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

    /** No topics yet. */
    public Topics(Cluster cluster, Storage storage) {
        this.cluster = cluster;
        this.storage = storage;
    }

    /** All topics, by their names. */
    public Collection<Topic> all() {
        return List.copyOf(byName.values());
    }

    /** The topic of that name. */
    public Optional<Topic> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** The topic with that id. */
    public Optional<Topic> find(UUID id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** What is set for all brokers, by the names that brokers have for it. */
    BrokerDefaults ofBrokers() {
        return ofBrokers;
    }

    /** Gives all topics what is set for all brokers, where they have no value of their own. */
    public void inherit(BrokerDefaults newOfBrokers) {
        ofBrokers = newOfBrokers;
        Map<String, String> inherited = TopicOptions.inherited(ofBrokers);
        byName.values().forEach(topic -> topic.inherit(inherited));
    }

    /** Tells a listener whenever topics or partitions came or went. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * Creates a topic.
     *
     * @param replicas the brokers of each partition, the preferred leader first
     * @param options its configuration, as far as it is not the default
     * @throws Refusal when there is one of that name, or the configuration is wrong
     */
    public Topic create(String name, List<List<Integer>> replicas, Map<String, String> options) {
        TopicNames.requireNew(name, this);
        return add(name, replicas, options);
    }

    private Topic add(String name, List<List<Integer>> replicas, Map<String, String> options) {
        Topic topic = new Topic(name, options, TopicOptions.inherited(ofBrokers()), partitions(0, replicas));
        if (byName.containsKey(name)) {
            throw new Refusal(KafkaError.TOPIC_ALREADY_EXISTS, "topic \"" + name + "\" already exists");
        }
        byName.put(name, topic);
        byId.put(topic.id(), topic);
        changed();
        return topic;
    }

    /** The topic of that name, which is created where there is none. */
    public Topic findOrCreate(String name, Placement placement) {
        return find(name).orElseGet(() -> add(name, placement.usual(), Map.of()));
    }

    private List<Partition> partitions(int first, List<List<Integer>> replicas) {
        List<Partition> partitions = new ArrayList<>();
        for (List<Integer> brokers : replicas) {
            Partition partition = new Partition(first + partitions.size(), brokers, new PartitionLog(storage));
            elect(partition);
            partitions.add(partition);
        }
        return partitions;
    }

    /** Adds partitions to a topic. */
    void grow(Topic topic, List<List<Integer>> replicas) {
        topic.add(partitions(topic.partitions().size(), replicas));
        changed();
    }

    /** Chooses leaders where they do not run. */
    void elect() {
        all().forEach(topic -> topic.partitions().forEach(this::elect));
    }

    private void elect(Partition partition) {
        partition.elect(broker -> cluster.running(broker).isPresent());
    }

    /** Gives a partition to other brokers, which have its records at once. */
    void place(Partition partition, List<Integer> brokers) {
        partition.place(brokers, broker -> cluster.running(broker).isPresent());
    }

    /** Deletes a topic with its records. */
    public void delete(Topic topic) {
        byName.remove(topic.name(), topic);
        byId.remove(topic.id());
        topic.delete();
        changed();
    }

    /** Deletes the records that are too old or too many for their topics. */
    public void retain(long now) {
        for (Topic topic : all()) {
            for (Partition partition : topic.partitions()) {
                partition.log().retain(topic.settings(), now);
                partition.changed();
            }
        }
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

package dev.wirecord.net.mock;

import dev.wirecord.type.Uuids;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/** The brokers of a cluster, their running state, and the coordinator assignments. */
public final class Cluster {

    private record Key(Coordination type, String name) {}

    private final String id = Uuids.toBase64(UUID.randomUUID());
    private final NavigableMap<Integer, Node> nodes = new TreeMap<>();
    private final NavigableMap<Integer, Node> running = new TreeMap<>();
    private final Map<Key, Integer> moved = new HashMap<>();
    private final Set<BooleanSupplier> watchers = new LinkedHashSet<>();

    private final boolean isStrict;
    private StateTopics stateTopics = StateTopics.NONE;

    /** Creates a cluster without brokers. */
    public Cluster(boolean isStrict) {
        this.isStrict = isStrict;
    }

    /** Returns whether the conveniences that differ from Kafka are turned off. */
    public boolean isStrict() {
        return isStrict;
    }

    /** Makes the leaders of internal topics the coordinators, as in Kafka. */
    public void coordinateWith(StateTopics topics) {
        stateTopics = topics;
    }

    /** Returns the topics that the coordinators depend on. */
    public StateTopics stateTopics() {
        return stateTopics;
    }

    /** Returns the cluster id. */
    public String id() {
        return id;
    }

    /** Adds or restarts a broker. */
    public void start(Node node) {
        nodes.put(node.id(), node);
        running.put(node.id(), node);
        changed();
    }

    /** Stops a broker. */
    public void stop(int broker) {
        running.remove(broker);
    }

    /** Returns the ids of all brokers, running or not, in ascending order. */
    public List<Integer> brokers() {
        return List.copyOf(nodes.keySet());
    }

    /** Returns all brokers, running or not, ordered by id. */
    public List<Node> nodes() {
        return List.copyOf(nodes.values());
    }

    /** Returns the running brokers, ordered by id. */
    public List<Node> running() {
        return List.copyOf(running.values());
    }

    /** Returns a broker if it is running. */
    public Optional<Node> running(int broker) {
        return Optional.ofNullable(running.get(broker));
    }

    /** Returns those of the given brokers that are running. */
    public List<Integer> running(List<Integer> brokers) {
        return brokers.stream().filter(running::containsKey).toList();
    }

    /** Returns the coordinator for a key; empty if none is available. */
    public Optional<Node> coordinator(Coordination type, String name) {
        Node chosen = running.get(moved.getOrDefault(new Key(type, name), -1));
        if (chosen != null || nodes.isEmpty()) {
            return Optional.ofNullable(chosen);
        }
        Optional<StatePartition> partition = stateTopics.partition(type, name);
        if (partition.isPresent()) {
            return running(partition.get().leader());
        }
        List<Integer> order = new ArrayList<>(nodes.keySet());
        // When a broker stops, only its own keys move.
        Collections.rotate(order, -Math.floorMod(name.hashCode(), order.size()));
        return order.stream().filter(running::containsKey).map(running::get).findFirst();
    }

    /** Returns whether a broker is the coordinator for a key. If not, Kafka responds with NOT_COORDINATOR. */
    public boolean isCoordinator(int broker, Coordination type, String name) {
        return coordinator(type, name).filter(node -> node.id() == broker).isPresent();
    }

    /** Returns whether the coordinator for a key can write to its internal topic. Outside strict mode it always can. */
    public boolean canWrite(Coordination type, String name) {
        return !isStrict
                || (coordinator(type, name).isPresent()
                        && stateTopics
                                .partition(type, name)
                                .filter(StatePartition::lacksReplicas)
                                .isEmpty());
    }

    /** Runs a task now, or as soon as the coordinator for a key {@linkplain #canWrite can write}. */
    public void whenWritable(Coordination type, String name, Runnable task) {
        when(() -> canWrite(type, name), task);
    }

    /** Runs a task now, or as soon as a condition on the brokers, coordinators or replicas holds. */
    public void when(BooleanSupplier condition, Runnable task) {
        watch(() -> {
            boolean holds = condition.getAsBoolean();
            if (holds) {
                task.run();
            }
            return holds;
        });
    }

    /** Calls a watcher now and after each change of the brokers, coordinators or replicas, until it returns true. */
    public void watch(BooleanSupplier watcher) {
        if (!watcher.getAsBoolean()) {
            watchers.add(watcher);
        }
    }

    /** Calls the watchers. Call it after the replicas of a partition have changed. */
    public void changed() {
        // A watcher can add others.
        for (BooleanSupplier watcher : List.copyOf(watchers)) {
            if (watchers.remove(watcher)) {
                watch(watcher);
            }
        }
    }

    /** Makes a broker the coordinator for a key, for as long as that broker is running. */
    public void moveCoordinator(Coordination type, String name, int broker) {
        moved.put(new Key(type, name), broker);
        changed();
    }

    /** Restores the default coordinator of every key. */
    public void resetCoordinators() {
        moved.clear();
    }
}

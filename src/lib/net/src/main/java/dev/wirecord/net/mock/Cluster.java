package dev.wirecord.net.mock;

import dev.wirecord.type.Uuids;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;

/** The brokers of a cluster, their running state, and the coordinator assignments. */
public final class Cluster {

    private record Key(Coordination type, String name) {}

    private final String id = Uuids.toBase64(UUID.randomUUID());
    private final NavigableMap<Integer, Node> nodes = new TreeMap<>();
    private final NavigableMap<Integer, Node> running = new TreeMap<>();
    private final Map<Key, Integer> moved = new HashMap<>();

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
        OptionalInt leader = stateTopics.leader(type, name);
        if (leader.isPresent()) {
            return running(leader.getAsInt());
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

    /** Makes a broker the coordinator for a key, for as long as that broker is running. */
    public void moveCoordinator(Coordination type, String name, int broker) {
        moved.put(new Key(type, name), broker);
    }

    /** Restores the default coordinator of every key. */
    public void resetCoordinators() {
        moved.clear();
    }
}

package dev.wirecord.net.mock;

import dev.wirecord.type.Uuids;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** The brokers of a cluster, which of them run, and who coordinates what. */
public final class Cluster {

    private record Key(Coordination type, String name) {}

    private final String id = Uuids.toBase64(UUID.randomUUID());
    private final NavigableMap<Integer, Node> nodes = new TreeMap<>();
    private final NavigableMap<Integer, Node> running = new TreeMap<>();
    private final Map<Key, Integer> moved = new HashMap<>();

    /** A cluster without brokers. */
    public Cluster() {}

    /** The name that the cluster has for clients. */
    public String id() {
        return id;
    }

    /** Adds a broker, or starts it again. */
    public void start(Node node) {
        nodes.put(node.id(), node);
        running.put(node.id(), node);
    }

    /** Stops a broker. */
    public void stop(int broker) {
        running.remove(broker);
    }

    /** The ids of all brokers, running or not, in ascending order. */
    public List<Integer> brokers() {
        return List.copyOf(nodes.keySet());
    }

    /** The brokers that run, by their ids. */
    public List<Node> running() {
        return List.copyOf(running.values());
    }

    /** A broker that runs. */
    public Optional<Node> running(int broker) {
        return Optional.ofNullable(running.get(broker));
    }

    /** Those of some brokers that run. */
    public List<Integer> running(List<Integer> brokers) {
        return brokers.stream().filter(running::containsKey).toList();
    }

    /** The broker that coordinates a group or the like; empty when none runs. */
    public Optional<Node> coordinator(Coordination type, String name) {
        Node chosen = running.get(moved.getOrDefault(new Key(type, name), -1));
        if (chosen != null || nodes.isEmpty()) {
            return Optional.ofNullable(chosen);
        }
        List<Integer> order = new ArrayList<>(nodes.keySet());
        // With one broker down, only what it coordinated moves.
        Collections.rotate(order, -Math.floorMod(name.hashCode(), order.size()));
        return order.stream().filter(running::containsKey).map(running::get).findFirst();
    }

    /** Whether a broker is the one to ask about a group or the like. If not, Kafka answers with NOT_COORDINATOR. */
    public boolean isCoordinator(int broker, Coordination type, String name) {
        return coordinator(type, name).filter(node -> node.id() == broker).isPresent();
    }

    /** Lets a broker coordinate a group or the like, for as long as it runs. */
    public void moveCoordinator(Coordination type, String name, int broker) {
        moved.put(new Key(type, name), broker);
    }

    /** Gives all groups and the like back to the brokers that had them first. */
    public void resetCoordinators() {
        moved.clear();
    }
}

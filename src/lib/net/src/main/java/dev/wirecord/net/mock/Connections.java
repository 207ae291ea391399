package dev.wirecord.net.mock;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The open client connections of a cluster, for state that ends with its connection. */
public final class Connections {

    private final Set<Connection> open = new HashSet<>();
    private final List<Consumer<Connection>> listeners = new ArrayList<>();

    /** Creates an empty set. */
    public Connections() {}

    /** Adds a connection that was accepted. */
    public void open(Connection connection) {
        open.add(connection);
    }

    /** Removes a connection and notifies the listeners, unless it is closed already. */
    public void close(Connection connection) {
        if (open.remove(connection)) {
            listeners.forEach(listener -> listener.accept(connection));
        }
    }

    /** Returns whether a connection is open. A request that a filter has delayed can outlive its connection. */
    public boolean isOpen(Connection connection) {
        return open.contains(connection);
    }

    /** Returns whether no connection is open. */
    public boolean isEmpty() {
        return open.isEmpty();
    }

    /** Returns whether any broker has a connection from a host and port. */
    public boolean hasClient(String address) {
        return open.stream().anyMatch(connection -> connection.address().equals(address));
    }

    /** Adds a listener for closed connections. */
    public void onClose(Consumer<Connection> listener) {
        listeners.add(listener);
    }
}

package dev.wirecord.net.internal.cluster;

import dev.wirecord.net.internal.transport.Acceptor;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.internal.transport.ListenerConfig;
import dev.wirecord.net.internal.transport.Transport;
import dev.wirecord.net.mock.ClusterLock;
import dev.wirecord.net.mock.Node;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * The port of one mock broker. A stopped broker keeps it bound, so that no other program can take it, and closes all
 * incoming connections.
 */
final class BrokerPort {

    private final ClusterLock lock;
    private final Acceptor acceptor;

    // Guarded by the cluster lock, so that the port and the cluster always agree on whether the broker is running.
    private final Set<Transport> clients = new HashSet<>();
    private boolean isOpen;

    /** Binds a port, which closes all connections until it is opened. */
    BrokerPort(ListenerConfig listener, Acceptor.Session session, Executor threads, ClusterLock lock)
            throws IOException {
        this.lock = lock;
        acceptor = Acceptor.start(listener, client -> serve(client, session), threads);
    }

    private void serve(Transport client, Acceptor.Session session) throws IOException {
        boolean isAccepted = lock.call(() -> isOpen && clients.add(client));
        if (!isAccepted) {
            return;
        }
        try {
            session.run(client);
        } finally {
            lock.run(() -> clients.remove(client));
        }
    }

    Endpoint address() {
        return acceptor.address();
    }

    /** Returns the node that is advertised to clients. */
    Node node(int id) {
        return new Node(id, address().host(), address().port());
    }

    void open() {
        isOpen = true;
    }

    /** Rejects new connections and returns the existing ones, for the caller to close after releasing the cluster lock. */
    List<Transport> shut() {
        isOpen = false;
        List<Transport> connected = List.copyOf(clients);
        clients.clear();
        return connected;
    }

    /** Releases the port. */
    void close() {
        acceptor.close();
    }
}

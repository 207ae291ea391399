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
 * The port of one broker of a mock. A stopped broker keeps it, as another program could take it otherwise, and ends all
 * connections that come.
 */
final class BrokerPort {

    private final ClusterLock lock;
    private final Acceptor acceptor;

    // Guarded by the cluster lock, so that the port and the cluster always agree on whether the broker is running.
    private final Set<Transport> clients = new HashSet<>();
    private boolean isOpen;

    /** Takes a port, which ends all connections at first. */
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

    /** The broker as clients are told of it. */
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

    /** Gives the port back. */
    void close() {
        acceptor.close();
    }
}

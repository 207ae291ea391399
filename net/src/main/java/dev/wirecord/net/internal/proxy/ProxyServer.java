package dev.wirecord.net.internal.proxy;

import dev.wirecord.net.internal.dispatch.ClientSocket;
import dev.wirecord.net.internal.dispatch.Dispatcher;
import dev.wirecord.net.internal.transport.ConnectionLimits;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.internal.transport.ListenerConfig;
import dev.wirecord.net.internal.transport.Transport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Owns the ports and connections of a proxy. Thread-safe. */
public final class ProxyServer {
    private final Dispatcher dispatcher;
    private final ConnectionLimits limits;
    private final @Nullable SSLContext clusterTls;
    private final ProxiedCluster cluster;
    private final ClusterDiscovery discovery;
    private final ResponseRewriter rewriter;
    private final Map<ClientSocket, UpstreamConnection> connections = new ConcurrentHashMap<>();
    private final ProxyPort bootstrap;

    /**
     * Opens the bootstrap port.
     *
     * @throws IllegalArgumentException if one of the brokers is that port
     */
    public ProxyServer(
            List<Endpoint> brokers, ListenerConfig listener, @Nullable SSLContext clusterTls, Dispatcher dispatcher) {
        this.dispatcher = dispatcher;
        this.limits = listener.limits();
        this.clusterTls = clusterTls;
        cluster = new ProxiedCluster(listener, this::serve, dispatcher.threads());
        discovery = new ClusterDiscovery(cluster);
        rewriter = new ResponseRewriter(dispatcher, cluster, discovery);
        for (Endpoint broker : brokers) {
            if (cluster.isOwn(broker)) {
                throw new IllegalArgumentException("upstream broker " + broker
                        + " is the proxy's own address; let the proxy listen on another port");
            }
        }
        bootstrap = cluster.start(brokers);
        if (listener.address().getPort() != 0) {
            discovery.start(new UpstreamConnection(bootstrap, cluster, clusterTls), dispatcher.threads());
        }
    }

    public Endpoint address() {
        return bootstrap.endpoint();
    }

    public ProxyPort broker(int id) {
        return cluster.broker(id);
    }

    private void serve(Transport transport, ProxyPort port) throws IOException {
        // The TLS handshake comes first, so that a client without a certificate holds no connection to a broker.
        ClientSocket client = new ClientSocket(transport, port.brokerId(), limits, dispatcher);
        try (UpstreamConnection broker = new UpstreamConnection(port, cluster, clusterTls)) {
            connections.put(client, broker);
            new ProxyConnection(client, broker, port, dispatcher, rewriter).serve();
        } finally {
            connections.remove(client);
        }
    }

    /** Closes all ports and connections. */
    public void close() {
        discovery.stop();
        // No port can be opened from now on.
        dispatcher.threads().shutdown();
        cluster.ports().forEach(ProxyPort::close);
        connections.values().forEach(UpstreamConnection::close);
        dispatcher.close();
    }
}

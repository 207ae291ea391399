package dev.wirecord.net.internal.proxy;

import dev.wirecord.conversation.BrokerAddress;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.internal.transport.ListenerConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The ports that stand for the brokers of a cluster. A broker gets one when it is first named, and keeps it. Thread-safe. */
final class ProxiedCluster {
    private static final int MAX_PORT = (1 << 16) - 1;

    private final ListenerConfig first;
    private final @Nullable IntUnaryOperator brokerPorts;
    private final ProxyPort.Session session;
    private final Executor threads;
    private final List<ProxyPort> all = new ArrayList<>();
    private final Map<Integer, ProxyPort> byId = new HashMap<>();

    /** The nodes that responses name without an id, such as controllers. */
    private final Map<Endpoint, ProxyPort> byAddress = new HashMap<>();

    private int nextPort;

    /**
     * Creates a cluster that binds ports upwards from the listener's, or any free ones if that is 0.
     *
     * @param brokerPorts returns the port for a node id instead, or null
     */
    ProxiedCluster(
            ListenerConfig first, @Nullable IntUnaryOperator brokerPorts, ProxyPort.Session session, Executor threads) {
        this.first = first;
        this.brokerPorts = brokerPorts;
        this.session = session;
        this.threads = threads;
        this.nextPort = first.address().getPort();
    }

    /** Opens the bootstrap port, and those of the brokers that the configuration names. */
    synchronized ProxyPort start(List<Endpoint> bootstrapServers, List<BrokerAddress> named) {
        ProxyPort bootstrap = open(OptionalInt.empty(), bootstrapServers);
        addAll(named, Set.of());
        return bootstrap;
    }

    /** Returns the port of a broker, whose address need not be known yet. */
    synchronized ProxyPort broker(int id) {
        return byId.computeIfAbsent(id, any -> open(OptionalInt.of(id), List.of()));
    }

    synchronized boolean hasPort(BrokerAddress broker) {
        return broker.nodeId() >= 0
                ? byId.containsKey(broker.nodeId())
                : byAddress.containsKey(new Endpoint(broker.host(), broker.port()));
    }

    /**
     * Opens ports in the order of node ids, because brokers list each other in no fixed order.
     *
     * @param otherIds brokers whose addresses may be unknown, because they are down
     */
    synchronized void addAll(List<BrokerAddress> brokers, Set<Integer> otherIds) {
        SortedSet<Integer> pending = new TreeSet<>(otherIds);
        for (BrokerAddress broker : brokers.stream()
                .sorted(Comparator.comparingInt(BrokerAddress::nodeId))
                .toList()) {
            SortedSet<Integer> lower = pending.headSet(broker.nodeId());
            lower.forEach(this::broker);
            lower.clear();
            replace(broker);
        }
        pending.forEach(this::broker);
    }

    /** Returns the address that clients get for a broker's own. */
    synchronized BrokerAddress replace(BrokerAddress broker) {
        Endpoint own = new Endpoint(broker.host(), broker.port());
        ProxyPort port = broker.nodeId() >= 0
                ? byId.computeIfAbsent(broker.nodeId(), id -> open(OptionalInt.of(id), List.of(own)))
                : byAddress.computeIfAbsent(own, any -> open(OptionalInt.empty(), List.of(own)));
        port.moveTo(List.of(own));
        return broker.at(port.endpoint().host(), port.endpoint().port());
    }

    private ProxyPort open(OptionalInt brokerId, List<Endpoint> upstreams) {
        if (brokerPorts != null && !all.isEmpty()) {
            // A node without an id must not take the port of a broker that joins later.
            return openAt(brokerId.isPresent() ? portOf(brokerId.getAsInt(), brokerPorts) : 0, brokerId, upstreams);
        }
        while (true) {
            try {
                ProxyPort port = openAt(nextPort, brokerId, upstreams);
                nextPort = nextPort == 0 ? 0 : nextPort + 1;
                return port;
            } catch (UncheckedIOException e) {
                // The port is in use. Only the bootstrap port must be the configured one.
                if (all.isEmpty() || nextPort == 0 || nextPort == MAX_PORT) {
                    throw e;
                }
                nextPort++;
            }
        }
    }

    private static int portOf(int brokerId, IntUnaryOperator brokerPorts) {
        int port = brokerPorts.applyAsInt(brokerId);
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException(
                    "the port of broker " + brokerId + " must be between 1 and " + MAX_PORT + ", but was " + port);
        }
        return port;
    }

    private ProxyPort openAt(int number, OptionalInt brokerId, List<Endpoint> upstreams) {
        try {
            ProxyPort port = new ProxyPort(brokerId, upstreams, first.at(number), session, threads);
            all.add(port);
            return port;
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Returns whether an address leads back to this proxy, where each connection would open another one. */
    boolean isOwn(Endpoint address) {
        boolean isOwnPort = address.port() == first.address().getPort()
                || ports().stream().anyMatch(port -> port.endpoint().port() == address.port());
        return isOwnPort && first.isReachedAt(address.host());
    }

    synchronized List<ProxyPort> ports() {
        return List.copyOf(all);
    }
}

package dev.wirecord.net.internal.proxy;

import dev.wirecord.conversation.BrokerAddress;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.internal.transport.ListenerConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.Executor;

/** The ports that stand for the brokers of a cluster. A broker gets one when it is first named, and keeps it. */
public final class ProxiedCluster {

    private static final int MAX_PORT = (1 << 16) - 1;

    private final ListenerConfig first;
    private final ProxyPort.Session session;
    private final Executor threads;
    private final List<ProxyPort> all = new ArrayList<>();
    private final Map<Integer, ProxyPort> byId = new HashMap<>();

    /** The nodes that answers name without an id, such as controllers. */
    private final Map<Endpoint, ProxyPort> byAddress = new HashMap<>();

    private int nextPort;

    /** Takes ports upwards from the listener's, or any free ones where that is 0. */
    public ProxiedCluster(ListenerConfig first, ProxyPort.Session session, Executor threads) {
        this.first = first;
        this.session = session;
        this.threads = threads;
        this.nextPort = first.address().getPort();
    }

    /** The port where clients start, which leads to any broker that answers. */
    public synchronized ProxyPort start(List<Endpoint> brokers) {
        ProxyPort start = open(OptionalInt.empty());
        start.moveTo(brokers);
        return start;
    }

    /** The port of a broker, which the proxy need not have heard of. */
    public synchronized ProxyPort broker(int id) {
        return byId.computeIfAbsent(id, any -> open(OptionalInt.of(id)));
    }

    /** The address that clients get for a broker's own. */
    public synchronized BrokerAddress replace(BrokerAddress broker) {
        Endpoint own = new Endpoint(broker.host(), broker.port());
        ProxyPort port = broker.nodeId() >= 0
                ? broker(broker.nodeId())
                : byAddress.computeIfAbsent(own, any -> open(OptionalInt.empty()));
        port.moveTo(List.of(own));
        return broker.at(port.endpoint().host(), port.endpoint().port());
    }

    private ProxyPort open(OptionalInt brokerId) {
        while (true) {
            try {
                ProxyPort port = new ProxyPort(brokerId, first.at(nextPort), session, threads);
                nextPort = nextPort == 0 ? 0 : nextPort + 1;
                all.add(port);
                return port;
            } catch (IOException e) {
                // Somebody else has it. Where clients start must be where they were told to.
                if (all.isEmpty() || nextPort == 0 || nextPort == MAX_PORT) {
                    throw new UncheckedIOException(e.getMessage(), e);
                }
                nextPort++;
            }
        }
    }

    public synchronized void close() {
        all.forEach(ProxyPort::close);
    }
}

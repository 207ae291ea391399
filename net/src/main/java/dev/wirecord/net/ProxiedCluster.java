package dev.wirecord.net;

import dev.wirecord.conversation.BrokerAddress;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.internal.transport.ListenerConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/** The ports that stand for the brokers of a cluster. A broker gets one when it is first named, and keeps it. */
final class ProxiedCluster {

    private static final int MAX_PORT = (1 << 16) - 1;

    private final ListenerConfig first;
    private final ProxiedBroker.Session session;
    private final Executor threads;
    private final List<ProxiedBroker> all = new ArrayList<>();
    private final Map<Integer, ProxiedBroker> byId = new HashMap<>();

    /** The nodes that answers name without an id, such as controllers. */
    private final Map<Endpoint, ProxiedBroker> byAddress = new HashMap<>();

    private int nextPort;

    /** Takes ports upwards from the listener's, or any free ones where that is 0. */
    ProxiedCluster(ListenerConfig first, ProxiedBroker.Session session, Executor threads) {
        this.first = first;
        this.session = session;
        this.threads = threads;
        this.nextPort = first.address().getPort();
    }

    /** The port where clients start, which leads to any broker that answers. */
    synchronized ProxiedBroker start(List<Endpoint> brokers) {
        ProxiedBroker start = open();
        start.moveTo(brokers);
        return start;
    }

    /** The port of a broker, which the proxy need not have heard of. */
    synchronized ProxiedBroker broker(int id) {
        return byId.computeIfAbsent(id, any -> open());
    }

    /** The address that clients get for a broker's own. */
    synchronized BrokerAddress replace(BrokerAddress broker) {
        Endpoint own = new Endpoint(broker.host(), broker.port());
        ProxiedBroker port =
                broker.nodeId() >= 0 ? broker(broker.nodeId()) : byAddress.computeIfAbsent(own, any -> open());
        port.moveTo(List.of(own));
        return broker.at(port.endpoint().host(), port.endpoint().port());
    }

    private ProxiedBroker open() {
        while (true) {
            try {
                ProxiedBroker port = new ProxiedBroker(first.at(nextPort), session, threads);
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

    synchronized void close() {
        all.forEach(ProxiedBroker::close);
    }
}

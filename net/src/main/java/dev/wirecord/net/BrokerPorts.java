package dev.wirecord.net;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.net.internal.transport.ListenerConfig;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.ClusterLock;
import dev.wirecord.net.mock.Node;
import dev.wirecord.net.rule.Rules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;

/** The ports of a mock's brokers, which share rules and exchanges. */
final class BrokerPorts {

    private final CodecRegistry registry = CodecRegistry.load();
    private final ExecutorService threads;
    private final Exchanges exchanges = new Exchanges(registry);
    private final Answers answers;
    private final List<BrokerPort> ports = new ArrayList<>();

    /**
     * Binds a port for each broker. Broker ids start at 1.
     *
     * @param threads serves the connections; {@link #close} shuts it down
     */
    BrokerPorts(
            MockBrokerBuilder options,
            Rules rules,
            Apis apis,
            String clusterId,
            ClusterLock lock,
            ExecutorService threads)
            throws IOException {
        this.threads = threads;
        ListenerConfig listener = options.listener();
        answers = new Answers(registry, rules);
        try {
            while (ports.size() < options.brokers()) {
                Fallback fallback = new BrokerFallback(ports.size() + 1, clusterId, apis);
                OfferedVersions offered = new OfferedVersions(
                        registry, answers, options.newLogin().apis(), fallback);
                int first = listener.address().getPort();
                ports.add(new BrokerPort(
                        listener.at(first == 0 ? 0 : first + ports.size()),
                        client -> speak(client, offered, options.newLogin(), fallback),
                        exchanges,
                        threads,
                        lock));
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private void speak(ClientSocket client, OfferedVersions offered, ServerLogin login, Fallback fallback)
            throws IOException {
        Responder responder = new Responder(client, answers, threads);
        client.serve(
                ReadLimits.DEFAULT,
                new ServerConnection(client, answers, offered, login, fallback, responder)::request);
    }

    Exchanges exchanges() {
        return exchanges;
    }

    private BrokerPort port(int broker) {
        return ports.get(broker - 1);
    }

    /** The broker as clients are told of it. */
    Node node(int broker) {
        return port(broker).node(broker);
    }

    /** Accepts connections to a broker. The caller holds the cluster lock. */
    void open(int broker) {
        port(broker).open();
    }

    /** Rejects new connections to a broker and returns the existing ones. The caller holds the cluster lock. */
    List<ClientSocket> shut(int broker) {
        return port(broker).shut();
    }

    /** The addresses of all brokers, whether they run or not. */
    String addresses() {
        return ports.stream().map(port -> port.address().toString()).collect(Collectors.joining(","));
    }

    void close() {
        ports.forEach(BrokerPort::close);
        threads.shutdownNow();
        exchanges.close(threads);
    }
}

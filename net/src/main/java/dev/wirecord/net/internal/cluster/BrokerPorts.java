package dev.wirecord.net.internal.cluster;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.net.internal.dispatch.ClientSocket;
import dev.wirecord.net.internal.dispatch.ExchangeLog;
import dev.wirecord.net.internal.dispatch.Responder;
import dev.wirecord.net.internal.dispatch.ResponseFactory;
import dev.wirecord.net.internal.server.Fallback;
import dev.wirecord.net.internal.server.OfferedVersions;
import dev.wirecord.net.internal.server.ServerAuthenticator;
import dev.wirecord.net.internal.server.ServerConnection;
import dev.wirecord.net.internal.transport.ListenerConfig;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.ClusterLock;
import dev.wirecord.net.mock.Node;
import dev.wirecord.net.rule.Rules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The ports of a mock's brokers, which share rules and exchanges. */
public final class BrokerPorts {

    private final ExecutorService threads;
    private final ExchangeLog exchanges = new ExchangeLog();
    private final ResponseFactory answers;
    private final List<BrokerPort> ports = new ArrayList<>();

    /**
     * Binds a port for each broker. Broker ids start at 1.
     *
     * @param threads serves the connections; {@link #close} shuts it down
     */
    public BrokerPorts(
            CodecRegistry registry,
            ListenerConfig listener,
            int brokers,
            Supplier<ServerAuthenticator> logins,
            Rules rules,
            Apis apis,
            String clusterId,
            ClusterLock lock,
            ExecutorService threads)
            throws IOException {
        this.threads = threads;

        answers = new ResponseFactory(registry, rules);
        try {
            while (ports.size() < brokers) {
                Fallback fallback = new BrokerFallback(ports.size() + 1, clusterId, apis);
                OfferedVersions offered =
                        new OfferedVersions(registry, answers, logins.get().apis(), fallback);
                int first = listener.address().getPort();
                ports.add(new BrokerPort(
                        listener.at(first == 0 ? 0 : first + ports.size()),
                        client -> speak(client, offered, logins.get(), fallback),
                        exchanges,
                        threads,
                        lock));
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private void speak(ClientSocket client, OfferedVersions offered, ServerAuthenticator login, Fallback fallback)
            throws IOException {
        Responder responder = new Responder(client, answers, threads);
        client.serve(
                ReadLimits.DEFAULT,
                new ServerConnection(client, answers, offered, login, fallback, responder)::request);
    }

    public ExchangeLog exchanges() {
        return exchanges;
    }

    private BrokerPort port(int broker) {
        return ports.get(broker - 1);
    }

    /** The broker as clients are told of it. */
    public Node node(int broker) {
        return port(broker).node(broker);
    }

    /** Accepts connections to a broker. The caller holds the cluster lock. */
    public void open(int broker) {
        port(broker).open();
    }

    /** Rejects new connections to a broker and returns the existing ones. The caller holds the cluster lock. */
    public List<ClientSocket> shut(int broker) {
        return port(broker).shut();
    }

    /** The addresses of all brokers, whether they run or not. */
    public String addresses() {
        return ports.stream().map(port -> port.address().toString()).collect(Collectors.joining(","));
    }

    public void close() {
        ports.forEach(BrokerPort::close);
        threads.shutdownNow();
        exchanges.close(threads);
    }
}

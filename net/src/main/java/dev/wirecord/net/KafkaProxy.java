package dev.wirecord.net;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.net.internal.dispatch.ClientSocket;
import dev.wirecord.net.internal.dispatch.Dispatcher;
import dev.wirecord.net.internal.proxy.ProxiedCluster;
import dev.wirecord.net.internal.proxy.ProxyConnection;
import dev.wirecord.net.internal.proxy.ProxyPort;
import dev.wirecord.net.internal.proxy.ResponseRewriter;
import dev.wirecord.net.internal.transport.ConnectionLimits;
import dev.wirecord.net.internal.transport.Deadline;
import dev.wirecord.net.internal.transport.Dialer;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.internal.transport.ListenerConfig;
import dev.wirecord.net.internal.transport.Threads;
import dev.wirecord.net.internal.transport.Transport;
import dev.wirecord.net.rule.Rules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Stands between clients and a cluster. Clients that start at {@link #address} stay with the proxy, as every broker has a
 * port of its own here and answers name these ports. Rules delay, answer, change or break what is said; everything else
 * passes as the bytes that came.
 *
 * <pre>{@code
 * try (KafkaProxy proxy = KafkaProxy.to("localhost:9092")) {
 *     proxy.on(ProduceRequest.class).onCall(1).fail(KafkaError.NOT_LEADER_OR_FOLLOWER);
 *     runMyClient(proxy.address());
 *     proxy.verify();
 * }
 * }</pre>
 *
 * <p>It listens on the loopback interface and speaks plaintext to both sides, unless its {@linkplain #builder options} say
 * otherwise. Logins pass through to the brokers.
 */
public final class KafkaProxy implements ScriptedBroker {

    private static final Logger LOG = System.getLogger(KafkaProxy.class.getName());

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    /** Where another broker can do it, clients get to it before they give up themselves. */
    private static final Duration FIRST_CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private final Dispatcher dispatcher = new Dispatcher(CodecRegistry.load(), Threads.named("kafka-proxy"));
    private final @Nullable SSLContext clusterTls;

    private final ConnectionLimits limits;
    private final Exchanges exchanges;

    private final ResponseRewriter relay;
    private final ProxiedCluster cluster;
    private final ProxyPort start;
    private final Map<Integer, ProxiedBroker> proxiedBrokers = new ConcurrentHashMap<>();

    KafkaProxy(List<Endpoint> brokers, ListenerConfig listener, @Nullable SSLContext clusterTls) {

        this.clusterTls = clusterTls;
        this.limits = listener.limits();
        exchanges = new Exchanges(dispatcher);
        cluster = new ProxiedCluster(listener, this::relay, dispatcher.threads());
        relay = new ResponseRewriter(dispatcher, cluster);
        start = cluster.start(brokers);
    }

    /**
     * Starts a proxy in front of a cluster.
     *
     * @param brokers the addresses of one or more of its brokers, such as {@code "localhost:9092"}, with commas between them
     * @throws IllegalArgumentException when one is not an address
     * @throws UncheckedIOException when there is no free port
     */
    public static KafkaProxy to(String brokers) {
        return builder(brokers).start();
    }

    /**
     * Begins a proxy with options; {@link KafkaProxyBuilder#start} starts it.
     *
     * @param brokers the addresses of one or more brokers of the cluster, such as {@code "localhost:9092"}, with commas
     *     between them
     * @throws IllegalArgumentException when one is not an address
     */
    public static KafkaProxyBuilder builder(String brokers) {
        return new KafkaProxyBuilder(Endpoint.parseAll(brokers));
    }

    /** Where clients start. It leads to any broker that was named and answers, even when others are made to fail. */
    @Override
    public String address() {
        return start.endpoint().toString();
    }

    /**
     * One broker of the cluster, to make it fail as a whole.
     *
     * @param id its node id. The proxy need not have heard of it yet
     */
    public ProxiedBroker broker(int id) {
        return proxiedBrokers.computeIfAbsent(id, any -> new ProxiedBroker(cluster.broker(id)));
    }

    /**
     * How many requests and answers have passed as bytes because they cannot be decoded: those of unknown APIs and versions,
     * and damaged ones that a rule or an address asked for.
     */
    public long undecoded() {
        return dispatcher.undecoded();
    }

    @Override
    public Rules rules() {
        return dispatcher.rules();
    }

    @Override
    public Exchanges exchanges() {
        return exchanges;
    }

    @Override
    public void close() {
        // Nothing new begins while the ports are closed.
        dispatcher.threads().shutdown();
        cluster.close();
        dispatcher.close();
    }

    private void relay(Transport transport, ProxyPort port) throws IOException {
        ClientSocket client = new ClientSocket(transport, port.brokerId(), limits, dispatcher);
        Transport broker = dial(port);
        try {
            new ProxyConnection(client, broker, port, dispatcher, relay).serve();
        } finally {
            broker.close();
        }
    }

    private Transport dial(ProxyPort broker) throws IOException {
        IOException failure = new IOException("Nobody has said yet where this broker is.");
        List<Endpoint> choice = broker.upstreams();
        for (int i = 0; i < choice.size(); i++) {
            Endpoint own = choice.get(i);
            boolean isLast = i == choice.size() - 1;
            try {
                Transport upstream =
                        Dialer.dial(own, clusterTls, Deadline.in(isLast ? CONNECT_TIMEOUT : FIRST_CONNECT_TIMEOUT));
                broker.prefer(own);
                return upstream;
            } catch (IOException e) {
                LOG.log(Level.WARNING, e.getMessage());
                failure = e;
            }
        }
        throw failure;
    }
}

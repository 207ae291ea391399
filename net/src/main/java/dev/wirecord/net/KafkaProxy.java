package dev.wirecord.net;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.net.internal.dispatch.Dispatcher;
import dev.wirecord.net.internal.dispatch.PipelineConfig;
import dev.wirecord.net.internal.proxy.ProxyServer;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.internal.transport.ListenerConfig;
import dev.wirecord.net.internal.transport.Threads;
import dev.wirecord.net.rule.Rules;
import java.io.UncheckedIOException;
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

    private final Dispatcher dispatcher;
    private final Exchanges exchanges;
    private final ProxyServer server;
    private final Map<Integer, ProxiedBroker> proxiedBrokers = new ConcurrentHashMap<>();

    KafkaProxy(
            List<Endpoint> brokers,
            ListenerConfig listener,
            @Nullable SSLContext clusterTls,
            CodecRegistry registry,
            PipelineConfig pipeline) {
        dispatcher = new Dispatcher(registry, pipeline, Threads.named("kafka-proxy"));
        exchanges = new Exchanges(dispatcher);
        server = new ProxyServer(brokers, listener, clusterTls, dispatcher);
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
        return server.address().toString();
    }

    /**
     * One broker of the cluster, to make it fail as a whole.
     *
     * @param id its node id. The proxy need not have heard of it yet
     */
    public ProxiedBroker broker(int id) {
        return proxiedBrokers.computeIfAbsent(id, any -> new ProxiedBroker(server.broker(id)));
    }

    /**
     * Returns how many exchanges could not be decoded: those of unknown APIs and versions, and
     * malformed ones that a rule or an address needed.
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

    /** Closes all connections, after forwarding the acks=0 requests that have arrived. Forwarding stops after 5 seconds. */
    @Override
    public void close() {
        server.close();
    }
}

package dev.wirecord.net;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.RequestMetrics;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.dispatch.PipelineConfig;
import dev.wirecord.net.internal.transport.ConnectionLimits;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.internal.transport.ListenerConfig;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The options of a {@link KafkaProxy}.
 *
 * <pre>{@code
 * KafkaProxy proxy = KafkaProxy.builder("kafka.example.com:9093")
 *         .clusterTls(SSLContext.getDefault())
 *         .address(new InetSocketAddress("0.0.0.0", 19092))
 *         .advertisedHost("host.docker.internal")
 *         .start();
 * }</pre>
 */
public final class KafkaProxyBuilder {

    private final List<Endpoint> brokers;
    private InetSocketAddress address = ListenerConfig.LOCAL.address();
    private @Nullable String advertisedHost;
    private @Nullable SSLContext tls;
    private boolean wantsCertificates;
    private @Nullable SSLContext clusterTls;
    private @Nullable CodecRegistry registry;
    private PipelineConfig pipeline = PipelineConfig.DEFAULT;
    private ConnectionLimits limits = ConnectionLimits.DEFAULT.withMaxRequestBytes(Catalog.LIMITS.maxFrameBytes());

    KafkaProxyBuilder(List<Endpoint> brokers) {
        this.brokers = brokers;
    }

    /**
     * Where clients start. The brokers get the ports above it, each the next free one. By default, and where the port is 0, all
     * are free ports of the loopback interface.
     */
    public KafkaProxyBuilder address(InetSocketAddress newAddress) {
        address = Objects.requireNonNull(newAddress, "address");
        return this;
    }

    /** The host that clients are told, if they reach the proxy by another one, such as those in containers. */
    public KafkaProxyBuilder advertisedHost(String host) {
        advertisedHost = Objects.requireNonNull(host, "host");
        return this;
    }

    /** Speaks TLS with clients, with the certificate that the context has. */
    public KafkaProxyBuilder tls(SSLContext context) {
        tls = Objects.requireNonNull(context, "context");
        return this;
    }

    /** Lets in only clients with a certificate that the context of {@link #tls} trusts. */
    public KafkaProxyBuilder requireClientCertificates() {
        wantsCertificates = true;
        return this;
    }

    /**
     * Speaks TLS with the cluster. The context says which certificates it trusts, and has that of the proxy if the brokers want
     * one; clients' own stay with the proxy.
     */
    public KafkaProxyBuilder clusterTls(SSLContext context) {
        clusterTls = Objects.requireNonNull(context, "context");
        return this;
    }

    /**
     * Sets the codecs for rules and exchanges; by default {@linkplain CodecRegistry#load() all that are found}. Kafka's own are
     * used for the APIs that the registry lacks.
     */
    public KafkaProxyBuilder registry(CodecRegistry newRegistry) {
        registry = Catalog.complete(Objects.requireNonNull(newRegistry, "registry"));
        return this;
    }

    /**
     * Sets the maximum size of a request; 1 GiB by default. A larger request closes its connection.
     *
     * @throws IllegalArgumentException if the size is negative
     */
    public KafkaProxyBuilder maxRequestBytes(int bytes) {
        limits = limits.withMaxRequestBytes(bytes);
        return this;
    }

    /**
     * Sets the maximum number of client connections over all ports; unlimited by default. Further ones are closed at once.
     *
     * @throws IllegalArgumentException if the count is not positive
     */
    public KafkaProxyBuilder maxConnections(int count) {
        limits = limits.withMaxConnections(count);
        return this;
    }

    /**
     * Sets how many requests of one connection are handled concurrently; 1000 by default. With 1, a request is read only after
     * the previous one has completed and its response was sent, also with {@code answerLater}.
     *
     * @throws IllegalArgumentException if the count is not positive
     */
    public KafkaProxyBuilder maxInFlightRequests(int count) {
        limits = limits.withMaxInFlightRequests(count);
        return this;
    }

    /**
     * Closes connections on which no bytes move for this long, including those of clients that do not read their responses.
     * By default only the brokers' timeout applies.
     *
     * @throws IllegalArgumentException if the timeout is shorter than 1 ms
     */
    public KafkaProxyBuilder idleTimeout(Duration timeout) {
        limits = limits.withIdleTimeout(timeout);
        return this;
    }

    /**
     * Adds a filter after those added so far. Filters come before the rules. With any filter, responses are not streamed, and
     * a connection has at most 16 requests in flight.
     */
    public KafkaProxyBuilder filter(Filter filter) {
        pipeline = pipeline.withFilter(filter);
        return this;
    }

    /**
     * Limits the time that the filters spend on one request and its response; 30 seconds by default.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    public KafkaProxyBuilder filterTimeout(Duration timeout) {
        pipeline = pipeline.withFilterTimeout(timeout);
        return this;
    }

    /** Adds a listener that gets the metrics of each finished request. It must be thread-safe, and its connection waits for it. */
    public KafkaProxyBuilder metrics(Consumer<? super RequestMetrics> listener) {
        pipeline = pipeline.withMetrics(listener);
        return this;
    }

    /** Sets whether {@link Exchanges} keeps the latest exchanges; true by default. Its listeners and recordings work either way. */
    public KafkaProxyBuilder history(boolean keepsExchanges) {
        pipeline = pipeline.withHistory(keepsExchanges);
        return this;
    }

    /**
     * Starts the proxy. On a fixed port it fetches Metadata in the background; otherwise it connects to the cluster when
     * the first client does.
     *
     * @throws IllegalArgumentException if an upstream address is that of the proxy itself
     * @throws IllegalStateException when clients need certificates, and the proxy does not speak TLS with them
     * @throws UncheckedIOException when nobody can listen on that address
     */
    public KafkaProxy start() {
        ListenerConfig listener = new ListenerConfig(address, advertisedHost, 0, tls, wantsCertificates, limits);
        return new KafkaProxy(
                brokers, listener, clusterTls, registry == null ? CodecRegistry.load() : registry, pipeline);
    }
}

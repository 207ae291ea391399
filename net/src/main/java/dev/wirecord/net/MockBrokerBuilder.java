package dev.wirecord.net;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.RequestMetrics;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.dispatch.PipelineConfig;
import dev.wirecord.net.internal.server.ServerAuthenticator;
import dev.wirecord.net.internal.transport.ConnectionLimits;
import dev.wirecord.net.internal.transport.ListenerConfig;
import dev.wirecord.net.mock.topic.PartitionListing;
import dev.wirecord.net.mock.topic.Placement;
import dev.wirecord.net.sasl.SaslUsers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The options of a {@link MockBroker}.
 *
 * <pre>{@code
 * MockBroker kafka = MockBroker.builder().brokers(3).start();
 * }</pre>
 */
public final class MockBrokerBuilder {

    private int brokers = 1;
    private int partitions = 1;
    private boolean createsOnDemand = true;
    private long maxStoredBytes = 256 * 1024 * 1024;

    private InetSocketAddress address = ListenerConfig.LOCAL.address();
    private @Nullable String advertisedHost;
    private @Nullable SSLContext tls;
    private boolean wantsCertificates;
    private @Nullable SaslUsers users;
    private @Nullable CodecRegistry registry;
    private PipelineConfig pipeline = PipelineConfig.DEFAULT;
    private ConnectionLimits limits = ConnectionLimits.DEFAULT;

    MockBrokerBuilder() {}

    int brokers() {
        return brokers;
    }

    int partitions() {
        return partitions;
    }

    boolean createsOnDemand() {
        return createsOnDemand;
    }

    long maxStoredBytes() {
        return maxStoredBytes;
    }

    CodecRegistry registry() {
        return registry == null ? CodecRegistry.load() : registry;
    }

    PipelineConfig pipeline() {
        return pipeline;
    }

    ListenerConfig listener() {
        return new ListenerConfig(address, advertisedHost, 0, tls, wantsCertificates, limits);
    }

    Supplier<ServerAuthenticator> authenticators() {
        // Copied, because the builder can be changed and reused while the mock runs.
        SaslUsers current = users;
        return () -> new ServerAuthenticator(current, Duration.ZERO);
    }

    /** What clients speak with the brokers, in Kafka's words. */
    String protocol() {
        return (users == null ? "" : "SASL_") + (tls == null ? "PLAINTEXT" : "SSL");
    }

    /** What brokers of Kafka would have been started with to be like this cluster. */
    Map<String, String> brokerOptions() {
        return Map.of(
                "auto.create.topics.enable",
                String.valueOf(createsOnDemand),
                "default.replication.factor",
                String.valueOf(Placement.usualReplicas(brokers)),
                "log.dirs",
                PartitionListing.FOLDER,
                "num.partitions",
                String.valueOf(partitions),
                "sasl.enabled.mechanisms",
                users == null ? "" : String.join(",", users.mechanisms()),
                "ssl.client.auth",
                wantsCertificates ? "required" : "none");
    }

    /** How many brokers the cluster has; 1 by default. Their ids count from 1. */
    public MockBrokerBuilder brokers(int count) {
        brokers = requirePositive(count, "brokers");
        return this;
    }

    /** How many partitions a topic has when its creator does not say; 1 by default. */
    public MockBrokerBuilder partitions(int count) {
        partitions = requirePositive(count, "partitions");
        return this;
    }

    /** Whether clients create topics by using them. They do by default, as with Kafka. */
    public MockBrokerBuilder autoCreateTopics(boolean enabled) {
        createsOnDemand = enabled;
        return this;
    }

    /**
     * How many bytes all topics may have together; 256 MiB by default. Beyond that producers get POLICY_VIOLATION, and fail at
     * once.
     */
    public MockBrokerBuilder maxStoredBytes(long bytes) {
        if (bytes < 0) {
            throw new IllegalArgumentException("Nothing has " + bytes + " bytes.");
        }
        maxStoredBytes = bytes;
        return this;
    }

    /**
     * Where the first broker listens. The others have the ports after it, or free ones where it is 0. By default all have free
     * ports of the loopback interface.
     */
    public MockBrokerBuilder address(InetSocketAddress newAddress) {
        address = Objects.requireNonNull(newAddress, "address");
        return this;
    }

    /** The host that clients are told, for those that reach it by another name, such as clients in containers. */
    public MockBrokerBuilder advertisedHost(String host) {
        advertisedHost = Objects.requireNonNull(host, "host");
        return this;
    }

    /** Speaks TLS, with the certificate that the context has. */
    public MockBrokerBuilder tls(SSLContext context) {
        tls = Objects.requireNonNull(context, "context");
        return this;
    }

    /** Lets in only clients with a certificate that the context of {@link #tls} trusts. */
    public MockBrokerBuilder requireClientCertificates() {
        wantsCertificates = true;
        return this;
    }

    /** Lets in only these users. Without this, nobody has to log in. */
    public MockBrokerBuilder sasl(SaslUsers newUsers) {
        users = Objects.requireNonNull(newUsers, "users");
        return this;
    }

    /**
     * Sets the codecs for rules and exchanges; by default {@linkplain CodecRegistry#load() all that are found}. Kafka's own are
     * used for the APIs that the registry lacks. For built-in handling, a message that the registry replaces is
     * converted to Kafka's in the nearest version that Kafka has.
     */
    public MockBrokerBuilder registry(CodecRegistry newRegistry) {
        registry = Catalog.complete(Objects.requireNonNull(newRegistry, "registry"));
        return this;
    }

    /**
     * Sets the maximum size of a request; 100 MiB by default. A larger request closes its connection.
     *
     * @throws IllegalArgumentException if the size is negative
     */
    public MockBrokerBuilder maxRequestBytes(int bytes) {
        limits = limits.withMaxRequestBytes(bytes);
        return this;
    }

    /**
     * Sets the maximum number of client connections over all brokers; unlimited by default. Further ones are closed at once.
     *
     * @throws IllegalArgumentException if the count is not positive
     */
    public MockBrokerBuilder maxConnections(int count) {
        limits = limits.withMaxConnections(count);
        return this;
    }

    /**
     * Sets how many requests of one connection are handled concurrently; 1000 by default. With 1, a request is read only after
     * the previous one has completed and its response was sent, also with {@code answerLater}.
     *
     * @throws IllegalArgumentException if the count is not positive
     */
    public MockBrokerBuilder maxInFlightRequests(int count) {
        limits = limits.withMaxInFlightRequests(count);
        return this;
    }

    /**
     * Closes connections on which no bytes move for this long, including those of clients that do not read their responses.
     * There is no timeout by default.
     *
     * @throws IllegalArgumentException if the timeout is shorter than 1 ms
     */
    public MockBrokerBuilder idleTimeout(Duration timeout) {
        limits = limits.withIdleTimeout(timeout);
        return this;
    }

    private static int requirePositive(int count, String what) {
        if (count < 1) {
            throw new IllegalArgumentException("There are at least 1 " + what + ", and this is " + count + ".");
        }
        return count;
    }

    /**
     * Adds a filter after those added so far. Filters come after authentication and before the rules. With any filter, a
     * connection has at most 16 requests in flight.
     */
    public MockBrokerBuilder filter(Filter filter) {
        pipeline = pipeline.withFilter(filter);
        return this;
    }

    /**
     * Limits the time that the filters spend on one request and its response; 30 seconds by default.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    public MockBrokerBuilder filterTimeout(Duration timeout) {
        pipeline = pipeline.withFilterTimeout(timeout);
        return this;
    }

    /** Adds a listener that gets the metrics of each finished request. It must be thread-safe, and its connection waits for it. */
    public MockBrokerBuilder metrics(Consumer<? super RequestMetrics> listener) {
        pipeline = pipeline.withMetrics(listener);
        return this;
    }

    /** Sets whether {@link Exchanges} keeps the latest exchanges; true by default. Its listeners and recordings work either way. */
    public MockBrokerBuilder history(boolean keepsExchanges) {
        pipeline = pipeline.withHistory(keepsExchanges);
        return this;
    }

    /**
     * Starts the cluster.
     *
     * @throws IllegalStateException when clients need certificates, and the cluster does not speak TLS
     * @throws UncheckedIOException when nobody can listen there
     */
    public MockBroker start() {
        try {
            return new MockBroker(this);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }
}

package dev.wirecord.net.internal.proxy;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.BrokerAddress;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.DescribeClusterRequest;
import dev.wirecord.kafka.DescribeClusterRequestBuilder;
import dev.wirecord.kafka.DescribeClusterResponse.DescribeClusterBroker;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.Monitors;
import dev.wirecord.net.internal.authentication.ClientAuthenticator;
import dev.wirecord.net.internal.limits.SafeLogger;
import dev.wirecord.net.sasl.SaslLogin;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import javax.security.sasl.AuthenticationException;
import org.jspecify.annotations.Nullable;

/**
 * Lists the brokers when a proxy starts, so that clients from before a restart find their ports open again. The list includes
 * brokers that are down, which would otherwise shift the ports of all higher node ids. It retries until it succeeds, or finds
 * that the cluster requires credentials that the proxy does not have.
 */
final class ClusterDiscovery {
    private static final Logger LOG = SafeLogger.of(ClusterDiscovery.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The first version that lists fenced brokers (KIP-1073, Kafka 4.0). */
    private static final int DESCRIBE_CLUSTER_VERSION = 2;

    private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);

    private final ProxiedCluster cluster;
    private final @Nullable SaslLogin login;
    private final Executor threads;

    // Guarded by this.
    private boolean isActive;
    private @Nullable UpstreamConnection running;
    private long finishedAttempts;

    /** The backoff is skipped until this many attempts have finished, because a client waits. */
    private long awaitedAttempts;

    /** The consecutive attempts in which a broker with SASL support closed the connection after ApiVersions. */
    private int rejections;

    ClusterDiscovery(ProxiedCluster cluster, @Nullable SaslLogin login, Executor threads) {
        this.cluster = cluster;
        this.login = login;
        this.threads = threads;
    }

    /**
     * Starts the attempts in the background.
     *
     * @param connections creates a connection that logs its failures at a level
     */
    synchronized void start(Function<Level, UpstreamConnection> connections) {
        isActive = true;
        threads.execute(() -> {
            try {
                run(connections);
            } catch (RejectedExecutionException e) {
                LOG.log(Level.DEBUG, "The proxy was closed during the discovery", e);
            } catch (IllegalArgumentException e) {
                LOG.log(Level.WARNING, e.getMessage());
            } finally {
                stop();
            }
        });
    }

    private void run(Function<Level, UpstreamConnection> connections) {
        Level level = Level.WARNING;
        long backoffNanos = FIRST_BACKOFF.toNanos();
        while (true) {
            try (UpstreamConnection broker = connections.apply(level)) {
                if (begin(broker)) {
                    attempt(broker);
                    LOG.log(level == Level.WARNING ? Level.DEBUG : Level.INFO, "Opened the ports of the brokers");
                }
                return;
            } catch (IOException | UncheckedIOException | KafkaCodecException e) {
                if (e instanceof AuthenticationException) {
                    // Rapid retries of rejected credentials can lock the account.
                    backoffNanos = MAX_BACKOFF.toNanos();
                }
                // A broker that shuts down also closes the connection, but does not accept the next one.
                if (rejections > 1) {
                    LOG.log(
                            Level.WARNING,
                            "Cannot open the ports of the brokers, because the cluster requires SASL authentication. They stay"
                                    + " closed until a client uses the bootstrap address, which running Java clients before 4.0"
                                    + " never do. Name the brokers with KafkaProxyBuilder.broker(nodeId, address)");
                    return;
                }
                if (rejections == 0 && isActive()) {
                    LOG.log(
                            level,
                            "Cannot open the ports of the brokers, retrying in the background: " + e.getMessage());
                    level = Level.DEBUG;
                }
            }
            if (!backOff(backoffNanos)) {
                return;
            }
            backoffNanos = Math.min(2 * backoffNanos, MAX_BACKOFF.toNanos());
        }
    }

    private void attempt(UpstreamConnection broker) throws IOException {
        int earlierRejections = rejections;
        rejections = 0;
        broker.connect();
        ByteBuffer apiVersions = UpstreamConnection.encode(new ApiVersionsRequestBuilder().build(), 0);
        Optional<ByteBuffer> probed = broker.probe(apiVersions);
        ByteBuffer frame = probed.isPresent() ? probed.get() : broker.call(apiVersions, TIMEOUT);
        ApiVersionsResponse offer = (ApiVersionsResponse)
                Catalog.FRAMES.decodeResponse(frame, ApiKeys.API_VERSIONS, 0).body();
        if (offer.errorCode() == 0 && !offers(offer, ApiKeys.METADATA)) {
            // A service that has only custom APIs names no brokers.
            return;
        }
        try {
            discover(broker, offer);
        } catch (EOFException | SocketException | SSLException e) {
            if (login == null && isActive() && offers(offer, ApiKeys.SASL_HANDSHAKE)) {
                rejections = earlierRejections + 1;
            }
            throw e;
        }
    }

    private static boolean offers(ApiVersionsResponse offer, int apiKey) {
        return offer.apiKeys().stream().anyMatch(api -> api.apiKey() == apiKey);
    }

    private void discover(UpstreamConnection broker, ApiVersionsResponse offer) throws IOException {
        if (login != null) {
            authenticate(broker, login);
        }
        boolean listsFenced = offer.apiKeys().stream()
                .anyMatch(api ->
                        api.apiKey() == ApiKeys.DESCRIBE_CLUSTER && api.maxVersion() >= DESCRIBE_CLUSTER_VERSION);
        List<DescribeClusterBroker> registered = listsFenced ? registeredBrokers(broker) : List.of();
        // All topics can be megabytes, so they are listed only if a broker may be down.
        boolean areAllUp = !registered.isEmpty() && registered.stream().noneMatch(DescribeClusterBroker::isFenced);
        MetadataRequest request =
                new MetadataRequestBuilder().topics(areAllUp ? List.of() : null).build();
        int version = Catalog.REGISTRY
                .negotiate(offer.apiKeys().stream()
                        .map(api -> new ApiVersionRange(api.apiKey(), api.minVersion(), api.maxVersion()))
                        .toList())
                .bestFor(request);
        MetadataResponse metadata = broker.call(request, version, TIMEOUT);
        if (metadata.brokers().isEmpty()) {
            throw new IOException("the cluster lists no brokers yet");
        }
        openPorts(registered, metadata);
    }

    private void openPorts(List<DescribeClusterBroker> registered, MetadataResponse metadata) {
        Set<Integer> replicas = new HashSet<>();
        metadata.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> replicas.addAll(partition.replicaNodes())));
        replicas.removeIf(id -> id < 0);

        List<BrokerAddress> brokers = new ArrayList<>();
        for (DescribeClusterBroker each : registered) {
            // A decommissioned broker often stays registered. Unlike one that is down, it has no replicas.
            if (replicas.isEmpty() || replicas.contains(each.brokerId())) {
                brokers.add(new BrokerAddress(each.brokerId(), each.host(), each.port()));
            }
        }
        // Last, so that these addresses replace the others.
        metadata.brokers().forEach(each -> brokers.add(new BrokerAddress(each.nodeId(), each.host(), each.port())));
        cluster.addAll(brokers, replicas);
    }

    /** Returns no brokers after a failure, so that those of the Metadata response still get their ports. */
    private static List<DescribeClusterBroker> registeredBrokers(UpstreamConnection broker) {
        try {
            DescribeClusterRequest request = new DescribeClusterRequestBuilder()
                    .includeFencedBrokers(true)
                    .build();
            return List.copyOf(
                    broker.call(request, DESCRIBE_CLUSTER_VERSION, TIMEOUT).brokers());
        } catch (IOException | KafkaCodecException e) {
            LOG.log(Level.DEBUG, "Cannot describe the cluster at start", e);
            return List.of();
        }
    }

    private static void authenticate(UpstreamConnection broker, SaslLogin login) throws IOException {
        try (ClientAuthenticator client = new ClientAuthenticator(login, broker.host(), broker.toString())) {
            Optional<SaslAuthenticateRequest> request =
                    client.next(broker.call(client.handshake(), ClientAuthenticator.HANDSHAKE_VERSION, TIMEOUT));
            while (request.isPresent()) {
                request = client.next(broker.call(request.get(), 0, TIMEOUT));
            }
        }
    }

    /**
     * Waits briefly for the discovery, so that a response that names only some brokers does not give them other brokers' ports.
     * An attempt that is running may have started while the cluster was down, so it also waits for the next one.
     */
    synchronized void await() {
        long last = finishedAttempts + (running == null ? 1 : 2);
        awaitedAttempts = Math.max(awaitedAttempts, last);
        notifyAll();
        while (isActive && finishedAttempts < last) {
            long before = finishedAttempts;
            if (!Monitors.await(this, () -> !isActive || finishedAttempts > before, TIMEOUT.toNanos())) {
                return;
            }
        }
    }

    private synchronized boolean isActive() {
        return isActive;
    }

    /** Registers an attempt, and returns false if the discovery has stopped. */
    private synchronized boolean begin(UpstreamConnection broker) {
        running = broker;
        return isActive;
    }

    /** Waits after a failed attempt, and returns false if the discovery has stopped. */
    private synchronized boolean backOff(long nanos) {
        running = null;
        finishedAttempts++;
        notifyAll();
        Monitors.await(this, () -> !isActive || finishedAttempts < awaitedAttempts, nanos);
        return isActive && !Thread.currentThread().isInterrupted();
    }

    synchronized void stop() {
        isActive = false;
        if (running != null) {
            running.close();
            running = null;
        }
        notifyAll();
    }
}

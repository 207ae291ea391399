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
import dev.wirecord.net.sasl.SaslLogin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lists the brokers when a proxy starts, so that clients from before a restart find their ports open again. The list includes
 * brokers that are down, which would otherwise shift the ports of all higher node ids.
 */
final class ClusterDiscovery {
    private static final Logger LOG = System.getLogger(ClusterDiscovery.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The first version that lists fenced brokers (KIP-1073, Kafka 4.0). */
    private static final int DESCRIBE_CLUSTER_VERSION = 2;

    private final ProxiedCluster cluster;
    private final @Nullable SaslLogin login;
    private final Executor threads;
    private @Nullable UpstreamConnection running;

    /** Connects for a second attempt. Null unless the first is still to reach a broker, or has failed to. */
    private @Nullable Supplier<UpstreamConnection> retry;

    ClusterDiscovery(ProxiedCluster cluster, @Nullable SaslLogin login, Executor threads) {
        this.cluster = cluster;
        this.login = login;
        this.threads = threads;
    }

    synchronized void start(Supplier<UpstreamConnection> connections) {
        retry = connections;
        launch(connections.get());
    }

    private synchronized void launch(UpstreamConnection broker) {
        threads.execute(() -> run(broker));
        running = broker;
    }

    private void run(UpstreamConnection broker) {
        try {
            broker.connect();
            discover(broker);
        } catch (IOException | KafkaCodecException | RejectedExecutionException e) {
            // Expected if only clients have credentials. The first client's Metadata response opens the ports instead.
            LOG.log(Level.DEBUG, "Cannot fetch Metadata at start", e);
        } catch (UncheckedIOException | IllegalArgumentException e) {
            LOG.log(Level.WARNING, e.getMessage());
        } finally {
            end();
        }
    }

    private void discover(UpstreamConnection broker) throws IOException {
        ByteBuffer apiVersions = UpstreamConnection.encode(new ApiVersionsRequestBuilder().build(), 0);
        Optional<ByteBuffer> probed = broker.probe(apiVersions);
        ByteBuffer frame = probed.isPresent() ? probed.get() : broker.call(apiVersions, TIMEOUT);
        ApiVersionsResponse offer = (ApiVersionsResponse)
                Catalog.FRAMES.decodeResponse(frame, ApiKeys.API_VERSIONS, 0).body();
        cancelRetry();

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
        openPorts(registered, broker.call(request, version, TIMEOUT));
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
     * Repeats it once if the cluster was down at start.
     */
    synchronized void await() {
        while (Monitors.await(this, () -> running == null, TIMEOUT.toNanos()) && retry != null) {
            Supplier<UpstreamConnection> connections = retry;
            retry = null;
            launch(connections.get());
        }
    }

    private synchronized void cancelRetry() {
        retry = null;
    }

    synchronized void stop() {
        cancelRetry();
        end();
    }

    private synchronized void end() {
        if (running != null) {
            running.close();
            running = null;
            notifyAll();
        }
    }
}

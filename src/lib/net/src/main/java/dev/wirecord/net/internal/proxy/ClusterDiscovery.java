package dev.wirecord.net.internal.proxy;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.BrokerAddress;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Fetches Metadata when a proxy starts, so that clients from before a restart find the brokers' ports open again. */
final class ClusterDiscovery {
    private static final Logger LOG = System.getLogger(ClusterDiscovery.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ProxiedCluster cluster;
    private final @Nullable SaslLogin login;
    private @Nullable UpstreamConnection running;

    ClusterDiscovery(ProxiedCluster cluster, @Nullable SaslLogin login) {
        this.cluster = cluster;
        this.login = login;
    }

    synchronized void start(UpstreamConnection broker, Executor threads) {
        running = broker;
        threads.execute(() -> run(broker));
    }

    private void run(UpstreamConnection broker) {
        try {
            broker.connect();
            cluster.addAll(fetchBrokers(broker));
        } catch (IOException | KafkaCodecException | RejectedExecutionException e) {
            // Expected if only clients have credentials. The first client's Metadata response opens the ports instead.
            LOG.log(Level.DEBUG, "Cannot fetch Metadata at start", e);
        } catch (UncheckedIOException e) {
            LOG.log(Level.WARNING, e.getMessage());
        } finally {
            stop();
        }
    }

    private List<BrokerAddress> fetchBrokers(UpstreamConnection broker) throws IOException {
        ByteBuffer apiVersions = UpstreamConnection.encode(new ApiVersionsRequestBuilder().build(), 0);
        Optional<ByteBuffer> probed = broker.probe(apiVersions);
        ByteBuffer frame = probed.isPresent() ? probed.get() : broker.call(apiVersions, TIMEOUT);
        ApiVersionsResponse offer = (ApiVersionsResponse)
                Catalog.FRAMES.decodeResponse(frame, ApiKeys.API_VERSIONS, 0).body();

        if (login != null) {
            authenticate(broker, login);
        }
        MetadataRequest request = new MetadataRequestBuilder().topics(List.of()).build();
        int version = Catalog.REGISTRY
                .negotiate(offer.apiKeys().stream()
                        .map(api -> new ApiVersionRange(api.apiKey(), api.minVersion(), api.maxVersion()))
                        .toList())
                .bestFor(request);
        return broker.call(request, version, TIMEOUT).brokers().stream()
                .map(each -> new BrokerAddress(each.nodeId(), each.host(), each.port()))
                .toList();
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

    /** Waits briefly for the discovery, so that a response that names a single broker does not give it another one's port. */
    synchronized void await() {
        Monitors.await(this, () -> running == null, TIMEOUT.toNanos());
    }

    synchronized void stop() {
        if (running != null) {
            running.close();
            running = null;
            notifyAll();
        }
    }
}

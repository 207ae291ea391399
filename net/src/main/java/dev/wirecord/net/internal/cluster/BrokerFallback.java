package dev.wirecord.net.internal.cluster;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.dispatch.Dispatcher;
import dev.wirecord.net.internal.dispatch.Request;
import dev.wirecord.net.internal.dispatch.Response;
import dev.wirecord.net.internal.server.Fallback;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.Refusal;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One broker of a mock, below its rules. */
final class BrokerFallback implements Fallback {

    private static final Logger LOG = System.getLogger(BrokerFallback.class.getName());

    /** What clients ask for before they use the second version of transactions (KIP-890). */
    private static final Map<String, Integer> FEATURES = Map.of("transaction.version", 2);

    /** What clients and their versions may be called (KIP-511). */
    private static final Pattern SOFTWARE = Pattern.compile("[a-zA-Z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?");

    private static final int FIRST_WITH_SOFTWARE = 3;

    private final int broker;
    private final String clusterId;
    private final Apis apis;
    private final Dispatcher dispatcher;
    private final Map<Integer, Versions> versions;

    BrokerFallback(int broker, String clusterId, Apis apis, Dispatcher dispatcher) {
        this.broker = broker;
        this.clusterId = clusterId;
        this.apis = apis;
        this.dispatcher = dispatcher;
        this.versions = apis.types().stream()
                .map(dispatcher.registry()::codec)
                .collect(Collectors.toMap(MessageCodec::apiKey, codec -> stable(codec.schema())));
    }

    /** Returns the versions of an API without an unstable one, which brokers do not offer either. */
    private static Versions stable(MessageSchema request) {
        Versions all = request.versions();
        return request.latestVersionUnstable() ? Versions.range(all.lowest(), all.highest() - 1) : all;
    }

    @Override
    public Map<Integer, Versions> versions() {
        return versions;
    }

    @Override
    public Map<String, Integer> features() {
        return FEATURES;
    }

    @Override
    public KafkaError check(Exchange exchange) {
        ApiVersionsRequest request =
                (ApiVersionsRequest) exchange.request(Catalog.FRAMES).body();
        boolean isNamed = exchange.id().apiVersion() < FIRST_WITH_SOFTWARE
                || (SOFTWARE.matcher(request.clientSoftwareName()).matches()
                        && SOFTWARE.matcher(request.clientSoftwareVersion()).matches());
        boolean knowsCluster = request.clusterId() != null;
        if (!isNamed || knowsCluster != (request.nodeId() != -1)) {
            return KafkaError.INVALID_REQUEST;
        }
        // A client that means another cluster or broker has to start anew from its bootstrap servers (KIP-1242).
        return knowsCluster && !(clusterId.equals(request.clusterId()) && request.nodeId() == broker)
                ? KafkaError.REBOOTSTRAP_REQUIRED
                : KafkaError.NONE;
    }

    @Override
    public CompletionStage<Response> handle(Request request) throws IOException {
        if (!serves(request.id().apiKey())) {
            return Fallback.NONE.handle(request);
        }
        RequestFrame<?> decoded = request.decode();
        String clientId = Objects.requireNonNullElse(decoded.header().clientId(), "");
        Caller caller = new Caller(
                broker, request.id().apiVersion(), clientId, request.exchange().client());
        try {
            return apis.handle(decoded.body(), caller).orElseThrow().thenApply(Response.Body::new);
        } catch (Refusal e) {
            LOG.log(Level.DEBUG, "Rejected " + request, e);
            return dispatcher.responses().error(request, e.error()).now();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}

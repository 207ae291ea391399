package dev.wirecord.net.internal.cluster;

import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.server.Fallback;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Caller;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** One broker of a mock, below its rules. */
final class BrokerFallback implements Fallback {

    /** What clients ask for before they use the second version of transactions (KIP-890). */
    private static final Map<String, Integer> FEATURES = Map.of("transaction.version", 2);

    /** What clients and their versions may be called (KIP-511). */
    private static final Pattern SOFTWARE = Pattern.compile("[a-zA-Z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?");

    private static final int FIRST_WITH_SOFTWARE = 3;

    private final int broker;
    private final String clusterId;
    private final Apis apis;

    BrokerFallback(int broker, String clusterId, Apis apis) {
        this.broker = broker;
        this.clusterId = clusterId;
        this.apis = apis;
    }

    @Override
    public Set<Class<?>> types() {
        return apis.types();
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
    public Optional<CompletionStage<Object>> answer(Exchange exchange, RequestFrame<?> request) {
        String clientId = request.header().clientId();
        Caller caller =
                new Caller(broker, exchange.id().apiVersion(), clientId == null ? "" : clientId, exchange.client());
        return apis.handle(request.body(), caller);
    }
}

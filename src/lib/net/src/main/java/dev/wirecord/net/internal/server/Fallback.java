package dev.wirecord.net.internal.server;

import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.internal.dispatch.RuleChain;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Handles the requests to which no rule responds, other than ApiVersions and SASL. */
public interface Fallback extends RuleChain.Terminal {
    /** Serves no API. */
    Fallback NONE = request -> {
        // A malformed request closes the connection.
        String type = request.decode().body().getClass().getSimpleName();
        return CompletableFuture.failedFuture(new IllegalStateException("No rule responds to this " + type));
    };

    /** Returns the versions that it serves, by API key. They never change. */
    default Map<Integer, Versions> versions() {
        return Map.of();
    }

    @Override
    default boolean serves(int apiKey) {
        return versions().containsKey(apiKey);
    }

    /** Returns the cluster's features. */
    default List<Feature> features() {
        return List.of();
    }

    /** Validates an ApiVersions request, and returns the error or NONE. */
    default KafkaError check(Exchange exchange) {
        return KafkaError.NONE;
    }
}

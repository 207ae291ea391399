package dev.wirecord.net.internal.dispatch;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.VersionLimits;
import dev.wirecord.schema.Versions;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Applies the version limits of a server, mock or proxy to the APIs that its filters add to ApiVersions responses. */
public final class ServedVersions {

    private ServedVersions() {}

    /**
     * Restricts the filters' response if the request is ApiVersions.
     *
     * @param limits returns the versions that may be advertised, by API key. It is called after the filters, which only then
     *     know all of their handlers
     */
    public static CompletionStage<PipelineResponse> restrict(
            PipelineRequest request,
            CompletionStage<PipelineResponse> filtered,
            Supplier<Map<Integer, Versions>> limits) {
        if (request.id().apiKey() != ApiKeys.API_VERSIONS
                || request.exchange().isToken()
                || request.session().filters().isEmpty()) {
            return filtered;
        }
        return filtered.thenApply(response -> {
            Map<Integer, Versions> allowed = limits.get();
            if (allowed.isEmpty() || !(response instanceof PipelineResponse.Frame frame)) {
                return response;
            }
            var offer = (ApiVersionsResponse) Catalog.FRAMES
                    .decodeResponse(
                            frame.bytes().duplicate(),
                            ApiKeys.API_VERSIONS,
                            request.id().apiVersion())
                    .body();
            return ResponseFactory.builtIn(request, VersionLimits.intersect(offer, allowed));
        });
    }
}

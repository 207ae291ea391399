package dev.wirecord.net.internal.server;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.authentication.ServerAuthenticator;
import dev.wirecord.net.internal.dispatch.PipelineRequest;
import dev.wirecord.net.internal.dispatch.PipelineResponse;
import dev.wirecord.net.internal.dispatch.ResponseFactory;
import dev.wirecord.net.internal.dispatch.RuleChain;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The terminal of a server's pipeline: ApiVersions, SASL, and the APIs of its {@link Fallback}. */
final class BuiltIns implements RuleChain.Terminal {
    private final OfferedVersions offered;
    private final ServerAuthenticator authenticator;
    private final Fallback fallback;
    private CompletableFuture<?> previous = CompletableFuture.completedFuture(PipelineResponse.none());

    BuiltIns(OfferedVersions offered, ServerAuthenticator authenticator, Fallback fallback) {
        this.offered = offered;
        this.authenticator = authenticator;
        this.fallback = fallback;
    }

    @Override
    public boolean serves(int apiKey) {
        return ServerAuthenticator.CONNECTION_APIS.contains(apiKey) || fallback.serves(apiKey);
    }

    @Override
    public CompletionStage<PipelineResponse> handle(PipelineRequest request) throws IOException {
        int apiKey = request.id().apiKey();
        if (apiKey == ApiKeys.API_VERSIONS) {
            return ResponseFactory.builtIn(request, offered.response(request.exchange()))
                    .now();
        }
        PipelineStep step = new PipelineStep(request);
        if (step.isSasl()) {
            PipelineResponse response = authenticate(step);
            if (authenticator.hasFailed()) {
                request.session().pause(ServerAuthenticator.FAILURE_DELAY);
            }
            return response.now();
        }
        // A broker handles one request of a connection at a time: a Fetch never sees a Produce that came after it.
        request.session().await(previous);
        CompletionStage<PipelineResponse> response = fallback.handle(request);
        // Not the response itself, which an idle connection would keep in memory.
        previous = response.thenRun(() -> {}).toCompletableFuture();
        return response;
    }

    private PipelineResponse authenticate(PipelineStep step) throws ProtocolException {
        Exchange exchange = step.request().exchange();
        if (!step.isToken()) {
            return ResponseFactory.builtIn(
                    step.request(),
                    authenticator.authenticate(
                            step, exchange.request(Catalog.FRAMES).body()));
        }
        ByteBuffer frame = exchange.frame();
        return authenticator
                .rawToken(step, frame.position(frame.position() + Integer.BYTES))
                .<PipelineResponse>map(PipelineResponse.Frame::new)
                .orElse(PipelineResponse.close());
    }
}

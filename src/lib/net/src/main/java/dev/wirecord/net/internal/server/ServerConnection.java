package dev.wirecord.net.internal.server;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.authentication.ServerAuthenticator;
import dev.wirecord.net.internal.dispatch.ClientSession;
import dev.wirecord.net.internal.dispatch.Dispatcher;
import dev.wirecord.net.internal.dispatch.FilterStage;
import dev.wirecord.net.internal.dispatch.Handler;
import dev.wirecord.net.internal.dispatch.ObserverStage;
import dev.wirecord.net.internal.dispatch.PipelineRequest;
import dev.wirecord.net.internal.dispatch.PipelineResponse;
import dev.wirecord.net.internal.dispatch.ResponseFactory;
import dev.wirecord.net.internal.dispatch.RuleChain;
import java.io.IOException;
import java.util.concurrent.CompletionStage;

/** The pipeline of one connection to a server or mock: authentication, version check, filters, rules, built-in handling. */
public final class ServerConnection implements Handler {
    private final OfferedVersions offered;
    private final Handler authentication;
    private final BuiltIns builtIns;
    private final Handler rules;
    private final Handler filters;

    public ServerConnection(
            ClientSession session,
            Dispatcher dispatcher,
            OfferedVersions offered,
            ServerAuthenticator authenticator,
            Fallback fallback) {
        this.offered = offered;
        this.builtIns = new BuiltIns(offered, authenticator, fallback);
        this.rules =
                new ObserverStage(dispatcher, new RuleChain(dispatcher, RuleChain.Precedence.FALL_THROUGH, builtIns));
        this.filters = FilterStage.before(this::afterFilters, dispatcher, session);
        this.authentication = new AuthenticationStage(dispatcher, authenticator, this::route);
    }

    @Override
    public CompletionStage<PipelineResponse> handle(PipelineRequest request) throws IOException {
        return authentication.handle(request);
    }

    private CompletionStage<PipelineResponse> route(PipelineRequest request) throws IOException {
        boolean isToken = request.exchange().isToken();
        if (!isToken && (offered.accepts(request.id()) || offered.isLeftToFilters(request.id()))) {
            CompletionStage<PipelineResponse> response = filters.handle(request);
            return request.id().apiKey() == ApiKeys.API_VERSIONS && offered.restrictsCustomApis()
                    ? response.thenApply(offer -> restrict(request, offer))
                    : response;
        }
        if (isToken || request.id().apiKey() == ApiKeys.API_VERSIONS) {
            return builtIns.handle(request);
        }
        // As on a broker: there is no version in which the client could be told.
        throw new UnsupportedRequestException(request.id());
    }

    private CompletionStage<PipelineResponse> afterFilters(PipelineRequest request) throws IOException {
        if (offered.isLeftToFilters(request.id()) && !offered.accepts(request.id())) {
            throw new UnsupportedRequestException(request.id());
        }
        return rules.handle(request);
    }

    private PipelineResponse restrict(PipelineRequest request, PipelineResponse response) {
        if (!(response instanceof PipelineResponse.Frame frame)) {
            return response;
        }
        Object offer = Catalog.FRAMES
                .decodeResponse(
                        frame.bytes(), ApiKeys.API_VERSIONS, request.id().apiVersion())
                .body();
        return ResponseFactory.builtIn(request, offered.restrictCustomApis((ApiVersionsResponse) offer));
    }

    @Override
    public boolean awaitsAuthentication() {
        return authentication.awaitsAuthentication();
    }
}

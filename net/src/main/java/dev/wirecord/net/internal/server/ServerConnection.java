package dev.wirecord.net.internal.server;

import dev.wirecord.net.internal.dispatch.Dispatcher;
import dev.wirecord.net.internal.dispatch.Handler;
import dev.wirecord.net.internal.dispatch.Request;
import dev.wirecord.net.internal.dispatch.Response;
import dev.wirecord.net.internal.dispatch.RuleChain;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.concurrent.CompletionStage;

/** The pipeline of one connection to a server or mock: authentication, version check, rules, built-in handling. */
public final class ServerConnection implements Handler {
    private final OfferedVersions offered;
    private final ServerAuthenticator authenticator;
    private final BuiltIns builtIns;
    private final RuleChain rules;

    public ServerConnection(
            Dispatcher dispatcher, OfferedVersions offered, ServerAuthenticator authenticator, Fallback fallback) {
        this.offered = offered;
        this.authenticator = authenticator;
        this.builtIns = new BuiltIns(offered, authenticator, fallback);
        this.rules = new RuleChain(dispatcher, RuleChain.Precedence.FALL_THROUGH, builtIns);
    }

    @Override
    public CompletionStage<Response> handle(Request request) throws IOException {
        boolean isToken = request.exchange().isToken();
        if (!authenticator.permits(request.exchange())) {
            throw new ProtocolException(
                    isToken ? "it sent a frame without a request header" : "it is not authenticated");
        }
        if (!isToken && offered.contains(request.id())) {
            return rules.handle(request);
        }
        if (isToken || authenticator.apis().contains(request.id().apiKey())) {
            return builtIns.handle(request);
        }
        // As on a broker: there is no version in which the client could be told.
        throw new ProtocolException("unsupported API or version: " + request);
    }

    @Override
    public boolean awaitsAuthentication() {
        return authenticator.isPending();
    }
}

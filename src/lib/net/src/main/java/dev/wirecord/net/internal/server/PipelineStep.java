package dev.wirecord.net.internal.server;

import dev.wirecord.conversation.RequestId;
import dev.wirecord.net.internal.authentication.ServerAuthenticator;
import dev.wirecord.net.internal.dispatch.PipelineRequest;

/** A request of the blocking pipeline as the authenticator sees it. */
record PipelineStep(PipelineRequest request) implements ServerAuthenticator.Step {

    @Override
    public RequestId id() {
        return request.id();
    }

    @Override
    public boolean isToken() {
        return request.exchange().isToken();
    }

    @Override
    public String client() {
        return request.exchange().client();
    }

    @Override
    public void setPrincipal(String user) {
        request.session().authenticatedAs(user);
    }

    @Override
    public void markLast() {
        request.markLast();
    }

    @Override
    public String toString() {
        return request.toString();
    }
}

package dev.wirecord.net.internal.server;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.SaslAuthenticateResponse;
import dev.wirecord.kafka.SaslHandshakeResponse;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.authentication.ServerAuthenticator;
import dev.wirecord.net.internal.dispatch.Dispatcher;
import dev.wirecord.net.internal.dispatch.Handler;
import dev.wirecord.net.internal.dispatch.PipelineRequest;
import dev.wirecord.net.internal.dispatch.PipelineResponse;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The pipeline stage before the rules. It keeps unauthenticated requests from them, and closes the connection if they turn a
 * step of authentication into a failure.
 */
final class AuthenticationStage implements Handler {
    /** The outcome of a step after the rules; {@code success} is the response if that has no error. */
    private record Outcome(@Nullable Object success, boolean closesConnection) {}

    private final Dispatcher dispatcher;
    private final ServerAuthenticator authenticator;
    private final Handler next;
    private @Nullable CompletableFuture<Outcome> previousStep;

    AuthenticationStage(Dispatcher dispatcher, ServerAuthenticator authenticator, Handler next) {
        this.dispatcher = dispatcher;
        this.authenticator = authenticator;
        this.next = next;
    }

    @Override
    public CompletionStage<PipelineResponse> handle(PipelineRequest request) throws IOException {
        if (!awaitPreviousStep(request)) {
            return PipelineResponse.close().now();
        }
        PipelineStep step = new PipelineStep(request);
        if (!authenticator.admit(step)) {
            request.session().pause(ServerAuthenticator.FAILURE_DELAY);
            return dispatcher.knows(request.id())
                    ? dispatcher
                            .responses()
                            .error(request, KafkaError.ILLEGAL_SASL_STATE)
                            .now()
                    : PipelineResponse.close().now();
        }
        boolean wasStep = authenticator.isStep(step);
        CompletionStage<PipelineResponse> response = next.handle(request);
        // After a rule's delay, a handshake that came too soon may have started re-authentication after all.
        boolean isStep = wasStep || authenticator.isPending();
        if (!isStep || authenticator.hasFailed() || request.exchange().isToken()) {
            return response;
        }
        previousStep =
                response.handle((result, error) -> outcome(request, result)).toCompletableFuture();
        return previousStep.thenCompose(outcome -> response);
    }

    /** Returns false if the previous step failed. A rule may respond late, and pipelined requests must not overtake it. */
    private boolean awaitPreviousStep(PipelineRequest request) throws IOException {
        if (previousStep == null) {
            return true;
        }
        request.session().await(previousStep);
        Outcome outcome = previousStep.join();
        previousStep = null;
        if (outcome.success() != null) {
            authenticator.onSuccess(outcome.success());
        }
        return !outcome.closesConnection();
    }

    private Outcome outcome(PipelineRequest request, @Nullable PipelineResponse response) {
        Object body = decode(request, response);
        if (isSuccess(body)) {
            return new Outcome(body, false);
        }
        // After an error in ApiVersions, clients retry on the same connection (KIP-511).
        PipelineStep step = new PipelineStep(request);
        boolean closesConnection = step.isSasl();
        if (closesConnection) {
            ServerAuthenticator.closeAfter(step, "a rule failed " + request);
        }
        return new Outcome(null, closesConnection);
    }

    private static boolean isSuccess(@Nullable Object body) {
        return (body instanceof ApiVersionsResponse versions && versions.errorCode() == 0)
                || (body instanceof SaslHandshakeResponse handshake && handshake.errorCode() == 0)
                || (body instanceof SaslAuthenticateResponse authenticate && authenticate.errorCode() == 0);
    }

    /** Reads a response as the client will, because a rule may use its own records. Returns null if there is none. */
    private @Nullable Object decode(PipelineRequest request, @Nullable PipelineResponse response) {
        try {
            return response != null
                            && dispatcher.responses().encode(request, response) instanceof PipelineResponse.Frame frame
                    ? request.exchange().response(Catalog.FRAMES, frame.bytes()).body()
                    : null;
        } catch (RuntimeException e) {
            // The responder fails to encode it too, logs that, and sends UNKNOWN_SERVER_ERROR.
            return null;
        }
    }

    @Override
    public boolean awaitsAuthentication() {
        return authenticator.isPending();
    }
}

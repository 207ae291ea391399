package dev.wirecord.net.internal.server;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.net.internal.dispatch.ClientSocket;
import dev.wirecord.net.internal.dispatch.FetchErrorInjector;
import dev.wirecord.net.internal.dispatch.Responder;
import dev.wirecord.net.internal.dispatch.ResponseFactory;
import dev.wirecord.net.mock.Refusal;
import dev.wirecord.net.rule.Action;
import dev.wirecord.net.rule.Decision;
import dev.wirecord.net.rule.Moment;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.security.sasl.SaslException;

/**
 * One client's connection to a server that is made of rules. A rule that leaves a request alone leaves it to older ones, and the
 * oldest to what the server does by itself.
 */
public final class ServerConnection {

    private static final Logger LOG = System.getLogger(ServerConnection.class.getName());

    private final ClientSocket client;
    private final ResponseFactory answers;
    private final OfferedVersions offered;
    private final ServerAuthenticator login;
    private final BuiltIns builtIns;
    private final Fallback fallback;
    private final Responder responder;
    private final FetchErrorInjector sessions = new FetchErrorInjector();

    public ServerConnection(
            ClientSocket client,
            ResponseFactory answers,
            OfferedVersions offered,
            ServerAuthenticator login,
            Fallback fallback,
            Responder responder) {
        this.client = client;
        this.answers = answers;
        this.offered = offered;
        this.login = login;
        this.builtIns = new BuiltIns(offered, login);
        this.fallback = fallback;
        this.responder = responder;
    }

    /** Takes a frame of the client. */
    public void request(ByteBuffer frame) throws IOException {
        Exchange exchange = client.request(frame);
        if (!login.permits(exchange)) {
            String reason = exchange.isToken() ? " sent a frame without a request header" : " is not authenticated";
            LOG.log(Level.WARNING, exchange.client() + reason + ", so its connection is closed");
            client.close();
        } else if (exchange.isToken()) {
            authenticate(exchange);
        } else if (offered.contains(exchange.id())) {
            answerByRules(exchange);
        } else {
            answerWithoutRule(exchange);
        }
    }

    private void authenticate(Exchange token) throws IOException {
        try {
            client.answer(token, login.token(token.frame()));
        } catch (SaslException e) {
            // A raw token has no error code, so brokers close the connection without a response.
            failAuthentication(token);
        }
    }

    private void failAuthentication(Exchange exchange) {
        LOG.log(Level.INFO, "Authentication failed for " + exchange.client());
        client.close();
    }

    private void answerByRules(Exchange exchange) throws IOException {
        Optional<KafkaError> owed = sessions.owed(exchange);
        if (owed.isPresent()) {
            responder.fail(exchange, owed.get());
        } else {
            RequestFrame<?> request = exchange.request(answers.frames());
            responder.answer(exchange, respond(exchange, request, answers.decide(exchange)));
        }
    }

    private void answerWithoutRule(Exchange exchange) throws IOException {
        Optional<ByteBuffer> answer = builtIns.answer(exchange);
        if (answer.isEmpty()) {
            // As brokers do: there is no version in which such a client could be told.
            LOG.log(Level.WARNING, "nobody serves " + exchange + ", so its connection is closed");
            client.close();
            return;
        }
        client.answer(exchange, answer.get());
        if (login.isRefused()) {
            failAuthentication(exchange);
        }
    }

    private CompletionStage<Object> respond(
            Exchange exchange, RequestFrame<?> request, Iterator<Decision<Object, Object>> decisions)
            throws IOException {
        if (!decisions.hasNext()) {
            return answerBelowRules(exchange, request);
        }
        Decision<Object, Object> decision = decisions.next();
        Responder.pause(decision.delay());
        Action<Object, Object> action = decision.action();
        if (action instanceof Action.Answer<Object, Object> answer) {
            return Responder.respond(answer, request.body());
        }
        if (action instanceof Action.Fail<Object, Object> fail) {
            boolean needsBrokers = exchange.id().apiKey() == ApiKeys.METADATA
                    && (decisions.hasNext()
                            || fallback.types().contains(request.body().getClass()));
            // Clients ignore a response that names no brokers, so those of the older rules get the error.
            return needsBrokers
                    ? respond(exchange, request, decisions)
                            .thenApply(body -> answers.mark(exchange, body, fail.error()))
                    : fail(exchange, request.body(), sessions.first(request.body(), fail.error()));
        }
        if (action instanceof Action.Disconnect<Object, Object> cut && cut.moment() == Moment.BEFORE_HANDLING) {
            client.close();
            return new CompletableFuture<>();
        }
        CompletionStage<Object> response = respond(exchange, request, decisions);
        if (action instanceof Action.Change<Object, Object> change) {
            return response.thenApply(body -> change.change().apply(request.body(), body));
        }
        return action instanceof Action.Disconnect<Object, Object> cut
                ? response.thenCompose(body -> disconnect(exchange, body, cut.moment()))
                : response;
    }

    private CompletionStage<Object> answerBelowRules(Exchange exchange, RequestFrame<?> request) {
        try {
            return fallback.answer(exchange, request)
                    .or(() -> builtIns.answer(exchange)
                            .map(frame ->
                                    exchange.response(answers.frames(), frame).body())
                            .map(CompletableFuture::completedFuture))
                    .orElseThrow(() -> new IllegalStateException("No rule answers the request."));
        } catch (Refusal e) {
            LOG.log(Level.DEBUG, "refused " + exchange, e);
            return fail(exchange, request.body(), e.error());
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletionStage<Object> fail(Exchange exchange, Object request, KafkaError error) {
        return answers.error(exchange, request, error)
                .<CompletionStage<Object>>map(CompletableFuture::completedFuture)
                .orElseGet(() -> {
                    client.close();
                    return new CompletableFuture<>();
                });
    }

    /** Breaks the connection, and leaves the answer open for good. */
    private CompletionStage<Object> disconnect(Exchange exchange, Object response, Moment moment) {
        try {
            if (moment == Moment.INSIDE_ANSWER) {
                client.writeHalf(answers.encode(exchange, response));
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the connection broke by itself", e);
        }
        client.close();
        return new CompletableFuture<>();
    }
}

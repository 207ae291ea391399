package dev.wirecord.net.internal.server;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.kafka.SaslAuthenticateResponse;
import dev.wirecord.kafka.SaslAuthenticateResponseBuilder;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.kafka.SaslHandshakeResponse;
import dev.wirecord.kafka.SaslHandshakeResponseBuilder;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.dispatch.Request;
import dev.wirecord.net.internal.dispatch.Response;
import dev.wirecord.net.internal.dispatch.ResponseFactory;
import dev.wirecord.net.sasl.SaslUsers;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;

/** Whether one client is logged in. It may log in again, and has to when its session ends (KIP-368). */
public final class ServerAuthenticator {

    private static final Logger LOG = System.getLogger(ServerAuthenticator.class.getName());
    private static final Set<Integer> BEFORE_LOGIN =
            Set.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);

    private final @Nullable SaslUsers users;
    private final Duration session;

    private @Nullable SaslServer login;
    private @Nullable String user;
    private boolean usesRawTokens;
    private boolean isRefused;
    private long sessionStart;

    /**
     * Creates what a new client needs.
     *
     * @param users who may log in; null lets everybody in without a login
     * @param session how long a login holds; zero for as long as the connection
     */
    public ServerAuthenticator(@Nullable SaslUsers users, Duration session) {
        this.users = users;
        this.session = session;
    }

    /** The keys of the APIs that are answered without a rule. */
    public Set<Integer> apis() {
        return users == null ? Set.of(ApiKeys.API_VERSIONS) : BEFORE_LOGIN;
    }

    /** Handles a SaslHandshake request, a SaslAuthenticate request or a raw token. A failure closes the connection. */
    Response authenticate(Request request) {
        Response response = respond(request);
        if (isRefused) {
            LOG.log(
                    Level.INFO,
                    "Authentication failed for " + request.exchange().client());
            request.markLast();
        } else if (user != null) {
            request.session().authenticatedAs(user);
        }
        return response;
    }

    private Response respond(Request request) {
        if (request.exchange().isToken()) {
            try {
                return new Response.Frame(token(request.exchange().frame()));
            } catch (SaslException e) {
                // A raw token has no error code, so brokers close the connection without a response.
                return Response.close();
            }
        }
        Object body = request.exchange().request(Catalog.FRAMES).body();
        return ResponseFactory.builtIn(
                request,
                body instanceof SaslHandshakeRequest handshake
                        ? begin(handshake, request.id().apiVersion())
                        : proceed((SaslAuthenticateRequest) body));
    }

    /** Whether the client may say this now. */
    boolean permits(Exchange exchange) {
        boolean isAuthenticating = login != null && !login.isComplete();
        if (isAuthenticating && usesRawTokens) {
            return exchange.isToken();
        }
        boolean isLoggedIn = user != null && !isAuthenticating && !isOver();
        return !exchange.isToken()
                && (users == null
                        || isLoggedIn
                        || BEFORE_LOGIN.contains(exchange.id().apiKey()));
    }

    /** Returns whether authentication or re-authentication has yet to succeed. */
    boolean isPending() {
        return users != null && (user == null || (login != null && !login.isComplete()));
    }

    private boolean isOver() {
        return !session.isZero() && System.nanoTime() - sessionStart > session.toNanos();
    }

    /** Starts authentication: with raw tokens after SaslHandshake v0, with SaslAuthenticate after later versions. */
    private SaslHandshakeResponse begin(SaslHandshakeRequest request, int version) {
        SaslUsers known = requireUsers();
        KafkaError error = KafkaError.NONE;
        try {
            login = known.newServer(request.mechanism());
            usesRawTokens = version == 0;
        } catch (SaslException e) {
            error = KafkaError.UNSUPPORTED_SASL_MECHANISM;
        }
        isRefused = error != KafkaError.NONE;
        return new SaslHandshakeResponseBuilder()
                .errorCode(error.code())
                .mechanisms(known.mechanisms())
                .build();
    }

    /** The client sends a token. */
    private SaslAuthenticateResponse proceed(SaslAuthenticateRequest request) {
        SaslAuthenticateResponseBuilder response = new SaslAuthenticateResponseBuilder();
        try {
            return response.authBytes(ByteBuffer.wrap(evaluate(request.authBytes())))
                    .sessionLifetimeMs(session.toMillis())
                    .build();
        } catch (SaslException e) {
            KafkaError error = login == null ? KafkaError.ILLEGAL_SASL_STATE : KafkaError.SASL_AUTHENTICATION_FAILED;
            return response.errorCode(error.code()).errorMessage(e.getMessage()).build();
        }
    }

    /**
     * Answers a token that came without a header, as after version 0 of SaslHandshake.
     *
     * @param frame the token with its size prefix
     * @throws SaslException when the login failed, which can only be told by closing the connection
     */
    private ByteBuffer token(ByteBuffer frame) throws SaslException {
        byte[] answer = evaluate(frame.position(frame.position() + Integer.BYTES));
        return ByteBuffer.allocate(Integer.BYTES + answer.length)
                .putInt(answer.length)
                .put(answer)
                .flip();
    }

    private byte[] evaluate(ByteBuffer token) throws SaslException {
        isRefused = true;
        if (login == null || login.isComplete()) {
            throw new SaslException("No login has begun.");
        }
        byte[] bytes = new byte[token.remaining()];
        token.duplicate().get(bytes);
        byte[] answer = login.evaluateResponse(bytes);
        if (login.isComplete()) {
            letIn(login.getAuthorizationID());
        }
        isRefused = false;
        return answer == null ? new byte[0] : answer;
    }

    private void letIn(String newUser) throws SaslException {
        if (user != null && !user.equals(newUser)) {
            throw new SaslException("A connection stays with the user that it began with.");
        }
        user = newUser;
        sessionStart = System.nanoTime();
    }

    private SaslUsers requireUsers() {
        if (users == null) {
            throw new IllegalStateException("Nobody has to log in here.");
        }
        return users;
    }
}

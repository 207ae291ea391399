package dev.wirecord.net.internal.authentication;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.kafka.SaslAuthenticateResponse;
import dev.wirecord.kafka.SaslAuthenticateResponseBuilder;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.kafka.SaslHandshakeResponse;
import dev.wirecord.kafka.SaslHandshakeResponseBuilder;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.limits.SafeLogger;
import dev.wirecord.net.sasl.SaslUsers;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;

/**
 * The SASL state machine of one connection, with re-authentication (KIP-368). It accepts and rejects what a broker does. It takes
 * one request at a time; only {@link #isPending} and {@link #awaitsRawToken} may be called concurrently.
 */
public final class ServerAuthenticator {
    /** The APIs that every listener responds to, with or without SASL. */
    public static final Set<Integer> CONNECTION_APIS =
            Set.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);

    /** Slows down password guessing. It is the default of a broker's connection.failed.authentication.delay.ms. */
    public static final Duration FAILURE_DELAY = Duration.ofMillis(100);

    private static final Logger LOG = SafeLogger.of(ServerAuthenticator.class);

    /** A request or raw token, and the connection that it arrived on. Its {@code toString} must reveal no secret. */
    public interface Step {
        RequestId id();

        boolean isToken();

        /** Returns the client's address, for the log. */
        String client();

        void setPrincipal(String user);

        /** Closes the connection after the response to this step. */
        void markLast();

        /** Returns whether this is a SaslHandshake, a SaslAuthenticate or a raw token. */
        default boolean isSasl() {
            return isToken() || id().apiKey() == ApiKeys.SASL_HANDSHAKE || id().apiKey() == ApiKeys.SASL_AUTHENTICATE;
        }
    }

    /** What the client must send next. */
    private enum State {
        API_VERSIONS_OR_HANDSHAKE,
        HANDSHAKE,
        SASL_AUTHENTICATE,
        RAW_TOKEN,
        /** A broker accepts a handshake that changes the mechanism, and closes the connection at the next frame. */
        MECHANISM_CHANGED,
        COMPLETE,
        FAILED
    }

    private final @Nullable SaslUsers users;
    private final SessionLifetime lifetime;

    private volatile State state;
    private @Nullable SaslServer server;
    private @Nullable String principal;

    /**
     * Creates the state of a new connection.
     *
     * @param users who may authenticate; null for a listener without SASL
     * @param sessionLifetime zero if sessions do not expire
     */
    public ServerAuthenticator(@Nullable SaslUsers users, Duration sessionLifetime) {
        this.users = users;
        this.lifetime = new SessionLifetime(sessionLifetime);
        this.state = users == null ? State.COMPLETE : State.API_VERSIONS_OR_HANDSHAKE;
    }

    /**
     * Checks a session lifetime that a user has given.
     *
     * @throws IllegalArgumentException if it is shorter than 1 ms
     */
    public static Duration requireLifetime(Duration lifetime) {
        if (lifetime.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("sessionLifetime must be at least 1 ms, but was " + lifetime);
        }
        return lifetime;
    }

    /** Returns whether the listener requires SASL. */
    public boolean isEnabled() {
        return users != null;
    }

    /** Returns the keys of the APIs that are advertised without a rule. */
    public Set<Integer> apis() {
        return users == null ? Set.of(ApiKeys.API_VERSIONS) : CONNECTION_APIS;
    }

    /** Returns whether authentication or re-authentication has yet to succeed. */
    public boolean isPending() {
        return state != State.COMPLETE;
    }

    /** Returns whether {@link #admit} would accept an ApiVersions request. */
    public boolean admitsApiVersions() {
        return state == State.API_VERSIONS_OR_HANDSHAKE || (state == State.COMPLETE && !lifetime.isExpired());
    }

    /**
     * Returns whether an {@linkplain #admit admitted} request belongs to authentication, so that no handler of a custom API
     * with the same key may get it. That is never so without SASL.
     */
    public boolean isAuthenticating(Step request) {
        RequestId id = request.id();
        if (!CONNECTION_APIS.contains(id.apiKey())) {
            return false;
        }
        // After authentication, a custom API with the key of SaslHandshake can use the versions that Kafka lacks.
        return isPending()
                || lifetime.isExpired()
                || (isStep(request)
                        && Catalog.REGISTRY.request(id.apiKey()).versions().contains(id.apiVersion()));
    }

    public boolean awaitsRawToken() {
        return state == State.RAW_TOKEN;
    }

    /** Returns whether a request is a step of authentication or re-authentication. */
    public boolean isStep(Step request) {
        return isPending() || (request.id().apiKey() == ApiKeys.SASL_HANDSHAKE && lifetime.allowsReauthentication());
    }

    /**
     * Checks a request before rules see it. The order of SASL requests is left to {@link #authenticate}, because rules for them
     * come first.
     *
     * @return false if the request has failed the authentication, and must get ILLEGAL_SASL_STATE
     * @throws ProtocolException if the connection must close without a response
     */
    public boolean admit(Step request) throws ProtocolException {
        if (state == State.MECHANISM_CHANGED) {
            throw new ProtocolException("the SASL mechanism must not change at re-authentication");
        }
        boolean isToken = request.isToken();
        if (isToken != (state == State.RAW_TOKEN)) {
            throw new ProtocolException(
                    isToken
                            ? "it sent a frame without a request header"
                            : "expected a raw SASL token after SaslHandshake v0");
        }
        if (request.isSasl()
                || (state == State.API_VERSIONS_OR_HANDSHAKE && request.id().apiKey() == ApiKeys.API_VERSIONS)) {
            return true;
        }
        if (state == State.SASL_AUTHENTICATE) {
            fail(request, "expected SaslAuthenticate, but got " + request);
            return false;
        }
        requireSession(request);
        return true;
    }

    private void requireSession(Step request) throws ProtocolException {
        if (isPending()) {
            throw new ProtocolException("it is not authenticated: expected SaslHandshake, but got " + request);
        }
        if (lifetime.isExpired()) {
            throw new ProtocolException(
                    "sessionLifetime of " + lifetime.millis() + " ms exceeded without re-authentication");
        }
    }

    /** Takes the successful response to a step as the client gets it, which a rule may have created or changed. */
    public void onSuccess(Object response) {
        if (response instanceof ApiVersionsResponse && state == State.API_VERSIONS_OR_HANDSHAKE) {
            state = State.HANDSHAKE;
        } else if (response instanceof SaslAuthenticateResponse last && state == State.COMPLETE) {
            lifetime.announce(last.sessionLifetimeMs());
        }
    }

    /**
     * Returns the response to a SaslHandshake or SaslAuthenticate request. The latter can block on a credential callback.
     *
     * @throws ProtocolException if the connection must close without a response
     */
    public Object authenticate(Step request, Object body) throws ProtocolException {
        return body instanceof SaslHandshakeRequest handshake
                ? handshake(request, handshake.mechanism())
                : saslAuthenticate(request, ((SaslAuthenticateRequest) body).authBytes());
    }

    private SaslHandshakeResponse handshake(Step request, String mechanism) throws ProtocolException {
        SaslHandshakeResponseBuilder response = new SaslHandshakeResponseBuilder();
        if (users == null || !isStep(request)) {
            requireSession(request);
            return response.errorCode(KafkaError.ILLEGAL_SASL_STATE.code()).build();
        }
        if (state == State.SASL_AUTHENTICATE) {
            fail(request, "expected SaslAuthenticate, but got a second SaslHandshake");
            return response.errorCode(KafkaError.ILLEGAL_SASL_STATE.code()).build();
        }
        try {
            begin(users.newServer(mechanism), request.id().apiVersion());
        } catch (SaslException e) {
            // Not the exception's message, which contains the client's text.
            String reason = "its SASL mechanism is not one of " + users.mechanisms();
            if (principal != null) {
                // At re-authentication a broker sends no response.
                throw new ProtocolException(reason);
            }
            fail(request, reason);
            response.errorCode(KafkaError.UNSUPPORTED_SASL_MECHANISM.code());
        }
        return response.mechanisms(users.mechanisms()).build();
    }

    private void begin(SaslServer next, int handshakeVersion) {
        if (server != null) {
            lifetime.beginReauthentication();
            if (!server.getMechanismName().equals(next.getMechanismName())) {
                state = State.MECHANISM_CHANGED;
                return;
            }
        }
        server = next;
        state = handshakeVersion == 0 ? State.RAW_TOKEN : State.SASL_AUTHENTICATE;
    }

    private SaslAuthenticateResponse saslAuthenticate(Step request, ByteBuffer token) throws ProtocolException {
        SaslAuthenticateResponseBuilder response = new SaslAuthenticateResponseBuilder();
        if (state != State.SASL_AUTHENTICATE) {
            requireSession(request);
            return response.errorCode(KafkaError.ILLEGAL_SASL_STATE.code())
                    .errorMessage(
                            users == null
                                    ? "SASL is not enabled on this listener"
                                    : "The client is already authenticated")
                    .build();
        }
        try {
            byte[] challenge = evaluate(request, token);
            return response.authBytes(ByteBuffer.wrap(challenge))
                    .sessionLifetimeMs(isPending() ? 0 : lifetime.millis())
                    .build();
        } catch (SaslException e) {
            fail(request, e.getMessage());
            return response.errorCode(KafkaError.SASL_AUTHENTICATION_FAILED.code())
                    .errorMessage(e.getMessage())
                    .build();
        }
    }

    /** Returns the frame that responds to a raw token, or empty if the connection must close without one. It can block. */
    public Optional<ByteBuffer> rawToken(Step request, ByteBuffer token) {
        try {
            byte[] challenge = evaluate(request, token);
            return Optional.of(ByteBuffer.allocate(Integer.BYTES + challenge.length)
                    .putInt(challenge.length)
                    .put(challenge)
                    .flip());
        } catch (SaslException e) {
            fail(request, e.getMessage());
            // A raw token has no error code, so brokers close the connection without a response.
            return Optional.empty();
        }
    }

    private byte[] evaluate(Step request, ByteBuffer token) throws SaslException {
        SaslServer current = Objects.requireNonNull(server);
        byte[] bytes = new byte[token.remaining()];
        token.duplicate().get(bytes);
        byte[] challenge = current.evaluateResponse(bytes);
        if (current.isComplete()) {
            String user = current.getAuthorizationID();
            if (principal != null && !principal.equals(user)) {
                throw new SaslException("The principal must not change at re-authentication.");
            }
            principal = user;
            request.setPrincipal(user);
            lifetime.start();
            state = State.COMPLETE;
        }
        return challenge == null ? new byte[0] : challenge;
    }

    public boolean hasFailed() {
        return state == State.FAILED;
    }

    private void fail(Step request, @Nullable String reason) {
        state = State.FAILED;
        closeAfter(request, reason);
    }

    /** Logs a failed authentication, and closes the connection after the response. Any thread may call this. */
    public static void closeAfter(Step request, @Nullable String reason) {
        request.markLast();
        LOG.log(Level.INFO, "Authentication failed for " + request.client() + ": " + reason);
    }
}

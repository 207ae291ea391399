package dev.wirecord.net.internal.authentication;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.kafka.SaslAuthenticateRequestBuilder;
import dev.wirecord.kafka.SaslAuthenticateResponse;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.kafka.SaslHandshakeResponse;
import dev.wirecord.net.internal.DeferredSaslFailure;
import dev.wirecord.net.internal.limits.SafeLogger;
import dev.wirecord.net.sasl.SaslLogin;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.security.sasl.AuthenticationException;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** The client's side of one SASL authentication. Its methods can block on the mechanism, and errors never contain tokens. */
public final class ClientAuthenticator implements AutoCloseable {

    /** The first version whose tokens are sent in SaslAuthenticate requests. */
    public static final int HANDSHAKE_VERSION = 1;

    /** Brokers reject more frequent re-authentication. */
    public static final long MIN_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Logger LOG = SafeLogger.of(ClientAuthenticator.class);

    private final SaslClient client;
    private final String broker;

    /**
     * Starts an authentication.
     *
     * @param broker names the broker in errors
     */
    public ClientAuthenticator(SaslLogin login, String host, String broker) throws SaslException {
        SaslClient created = login.newClient(host);
        if (created == null) {
            // Sasl.createSaslClient returns null for an unknown mechanism.
            throw new SaslException("Cannot create a SASL client for " + broker
                    + ": no security provider of this JVM supports the mechanism with these properties.");
        }
        this.client = created;
        this.broker = broker;
    }

    public SaslHandshakeRequest handshake() {
        return new SaslHandshakeRequest(client.getMechanismName());
    }

    /** Returns the first request after the handshake, or empty if the authentication is complete. */
    public Optional<SaslAuthenticateRequest> next(SaslHandshakeResponse response) throws SaslException {
        if (response.errorCode() != KafkaError.NONE.code()) {
            String offer = response.mechanisms().isEmpty()
                    ? ""
                    : " Enabled mechanisms: " + String.join(", ", response.mechanisms()) + ".";
            throw new AuthenticationException(broker + " rejected the SASL mechanism " + client.getMechanismName()
                    + ": " + describe(response.errorCode()) + offer);
        }
        return request(client.hasInitialResponse() ? client.evaluateChallenge(new byte[0]) : new byte[0]);
    }

    /** Returns the next request, or empty if the authentication is complete. */
    public Optional<SaslAuthenticateRequest> next(SaslAuthenticateResponse response) throws SaslException {
        if (response.errorCode() != KafkaError.NONE.code()) {
            throwIfRejected();
            String message = response.errorMessage();
            throw new AuthenticationException("Authentication with " + broker + " failed: "
                    + (message == null || message.isEmpty() ? describe(response.errorCode()) : message));
        }
        byte[] challenge = new byte[response.authBytes().remaining()];
        response.authBytes().duplicate().get(challenge);
        return request(client.isComplete() ? null : client.evaluateChallenge(challenge));
    }

    private Optional<SaslAuthenticateRequest> request(byte @Nullable [] token) throws SaslException {
        if (token != null) {
            return Optional.of(new SaslAuthenticateRequestBuilder()
                    .authBytes(ByteBuffer.wrap(token))
                    .build());
        }
        if (!client.isComplete()) {
            throw new SaslException(broker + " ended the authentication before the " + client.getMechanismName()
                    + " exchange was complete.");
        }
        return Optional.empty();
    }

    /** Throws the error that the broker sent in a challenge, if any. It explains a later failure better than that does. */
    public void throwIfRejected() throws AuthenticationException {
        if (client instanceof DeferredSaslFailure deferred) {
            deferred.throwIfRejected();
        }
    }

    /** Describes an error code in a response of the handshake. */
    public static String describe(int code) {
        return KafkaError.of(code).map(error -> error + ". " + error.meaning()).orElse("error " + code + ".");
    }

    /** Clears the secrets of the mechanism. */
    @Override
    public void close() {
        try {
            client.dispose();
        } catch (SaslException e) {
            LOG.log(Level.DEBUG, "Failed to dispose of the SASL client", e);
        }
    }
}

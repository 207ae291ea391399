package dev.wirecord.net.internal.client;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.SaslAuthenticateRequestBuilder;
import dev.wirecord.kafka.SaslAuthenticateResponse;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.kafka.SaslHandshakeResponse;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.DeferredSaslFailure;
import dev.wirecord.net.internal.transport.Deadline;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.sasl.SaslLogin;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import javax.security.sasl.AuthenticationException;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/** Negotiates API versions and authenticates with SASL, within a deadline. */
public final class ClientHandshake {

    /**
     * An authenticated session.
     *
     * @param start a {@link System#nanoTime} that is no later than the start on the broker
     * @param lifetimeNanos positive if the session expires
     */
    record Session(long start, long lifetimeNanos) {}

    private static final Logger LOG = System.getLogger(ClientHandshake.class.getName());

    private static final CodecRegistry REGISTRY = Catalog.REGISTRY;

    private static final String SOFTWARE = "wirecord";

    /** The first version whose tokens are sent in SaslAuthenticate requests. */
    private static final int HANDSHAKE_VERSION = 1;

    private final Endpoint broker;
    private final RequestSender sender;
    private final Deadline deadline;

    private ClientHandshake(InFlightRequests inFlight, RequestSender.Route route, String clientId, Deadline deadline) {
        this.broker = inFlight.broker();
        this.sender = new RequestSender(inFlight, route, REGISTRY, clientId);
        this.deadline = deadline;
    }

    /** Creates the handshake of a new connection. */
    public static ClientHandshake initial(InFlightRequests inFlight, String clientId, Deadline deadline) {
        return new ClientHandshake(inFlight, inFlight::send, clientId, deadline);
    }

    /** Creates a handshake whose requests overtake the queued ones. */
    static ClientHandshake onWriterThread(InFlightRequests inFlight, String clientId, Deadline deadline) {
        return new ClientHandshake(inFlight, inFlight::sendFirst, clientId, deadline);
    }

    /** Sends ApiVersions in the newest version, and retries in the broker's newest if that is rejected (KIP-511). */
    public List<ApiVersionRange> fetchVersions() throws IOException {
        int newest = REGISTRY.codec(ApiVersionsRequest.class).versions().highest();
        ApiVersionsResponse response = fetchVersions(newest);
        if (response.errorCode() == KafkaError.UNSUPPORTED_VERSION.code()) {
            int theirs = ranges(response).stream()
                    .filter(range -> range.apiKey() == ApiKeys.API_VERSIONS)
                    .mapToInt(ApiVersionRange::highest)
                    .findFirst()
                    .orElse(0);
            response = fetchVersions(Math.min(theirs, newest));
        }
        if (response.errorCode() != KafkaError.NONE.code()) {
            throw new IOException(
                    "The ApiVersions request to " + broker + " failed: " + describe(response.errorCode()));
        }
        return ranges(response);
    }

    private ApiVersionsResponse fetchVersions(int version) throws IOException {
        ApiVersionsRequest request = new ApiVersionsRequestBuilder()
                .clientSoftwareName(SOFTWARE)
                .clientSoftwareVersion(softwareVersion())
                .build();
        return await(sender.call(request, ApiVersionsResponse.class, version));
    }

    /** Returns a non-empty version, as brokers require. */
    private static String softwareVersion() {
        String version = ClientHandshake.class.getPackage().getImplementationVersion();
        return version == null ? "unknown" : version;
    }

    private static List<ApiVersionRange> ranges(ApiVersionsResponse response) {
        return response.apiKeys().stream()
                .map(api -> new ApiVersionRange(api.apiKey(), api.minVersion(), api.maxVersion()))
                .toList();
    }

    /**
     * Authenticates. Tokens never appear in errors.
     *
     * @throws SaslException if the broker or the mechanism rejects the authentication
     */
    Session authenticate(SaslLogin sasl, List<ApiVersionRange> brokerVersions) throws IOException {
        SaslClient client = sasl.newClient(broker.host());
        if (client == null) {
            // Sasl.createSaslClient returns null for an unknown mechanism.
            throw new SaslException("Cannot create a SASL client for " + broker
                    + ": no security provider of this JVM supports the mechanism with these properties.");
        }
        try {
            return authenticate(client, brokerVersions);
        } catch (IOException e) {
            if (client instanceof DeferredSaslFailure deferred) {
                deferred.throwIfRejected();
            }
            throw e;
        } finally {
            dispose(client);
        }
    }

    /** Clears the secrets of a mechanism. */
    private static void dispose(SaslClient client) {
        try {
            client.dispose();
        } catch (SaslException e) {
            LOG.log(Level.DEBUG, "Failed to dispose of the SASL client", e);
        }
    }

    private Session authenticate(SaslClient client, List<ApiVersionRange> brokerVersions) throws IOException {
        selectMechanism(client.getMechanismName());
        int version = REGISTRY.negotiate(brokerVersions)
                .find(ApiKeys.SASL_AUTHENTICATE)
                .orElse(0);
        byte[] token = client.hasInitialResponse() ? client.evaluateChallenge(new byte[0]) : new byte[0];
        Session session = new Session(0, 0);
        while (token != null) {
            long sentAt = System.nanoTime();
            SaslAuthenticateResponse response = exchange(token, version);
            session = new Session(sentAt, TimeUnit.MILLISECONDS.toNanos(response.sessionLifetimeMs()));
            token = client.isComplete() ? null : client.evaluateChallenge(bytes(response.authBytes()));
        }
        if (!client.isComplete()) {
            throw new SaslException(broker + " ended the authentication before the " + client.getMechanismName()
                    + " exchange was complete.");
        }
        return session;
    }

    private void selectMechanism(String mechanism) throws IOException {
        SaslHandshakeResponse response =
                await(sender.call(new SaslHandshakeRequest(mechanism), SaslHandshakeResponse.class, HANDSHAKE_VERSION));
        if (response.errorCode() != KafkaError.NONE.code()) {
            String offer = response.mechanisms().isEmpty()
                    ? ""
                    : " Enabled mechanisms: " + String.join(", ", response.mechanisms()) + ".";
            throw new AuthenticationException(broker + " rejected the SASL mechanism " + mechanism + ": "
                    + describe(response.errorCode()) + offer);
        }
    }

    private SaslAuthenticateResponse exchange(byte[] token, int version) throws IOException {
        SaslAuthenticateResponse response = await(sender.call(
                new SaslAuthenticateRequestBuilder()
                        .authBytes(ByteBuffer.wrap(token))
                        .build(),
                SaslAuthenticateResponse.class,
                version));
        if (response.errorCode() != KafkaError.NONE.code()) {
            String message = response.errorMessage();
            throw new AuthenticationException("Authentication with " + broker + " failed: "
                    + (message == null || message.isEmpty() ? describe(response.errorCode()) : message));
        }
        return response;
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    private static String describe(int code) {
        return KafkaError.of(code).map(error -> error + ". " + error.meaning()).orElse("error " + code + ".");
    }

    private <R> R await(CompletableFuture<R> response) throws IOException {
        try {
            return deadline.await(response, broker);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IOException("Cannot decode the response from " + broker + ": " + e.getMessage(), e);
        }
    }
}

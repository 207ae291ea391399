package dev.wirecord.net;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.net.internal.client.ClientHandshake;
import dev.wirecord.net.internal.client.InFlightRequests;
import dev.wirecord.net.internal.client.Reauthenticator;
import dev.wirecord.net.internal.transport.Deadline;
import dev.wirecord.net.internal.transport.Dialer;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.sasl.SaslLogin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The options of a {@link KafkaConnection}.
 *
 * <pre>{@code
 * KafkaConnection broker = KafkaConnection.to("kafka.example.com:9093")
 *         .tls(SSLContext.getDefault())
 *         .requestTimeout(Duration.ofSeconds(5))
 *         .open();
 * }</pre>
 */
public final class KafkaConnectionBuilder {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /** More than anybody waits, and little enough to be counted in nanoseconds. */
    private static final Duration MAX_TIMEOUT = Duration.ofDays(365);

    private final Endpoint broker;
    private String clientId = "wirecord";
    private Duration connectTimeout = DEFAULT_TIMEOUT;
    private Duration requestTimeout = DEFAULT_TIMEOUT;
    private @Nullable CodecRegistry registry;
    private @Nullable List<ApiVersionRange> versions;
    private @Nullable SSLContext tls;
    private @Nullable SaslLogin sasl;

    KafkaConnectionBuilder(Endpoint broker) {
        this.broker = broker;
    }

    /** Who the broker's logs, metrics and quotas say that the client is; {@code wirecord} by default. */
    public KafkaConnectionBuilder clientId(String newClientId) {
        clientId = Objects.requireNonNull(newClientId, "clientId");
        return this;
    }

    /**
     * How long {@link #open} may take, TLS and login included; 30 seconds by default.
     *
     * @throws IllegalArgumentException when that is no time
     */
    public KafkaConnectionBuilder connectTimeout(Duration timeout) {
        connectTimeout = requirePositive(timeout);
        return this;
    }

    /**
     * How long a request may take from the call to the answer, those before it included; 30 seconds by default. Where a
     * request says how long the broker may wait, such as Fetch and JoinGroup, this has to be longer.
     *
     * @throws IllegalArgumentException when that is no time
     */
    public KafkaConnectionBuilder requestTimeout(Duration timeout) {
        requestTimeout = requirePositive(timeout);
        return this;
    }

    private static Duration requirePositive(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("A time limit is longer than " + timeout + ".");
        }
        return timeout.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : timeout;
    }

    /** The records that are sent and received; by default {@linkplain CodecRegistry#load() all that are found}. */
    public KafkaConnectionBuilder registry(CodecRegistry newRegistry) {
        registry = Objects.requireNonNull(newRegistry, "registry");
        return this;
    }

    /** What the broker serves. Without this it is asked. A range of one version makes requests use that version. */
    public KafkaConnectionBuilder versions(List<ApiVersionRange> brokerVersions) {
        versions = List.copyOf(brokerVersions);
        return this;
    }

    /**
     * Speaks TLS, with the certificates that the context trusts and, where the broker asks for one, the one that it has. The
     * broker's certificate must be for the host that is connected to.
     */
    public KafkaConnectionBuilder tls(SSLContext context) {
        tls = Objects.requireNonNull(context, "context");
        return this;
    }

    /**
     * Logs in, and again before the broker ends the session (KIP-368).
     *
     * <pre>{@code
     * KafkaConnection.to("kafka.example.com:9093").tls(context).sasl(SaslLogin.scramSha512("alice", password)).open();
     * }</pre>
     */
    public KafkaConnectionBuilder sasl(SaslLogin login) {
        sasl = Objects.requireNonNull(login, "login");
        return this;
    }

    /**
     * Connects, and waits until requests can be sent.
     *
     * @throws UncheckedIOException when there is no connection. Its cause is a {@link java.net.SocketTimeoutException} when
     *     the time was up, a {@link javax.net.ssl.SSLException} when TLS failed, a {@link
     *     javax.security.sasl.SaslException} when the login did, and another {@link IOException} otherwise
     */
    public KafkaConnection open() {
        CodecRegistry codecs = registry == null ? CodecRegistry.load() : registry;
        Deadline deadline = Deadline.in(connectTimeout);
        try {
            InFlightRequests inFlight = InFlightRequests.start(broker, Dialer.dial(broker, tls, deadline));
            try {
                List<ApiVersionRange> brokerVersions = handshake(inFlight, deadline);
                inFlight.startTimer(requestTimeout);
                return new KafkaConnection(inFlight, codecs, brokerVersions, clientId);
            } catch (IOException | RuntimeException e) {
                inFlight.close();
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private List<ApiVersionRange> handshake(InFlightRequests inFlight, Deadline deadline) throws IOException {
        ClientHandshake handshake = ClientHandshake.initial(inFlight, clientId, deadline);
        List<ApiVersionRange> brokerVersions = versions == null ? handshake.fetchVersions() : versions;
        if (sasl != null) {
            new Reauthenticator(inFlight, sasl, brokerVersions, clientId, connectTimeout).begin(handshake);
        }
        return brokerVersions;
    }
}

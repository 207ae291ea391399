package dev.wirecord.net;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.net.internal.server.ServerAuthenticator;
import dev.wirecord.net.internal.transport.ListenerConfig;
import dev.wirecord.net.sasl.SaslUsers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The options of a {@link KafkaServer}.
 *
 * <pre>{@code
 * KafkaServer server = KafkaServer.builder()
 *         .address(new InetSocketAddress("0.0.0.0", 9092))
 *         .advertisedHost("host.docker.internal")
 *         .sasl(SaslUsers.of(Map.of("alice", "secret")))
 *         .start();
 * }</pre>
 */
public final class KafkaServerBuilder {

    private static final int MAX_PORT = (1 << 16) - 1;

    private InetSocketAddress address = ListenerConfig.LOCAL.address();
    private @Nullable String advertisedHost;
    private int advertisedPort;
    private @Nullable SSLContext tls;
    private boolean wantsCertificates;
    private Duration idleTimeout = Duration.ofMinutes(10);
    private @Nullable CodecRegistry registry;
    private @Nullable SaslUsers users;
    private Duration session = Duration.ZERO;
    private int maxRequestBytes = ReadLimits.DEFAULT.maxFrameBytes();

    KafkaServerBuilder() {}

    /** Where it listens; on a free port where that is 0. A free port of the loopback interface by default. */
    public KafkaServerBuilder address(InetSocketAddress newAddress) {
        address = Objects.requireNonNull(newAddress, "address");
        return this;
    }

    /**
     * The host that {@link KafkaServer#address} names, for clients that reach it by another one, such as those in
     * containers.
     */
    public KafkaServerBuilder advertisedHost(String host) {
        advertisedHost = Objects.requireNonNull(host, "host");
        return this;
    }

    /**
     * The port that {@link KafkaServer#address} names, for clients that reach it by another one.
     *
     * @throws IllegalArgumentException when it is not from 1 to 65535
     */
    public KafkaServerBuilder advertisedPort(int port) {
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("A port is from 1 to " + MAX_PORT + ", and this is " + port + ".");
        }
        advertisedPort = port;
        return this;
    }

    /** Speaks TLS, with the certificate that the context has. */
    public KafkaServerBuilder tls(SSLContext context) {
        tls = Objects.requireNonNull(context, "context");
        return this;
    }

    /** Lets in only clients with a certificate that the context of {@link #tls} trusts. */
    public KafkaServerBuilder requireClientCertificates() {
        wantsCertificates = true;
        return this;
    }

    /** Lets in only these users. Without this, nobody has to log in. */
    public KafkaServerBuilder sasl(SaslUsers newUsers) {
        users = Objects.requireNonNull(newUsers, "users");
        return this;
    }

    /**
     * How long a login holds. A client that does not log in again by then loses its connection with the next request
     * (KIP-368). By default it holds as long as the connection.
     */
    public KafkaServerBuilder sessionLifetime(Duration lifetime) {
        session = requirePositive(lifetime);
        return this;
    }

    /** How long a client may say nothing before its connection is closed; 10 minutes by default, as brokers have it. */
    public KafkaServerBuilder idleTimeout(Duration timeout) {
        idleTimeout = requirePositive(timeout);
        return this;
    }

    private static Duration requirePositive(Duration time) {
        if (time.toMillis() <= 0) {
            throw new IllegalArgumentException("A time limit is longer than " + time + ".");
        }
        return time;
    }

    /** The largest request in bytes; 100 MiB by default, as brokers have it. A larger one closes its connection. */
    public KafkaServerBuilder maxRequestBytes(int bytes) {
        maxRequestBytes = bytes;
        return this;
    }

    /** The messages that it can read and write; by default {@linkplain CodecRegistry#load() all that are found}. */
    public KafkaServerBuilder registry(CodecRegistry newRegistry) {
        registry = Objects.requireNonNull(newRegistry, "registry");
        return this;
    }

    /**
     * Starts the server.
     *
     * @throws IllegalStateException when clients need certificates, and the server does not speak TLS
     * @throws UncheckedIOException when nobody can listen on that address
     */
    public KafkaServer start() {
        try {
            return new KafkaServer(
                    registry == null ? CodecRegistry.load() : registry,
                    new ListenerConfig(address, advertisedHost, advertisedPort, tls, wantsCertificates, idleTimeout),
                    ReadLimits.DEFAULT.withMaxFrameBytes(maxRequestBytes),
                    () -> new ServerAuthenticator(users, session));
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }
}

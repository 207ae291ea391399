package dev.wirecord.net.internal.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * How clients reach a port.
 *
 * @param address where it listens; on a free port where that is 0
 * @param advertisedHost what clients take for its host, or null for the one that it listens on
 * @param advertisedPort what clients take for its port, or 0 for the one that it listens on
 * @param tls what clients check the port with, or null to speak without TLS
 * @param wantsCertificates whether clients need a certificate, too
 * @param idleTimeout how long a client may say nothing; zero for ever
 */
public record ListenerConfig(
        InetSocketAddress address,
        @Nullable String advertisedHost,
        int advertisedPort,
        @Nullable SSLContext tls,
        boolean wantsCertificates,
        Duration idleTimeout) {

    /** A free port of the loopback interface, without TLS or a limit. */
    public static final ListenerConfig LOCAL = new ListenerConfig(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null, 0, null, false, Duration.ZERO);

    /**
     * Checks what belongs together.
     *
     * @throws IllegalStateException when clients need certificates, and the port does not speak TLS
     */
    public ListenerConfig {
        if (wantsCertificates && tls == null) {
            throw new IllegalStateException("Clients show certificates only with TLS: set tls(context), too.");
        }
    }

    /** The same at another port. */
    public ListenerConfig at(int port) {
        return new ListenerConfig(
                new InetSocketAddress(address.getAddress(), port),
                advertisedHost,
                advertisedPort,
                tls,
                wantsCertificates,
                idleTimeout);
    }

    /** What clients are told, once it is known which port it is. */
    Endpoint advertised(int port) {
        InetAddress here = address.getAddress();
        String host = (here.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : here).getHostAddress();
        return new Endpoint(
                advertisedHost == null ? host : advertisedHost, advertisedPort == 0 ? port : advertisedPort);
    }

    /** Wraps an accepted socket, without blocking: the TLS handshake comes later. */
    Transport take(Socket client) throws IOException {
        client.setTcpNoDelay(true);
        client.setSoTimeout((int) Math.min(idleTimeout.toMillis(), Integer.MAX_VALUE));
        if (tls == null) {
            return new Transport(client, client);
        }
        // The socket stays open when TLS fails, so that the client can read why.
        SSLSocket secured = (SSLSocket) tls.getSocketFactory().createSocket(client, null, false);
        secured.setNeedClientAuth(wantsCertificates);
        return new Transport(client, secured);
    }
}

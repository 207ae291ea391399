package dev.wirecord.net.internal.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * The config of a listening port.
 *
 * @param address the bind address; port 0 picks a free port
 * @param advertisedHost the advertised host, or null for that of the bind address
 * @param advertisedPort the advertised port, or 0 for the bound port
 * @param tls null for plaintext
 * @param requiresClientCertificates whether TLS is mutual
 * @param limits the limits on clients
 * @param connections the permits for {@code maxConnections}, shared with the ports derived by {@link #at}
 */
public record ListenerConfig(
        InetSocketAddress address,
        @Nullable String advertisedHost,
        int advertisedPort,
        @Nullable SSLContext tls,
        boolean requiresClientCertificates,
        ConnectionLimits limits,
        Semaphore connections) {

    /** A free plaintext port on the loopback interface. */
    public static final ListenerConfig LOCAL = new ListenerConfig(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null, 0, null, false, ConnectionLimits.DEFAULT);

    /**
     * Creates the config for the first port of a server, proxy or mock.
     *
     * @throws IllegalStateException if client certificates are required without TLS
     */
    public ListenerConfig(
            InetSocketAddress address,
            @Nullable String advertisedHost,
            int advertisedPort,
            @Nullable SSLContext tls,
            boolean requiresClientCertificates,
            ConnectionLimits limits) {
        this(
                address,
                advertisedHost,
                advertisedPort,
                tls,
                requiresClientCertificates,
                limits,
                new Semaphore(limits.maxConnections()));
        if (requiresClientCertificates && tls == null) {
            throw new IllegalStateException("requireClientCertificates needs TLS: also call tls(context)");
        }
    }

    /** Returns the same config for another port. */
    public ListenerConfig at(int port) {
        return new ListenerConfig(
                new InetSocketAddress(address.getAddress(), port),
                advertisedHost,
                advertisedPort,
                tls,
                requiresClientCertificates,
                limits,
                connections);
    }

    /** Returns the advertised address, given the bound port. */
    Endpoint advertised(int port) {
        InetAddress here = address.getAddress();
        String host = (here.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : here).getHostAddress();
        return new Endpoint(
                advertisedHost == null ? host : advertisedHost, advertisedPort == 0 ? port : advertisedPort);
    }

    /** Returns whether a connection to a host arrives at the bind address. A host that cannot be resolved does not. */
    public boolean isReachedAt(String host) {
        InetAddress bound = address.getAddress();
        try {
            for (InetAddress resolved : InetAddress.getAllByName(host)) {
                // The JDK connects to the local host in place of the wildcard address.
                InetAddress target = resolved.isAnyLocalAddress() ? InetAddress.getLocalHost() : resolved;
                if (target.equals(bound) || (bound != null && bound.isAnyLocalAddress() && isLocal(target))) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isLocal(InetAddress address) throws IOException {
        return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    }

    /** Wraps an accepted socket, without blocking: the TLS handshake comes later. */
    Transport wrap(Socket client) throws IOException {
        client.setTcpNoDelay(true);
        if (tls == null) {
            return new Transport(client, client);
        }
        // The socket stays open when TLS fails, so that the client can read the alert.
        SSLSocket secured = (SSLSocket) tls.getSocketFactory().createSocket(client, null, false);
        secured.setNeedClientAuth(requiresClientCertificates);
        return new Transport(client, secured);
    }
}

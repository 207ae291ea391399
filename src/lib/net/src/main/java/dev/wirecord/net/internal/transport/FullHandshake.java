package dev.wirecord.net.internal.transport;

import java.io.IOException;
import java.util.function.Consumer;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A server's TLS handshake without session resumption. A resumed session skips the trust manager, so it admits a client
 * whose certificate was removed or has expired. The JDK's own settings would affect every user of the context or the JVM.
 */
public final class FullHandshake {

    private FullHandshake() {}

    static void run(SSLSocket socket) throws IOException {
        declineTickets(socket.getSSLParameters(), socket::setSSLParameters);
        socket.startHandshake();
        // Without a ticket, the client would resume from the server's session cache.
        socket.getSession().invalidate();
        // A TLS 1.2 client gets another session if it renegotiates.
        socket.addHandshakeCompletedListener(event -> event.getSession().invalidate());
    }

    /**
     * Makes a socket or an engine of the JDK ignore session tickets, given its parameters and their setter.
     *
     * <p>This relies on undocumented JDK behaviour: a session is resumed only if its endpoint identification algorithm is the
     * connection's. An empty algorithm checks nothing and matches no ticket, because a ticket restores it as null.
     */
    public static void declineTickets(SSLParameters parameters, Consumer<SSLParameters> setter) {
        // Replacing the algorithm of a custom context would disable its check.
        if (parameters.getEndpointIdentificationAlgorithm() == null) {
            parameters.setEndpointIdentificationAlgorithm("");
            setter.accept(parameters);
        }
    }

    /** Returns whether a socket or an engine of the JDK with these parameters ignores session tickets. */
    public static boolean declinesTickets(SSLParameters parameters) {
        return "".equals(parameters.getEndpointIdentificationAlgorithm())
                || "false".equalsIgnoreCase(System.getProperty("jdk.tls.server.enableSessionTicketExtension"));
    }
}

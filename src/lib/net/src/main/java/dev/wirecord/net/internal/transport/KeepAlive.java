package dev.wirecord.net.internal.transport;

import dev.wirecord.net.internal.limits.SafeLogger;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.net.SocketOption;

/** Configures TCP keepalive so that a NAT or load balancer does not drop an idle connection. */
final class KeepAlive {
    private static final Logger LOG = SafeLogger.of(KeepAlive.class);

    /** Any other idle time was set by an administrator, and is kept. */
    private static final int SYSTEM_DEFAULT_IDLE_SECONDS = 7200;

    private static final int IDLE_SECONDS = 60;
    private static final int INTERVAL_SECONDS = 75;

    /** Lets an idle connection survive as long a network partition as with the system's defaults: over two hours. */
    private static final int PROBES = 110;

    private KeepAlive() {}

    static void enable(Socket socket) throws IOException {
        socket.setKeepAlive(true);
        try {
            SocketOption<Integer> probes = option(socket, "TCP_KEEPCOUNT");
            SocketOption<Integer> interval = option(socket, "TCP_KEEPINTERVAL");
            SocketOption<Integer> idle = option(socket, "TCP_KEEPIDLE");
            if (socket.getOption(idle) == SYSTEM_DEFAULT_IDLE_SECONDS) {
                socket.setOption(probes, PROBES);
                socket.setOption(interval, INTERVAL_SECONDS);
                // Last, because without the other two it would let a short partition close the connection.
                socket.setOption(idle, IDLE_SECONDS);
            }
        } catch (IOException | UnsupportedOperationException e) {
            LOG.log(Level.DEBUG, "Cannot lower the idle time of TCP keepalive: " + e.getMessage());
        }
    }

    /** Finds an option by name, because its constant is in the module jdk.net, which a runtime image may lack. */
    @SuppressWarnings("unchecked") // all three options are integers
    private static SocketOption<Integer> option(Socket socket, String name) {
        for (SocketOption<?> option : socket.supportedOptions()) {
            if (option.name().equals(name)) {
                return (SocketOption<Integer>) option;
            }
        }
        throw new UnsupportedOperationException(name + " is not supported");
    }
}

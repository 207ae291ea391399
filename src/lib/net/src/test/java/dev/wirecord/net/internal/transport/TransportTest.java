package dev.wirecord.net.internal.transport;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class TransportTest {
    @Test
    void keepaliveIsEnabled() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket socket = new Socket(server.getInetAddress(), server.getLocalPort())) {
            Transport transport = ListenerConfig.LOCAL.wrap(socket);

            assertTrue(socket.getKeepAlive());
            transport.close();
        }
    }
}

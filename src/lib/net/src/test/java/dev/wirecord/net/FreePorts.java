package dev.wirecord.net;

import dev.wirecord.oracle.broker.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;

/** Finds loopback ports for servers that bind consecutive ones. */
final class FreePorts {

    private FreePorts() {}

    /** Returns the first of four free ports in a row. */
    static int firstOfFour() {
        return IntStream.generate(FreePort::choose)
                .limit(100)
                .filter(first -> isFree(first + 1) && isFree(first + 2) && isFree(first + 3))
                .findFirst()
                .orElseThrow();
    }

    static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}

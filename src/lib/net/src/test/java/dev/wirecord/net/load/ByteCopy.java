package dev.wirecord.net.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Copies bytes between clients and a broker, and knows nothing of them: no proxy with threads can do less. */
final class ByteCopy {

    private static final int SLICE = 1 << 16;

    private ByteCopy() {}

    /** Runs on the first port, in front of the second. */
    public static void main(String[] ports) throws IOException {
        InetAddress here = InetAddress.getLoopbackAddress();
        try (ServerSocket server = new ServerSocket(Integer.parseInt(ports[0]), 50, here)) {
            while (true) {
                Socket client = server.accept();
                Socket broker = new Socket(here, Integer.parseInt(ports[1]));
                client.setTcpNoDelay(true);
                broker.setTcpNoDelay(true);
                new Thread(() -> copy(client, broker)).start();
                new Thread(() -> copy(broker, client)).start();
            }
        }
    }

    private static void copy(Socket from, Socket to) {
        byte[] slice = new byte[SLICE];
        try (from;
                to) {
            for (int length = from.getInputStream().read(slice);
                    length >= 0;
                    length = from.getInputStream().read(slice)) {
                to.getOutputStream().write(slice, 0, length);
            }
        } catch (IOException e) {
            if (!from.isClosed() && !to.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }
}

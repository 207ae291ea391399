package dev.wirecord.explorer.command;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Relays TCP connections on loopback, and records what happens on the broker's side as a capture. Unlike tcpdump, it needs no
 * privileges. Thread-safe.
 */
final class TcpTap implements AutoCloseable {

    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    private final Queue<Closeable> sockets = new ConcurrentLinkedQueue<>();
    private final long start = System.nanoTime();
    private TestCapture capture = new TestCapture();
    private double speedup = 1;
    private volatile boolean dropsResponses;

    /** Starts a capture whose timestamps are divided by {@code speedup}, so that the pauses of a busy machine are no slow responses. */
    synchronized void restart(double speedup) {
        this.speedup = speedup;
        capture = new TestCapture();
        dropsResponses = false;
    }

    /** Relays from one port to another. The capture has the first port as the broker's. */
    void relay(int port, int target) throws IOException {
        ServerSocket server = new ServerSocket();
        sockets.add(server);
        InetSocketAddress address = new InetSocketAddress(HOST, port);
        server.bind(address);
        startThread(() -> {
            try {
                while (!server.isClosed()) {
                    connect(server.accept(), address, target);
                }
            } catch (IOException e) {
                // The tap was closed.
            }
        });
    }

    /** Makes the broker look frozen: it accepts connections and requests, but nothing comes back. */
    void dropResponses() {
        dropsResponses = true;
    }

    synchronized byte[] bytes() {
        return capture.bytes();
    }

    private synchronized void connect(Socket client, InetSocketAddress address, int target) throws IOException {
        sockets.add(client);
        TestCapture.Connection connection = capture.attempt(now(), address);
        try {
            Socket broker = new Socket(HOST, target);
            sockets.add(broker);
            record(connection, false, TestCapture.SYN | TestCapture.ACK);
            startThread(() -> copy(client, broker, connection, true));
            startThread(() -> copy(broker, client, connection, false));
        } catch (ConnectException e) {
            record(connection, false, TestCapture.RESET);
            client.close();
        }
    }

    private void copy(Socket from, Socket to, TestCapture.Connection connection, boolean fromClient) {
        byte[] buffer = new byte[1 << 15];
        try (to) {
            try {
                to.setTcpNoDelay(true);
                InputStream in = from.getInputStream();
                for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                    if (fromClient || !dropsResponses) {
                        record(connection, fromClient, TestCapture.DATA, Arrays.copyOf(buffer, count));
                        forward(to, buffer, count);
                    }
                }
            } finally {
                record(connection, fromClient, TestCapture.FIN);
            }
        } catch (IOException e) {
            // A reset ends the connection like a FIN.
        }
    }

    private static void forward(Socket to, byte[] bytes, int count) {
        try {
            to.getOutputStream().write(bytes, 0, count);
        } catch (IOException e) {
            // The thread that reads this socket records that it was closed first.
        }
    }

    private synchronized void record(
            TestCapture.Connection connection, boolean fromClient, int flags, byte... payload) {
        connection.send(now(), fromClient, flags, payload);
    }

    private long now() {
        return (long) ((double) TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) / speedup);
    }

    private static void startThread(Runnable task) {
        Thread thread = new Thread(task, "tcp-tap");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        for (Closeable socket : sockets) {
            socket.close();
        }
    }
}

package dev.wirecord.net.internal.transport;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** A port, and the connections that came to it. */
public final class Acceptor {

    private static final Logger LOG = System.getLogger(Acceptor.class.getName());

    private static final int CLOSE_TIMEOUT_MS = 1000;
    private static final int PAUSE_MS = 200;

    /** Serves one client until its connection ends. */
    public interface Session {
        void run(Transport client) throws IOException;
    }

    private final ServerSocket server;
    private final ListenerConfig listener;
    private final Session session;
    private final Executor threads;
    private final Set<Transport> clients = ConcurrentHashMap.newKeySet();
    private final CountDownLatch end = new CountDownLatch(1);

    private Acceptor(ServerSocket server, ListenerConfig listener, Session session, Executor threads) {
        this.server = server;
        this.listener = listener;
        this.session = session;
        this.threads = threads;
    }

    /**
     * Opens a port.
     *
     * @throws IOException when nobody can listen there
     */
    public static Acceptor start(ListenerConfig listener, Session session, Executor threads) throws IOException {
        ServerSocket server = new ServerSocket();
        try {
            server.bind(listener.address());
        } catch (IOException e) {
            Transport.close(server);
            Endpoint here = new Endpoint(
                    listener.address().getHostString(), listener.address().getPort());
            throw new IOException("Cannot listen on " + here + ": " + e.getMessage(), e);
        }
        Acceptor acceptor = new Acceptor(server, listener, session, threads);
        try {
            threads.execute(acceptor::accept);
            return acceptor;
        } catch (RejectedExecutionException e) {
            // All is being closed, and nobody would give the port back later.
            Transport.close(server);
            throw e;
        }
    }

    /** Where clients reach the port. */
    public Endpoint address() {
        return listener.advertised(server.getLocalPort());
    }

    /** The port itself, whatever clients are told. */
    public int port() {
        return server.getLocalPort();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                begin(server.accept());
            } catch (IOException | RejectedExecutionException | OutOfMemoryError e) {
                // Such as too many open files or threads, which others may give back.
                if (!server.isClosed()) {
                    pause();
                    report(e);
                }
            }
        }
        end.countDown();
    }

    private void begin(Socket socket) {
        Transport client;
        try {
            client = listener.take(socket);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            Transport.close(socket);
            report(e);
            return;
        }
        clients.add(client);
        try {
            threads.execute(() -> run(client));
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            clients.remove(client);
            client.close();
            throw e;
        }
    }

    /** Writes to the log, which may need a file that there is not, either. */
    private static void report(Throwable reason) {
        try {
            LOG.log(Level.WARNING, "cannot accept a connection: " + reason.getMessage());
        } catch (Error e) {
            // Nobody can be told, and the port matters more.
        }
    }

    /** Lets some time pass, in which nobody is let in, instead of failing without a break. */
    private void pause() {
        try {
            Thread.sleep(PAUSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(Transport client) {
        try {
            session.run(client);
        } catch (IOException | RuntimeException | Error e) {
            client.logFailure(e);
        } finally {
            client.closeGracefully();
            clients.remove(client);
        }
    }

    /** Breaks all connections. When this returns, new ones are refused. */
    public void close() {
        Transport.close(server);
        try {
            // The system keeps the port open for as long as a thread waits there.
            if (!end.await(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                LOG.log(Level.DEBUG, "a port is still open");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        clients.forEach(client -> client.close());
    }
}

package dev.wirecord.net.internal.transport;

import dev.wirecord.error.KafkaCodecException;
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

    private static final int PARTING_MS = 1000;
    private static final int PAUSE_MS = 200;

    /** What is done with a connection, for as long as it lasts. */
    public interface Session {

        /**
         * Speaks with a client.
         *
         * @param address where it comes from
         */
        void run(Transport client, String address) throws IOException;
    }

    private final ServerSocket server;
    private final ListenerConfig listener;
    private final Session session;
    private final Executor threads;
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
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

    private void begin(Socket client) {
        boolean hasBegun = false;
        clients.add(client);
        try {
            threads.execute(() -> run(client));
            hasBegun = true;
        } finally {
            if (!hasBegun) {
                clients.remove(client);
                Transport.close(client);
            }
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

    private void run(Socket client) {
        String address = new Endpoint(client.getInetAddress().getHostAddress(), client.getPort()).toString();
        try {
            session.run(listener.take(client), address);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "closed before the connection from " + address + " began", e);
        } catch (KafkaCodecException e) {
            LOG.log(Level.WARNING, "closed the connection from " + address + ": " + e.getMessage());
        } catch (IOException e) {
            if (ProtocolDetector.isReason(e)) {
                LOG.log(Level.WARNING, "closed the connection from " + address + ": " + e.getMessage());
            } else {
                LOG.log(Level.DEBUG, "the connection from " + address + " ended", e);
            }
        } catch (RuntimeException e) {
            // Other connections go on.
            LOG.log(Level.WARNING, "closed the connection from " + address, e);
        } finally {
            part(client);
            clients.remove(client);
        }
    }

    /**
     * Closes a connection so that the client can read what was said last, such as why TLS failed. With bytes of the client
     * still unread, the system would drop that.
     */
    private static void part(Socket client) {
        try {
            client.shutdownOutput();
            client.setSoTimeout(PARTING_MS);
            long end = System.nanoTime() + PARTING_MS * 1_000_000L;
            byte[] unread = new byte[1 << 13];
            while (client.getInputStream().read(unread) >= 0 && System.nanoTime() < end) {
                // What comes now is too late.
            }
        } catch (IOException e) {
            LOG.log(Level.TRACE, "the client was gone first", e);
        }
        Transport.close(client);
    }

    /** Breaks all connections. When this returns, new ones are refused. */
    public void close() {
        Transport.close(server);
        try {
            // The system keeps the port open for as long as a thread waits there.
            if (!end.await(PARTING_MS, TimeUnit.MILLISECONDS)) {
                LOG.log(Level.DEBUG, "a port is still open");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        clients.forEach(Transport::close);
    }
}

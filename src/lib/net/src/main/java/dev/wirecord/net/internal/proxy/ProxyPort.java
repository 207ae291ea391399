package dev.wirecord.net.internal.proxy;

import dev.wirecord.net.internal.transport.Acceptor;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.internal.transport.ListenerConfig;
import dev.wirecord.net.internal.transport.Transport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A port of the proxy, the upstream addresses that it leads to, and the faults injected into it. Thread-safe. */
public final class ProxyPort {
    /** Serves one client until its connection ends. */
    interface Session {
        void run(Transport client, ProxyPort port) throws IOException;
    }

    private final OptionalInt brokerId;
    private final ListenerConfig listener;
    private final Session session;
    private final Executor threads;
    private final Endpoint endpoint;

    private List<Endpoint> upstreams;
    private @Nullable Acceptor acceptor;
    private boolean isSilent;
    private Duration delay = Duration.ZERO;

    /** Binds the port and starts to accept connections. */
    ProxyPort(
            OptionalInt brokerId, List<Endpoint> upstreams, ListenerConfig listener, Session session, Executor threads)
            throws IOException {
        this.brokerId = brokerId;
        this.upstreams = upstreams;
        this.session = session;
        this.threads = threads;
        // Connections wait for the monitor, so that they see the initialized port.
        synchronized (this) {
            Acceptor first = Acceptor.start(listener, this::run, threads);
            this.acceptor = first;
            this.listener = listener.at(first.port());
            this.endpoint = first.address();
        }
    }

    private void run(Transport client) throws IOException {
        session.run(client, this);
    }

    OptionalInt brokerId() {
        return brokerId;
    }

    /** Returns the address that is advertised to clients. */
    public Endpoint endpoint() {
        return endpoint;
    }

    /** Returns the addresses to try, in order: none until a response has named the broker. */
    synchronized List<Endpoint> upstreams() {
        return upstreams;
    }

    public synchronized void moveTo(List<Endpoint> newUpstreams) {
        upstreams = newUpstreams;
    }

    /** Moves an address that has just failed to the end. */
    synchronized void demote(Endpoint failed) {
        if (upstreams.contains(failed)) {
            upstreams = Stream.concat(upstreams.stream().filter(each -> !each.equals(failed)), Stream.of(failed))
                    .toList();
        }
    }

    /** Releases the port. Its connections stay open, unless they are silenced and so have nothing to forward. */
    synchronized void stopAccepting() {
        if (isSilent) {
            close();
        } else if (acceptor != null) {
            acceptor.stopAccepting();
        }
    }

    /** Releases the port and closes its connections. */
    public synchronized void close() {
        change(false, Duration.ZERO);
        if (acceptor != null) {
            acceptor.close();
            acceptor = null;
        }
    }

    /** Replaces the injected faults, and binds the port again if it was closed. */
    public synchronized void listen(boolean silent, Duration newDelay) {
        change(silent, newDelay);
        try {
            if (acceptor == null) {
                acceptor = Acceptor.start(listener, this::run, threads);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private void change(boolean silent, Duration newDelay) {
        isSilent = silent;
        delay = newDelay;
        notifyAll();
    }

    /**
     * Waits while the broker is silenced.
     *
     * @throws IOException if the port is closed, so that nothing that was held back gets through
     */
    synchronized void awaitNotSilent() throws IOException {
        try {
            while (isSilent) {
                wait();
            }
            if (acceptor == null) {
                throw new IOException("the port refuses connections");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("closed while the broker was silenced", e);
        }
    }

    /** Returns the delay injected before each request. */
    public synchronized Duration delay() {
        return delay;
    }
}

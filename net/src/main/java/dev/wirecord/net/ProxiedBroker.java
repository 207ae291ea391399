package dev.wirecord.net;

import dev.wirecord.net.internal.transport.Acceptor;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.internal.transport.ListenerConfig;
import dev.wirecord.net.internal.transport.Transport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A broker behind a {@link KafkaProxy}, which can be made to fail as a whole. Its port stays the same, whatever happens to it.
 *
 * <pre>{@code
 * proxy.broker(2).refuse();
 * runMyClient(proxy.address());
 * proxy.broker(2).restore();
 * }</pre>
 *
 * <p>Safe for use by many threads.
 */
public final class ProxiedBroker {

    /** What is done with a client that connects to a broker. */
    interface Session {
        void run(Transport client, String address, ProxiedBroker broker) throws IOException;
    }

    private final ListenerConfig listener;
    private final Session session;
    private final Executor threads;
    private final Endpoint address;
    private List<Endpoint> own = List.of();
    private @Nullable Acceptor acceptor;
    private boolean isSilent;
    private Duration delay = Duration.ZERO;

    /**
     * Opens a port for a broker.
     *
     * @throws IOException when nobody can listen there
     */
    ProxiedBroker(ListenerConfig listener, Session session, Executor threads) throws IOException {
        this.session = session;
        this.threads = threads;
        Acceptor first = Acceptor.start(listener, this::run, threads);
        this.acceptor = first;
        this.listener = listener.at(first.port());
        this.address = first.address();
    }

    private void run(Transport client, String from) throws IOException {
        session.run(client, from, this);
    }

    /** Where clients reach the broker, through the proxy. */
    public String address() {
        return address.toString();
    }

    Endpoint endpoint() {
        return address;
    }

    /** Where the proxy reaches it, the first one that answers; empty when nobody has said so yet. */
    synchronized List<Endpoint> own() {
        return own;
    }

    synchronized void moveTo(List<Endpoint> newOwn) {
        own = newOwn;
    }

    /** Tries one address before the others from now on, as it has just answered. */
    synchronized void prefer(Endpoint answering) {
        if (own.indexOf(answering) > 0) {
            own = Stream.concat(Stream.of(answering), own.stream().filter(each -> !each.equals(answering)))
                    .toList();
        }
    }

    /** Refuses connections, and breaks those that are open. */
    public synchronized void refuse() {
        change(false, Duration.ZERO);
        if (acceptor != null) {
            acceptor.close();
            acceptor = null;
        }
    }

    /** Takes connections and requests, and says nothing any more. What was held back goes on when it is restored. */
    public void silence() {
        listen(true, Duration.ZERO);
    }

    /** Lets each request wait, and those after it on the same connection with it. */
    public void slowDown(Duration newDelay) {
        listen(false, newDelay);
    }

    /**
     * Lets the broker work as it does without a proxy.
     *
     * @throws UncheckedIOException when somebody else has taken its port meanwhile
     */
    public void restore() {
        listen(false, Duration.ZERO);
    }

    private synchronized void listen(boolean silent, Duration newDelay) {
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
     * Waits while the broker is silent.
     *
     * @throws IOException when it refuses connections, so that nothing that was held back gets through
     */
    synchronized void awaitVoice() throws IOException {
        try {
            while (isSilent) {
                wait();
            }
            if (acceptor == null) {
                throw new IOException("a broker was told to refuse connections");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("closed while a broker was silent", e);
        }
    }

    /** How long a request waits. */
    synchronized Duration delay() {
        return delay;
    }

    synchronized void close() {
        refuse();
    }
}

package dev.wirecord.net;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RecordingReader;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.net.internal.transport.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What clients asked, and what they were answered, the oldest first. The last 1000 exchanges are kept, fewer when they are
 * large.
 *
 * <pre>{@code
 * OffsetCommitRequest commit = broker.exchanges().of(OffsetCommitRequest.class).get(0).request();
 * }</pre>
 *
 * <p>Safe for use by many threads.
 */
public final class Exchanges implements Iterable<RecordedExchange<?, ?>> {

    private static final Logger LOG = System.getLogger(Exchanges.class.getName());

    private static final int LAST_WORDS_SECONDS = 2;
    private static final int MOST = 1000;
    private static final long MOST_BYTES = 64 * 1024 * 1024;
    private static final long LONGEST_SLEEP = 50_000_000;

    private final CodecRegistry registry;
    private final Redactor redactor;

    /** The exchanges that are kept, and how many bytes each has. */
    private final Map<Exchange, Long> said = new LinkedHashMap<>();

    /**
     * All whose answers are due, and the connections that wait for them. Clients can have the same address on two connections, as
     * long as these lead to different ports.
     */
    private final Map<Exchange, ClientSocket> open = new LinkedHashMap<>();

    private final List<RecordingListener> recordings = new CopyOnWriteArrayList<>();
    private final List<Consumer<Exchange>> listeners = new CopyOnWriteArrayList<>();
    private long bytes;
    private long changes;

    Exchanges(CodecRegistry registry) {
        this.registry = registry;
        this.redactor = new Redactor(registry);
    }

    /**
     * Tells somebody of every exchange from now on, when it is over: the client gets its answer, or never will. Large answers of
     * a proxy are then read whole before they pass.
     *
     * @param listener is called by the thread that answers the client, which waits meanwhile. The frames have secrets in them,
     *     which a {@link Redactor} takes out. What it throws is logged
     */
    public void listen(Consumer<Exchange> listener) {
        listeners.add(listener);
    }

    /**
     * Records every exchange from now on, until the broker is closed. A {@link RecordingReader} reads the file, and {@code wirecord
     * explain} shows it. Passwords, tokens and other secrets are left out.
     *
     * @param file is created or overwritten, with access for its owner only where the file system supports that
     * @throws UncheckedIOException when it cannot be written
     */
    public void record(Path file) {
        record(file, redactor.withRecordValues());
    }

    /** The same without the values and headers of records. */
    public void recordWithoutValues(Path file) {
        record(file, redactor);
    }

    private void record(Path file, Redactor leavesOut) {
        try {
            RecordingListener recording = new RecordingListener(file, leavesOut);
            recordings.add(recording);
            listen(recording);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Ends all recordings, when they have what clients said last.
     *
     * @param threads speak with clients, and have been told to end
     */
    void close(ExecutorService threads) {
        try {
            if (!recordings.isEmpty() && !threads.awaitTermination(LAST_WORDS_SECONDS, TimeUnit.SECONDS)) {
                LOG.log(Level.DEBUG, "a recording ends before a client does");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        recordings.forEach(RecordingListener::close);
    }

    boolean hasListeners() {
        return !listeners.isEmpty();
    }

    private void tell(Exchange exchange) {
        for (Consumer<Exchange> listener : listeners) {
            try {
                listener.accept(exchange);
            } catch (RuntimeException | Error e) { // the client is not to blame
                LOG.log(Level.WARNING, "a listener failed at " + exchange, e);
            }
        }
    }

    void add(Exchange exchange, ClientSocket client) {
        synchronized (this) {
            if (exchange.expectsResponse()) {
                open.put(exchange, client);
            }
            said.put(exchange, 0L);
            grow(exchange, exchange.frame());
            change();
        }
        if (!exchange.expectsResponse()) {
            tell(exchange);
        }
    }

    void answered(Exchange exchange) {
        boolean isLate;
        synchronized (this) {
            isLate = open.remove(exchange) == null;
            if (said.containsKey(exchange)) {
                exchange.answer().ifPresent(frame -> grow(exchange, frame));
            }
            change();
        }
        if (!isLate) {
            tell(exchange);
        }
    }

    /** Counts the bytes of a frame, and forgets the oldest exchanges where there are too many. */
    private void grow(Exchange exchange, ByteBuffer frame) {
        said.merge(exchange, (long) frame.remaining(), Long::sum);
        bytes += frame.remaining();
        Iterator<Long> oldest = said.values().iterator();
        while (said.size() > MOST || (bytes > MOST_BYTES && said.size() > 1)) {
            bytes -= oldest.next();
            oldest.remove();
        }
    }

    private void change() {
        changes++;
        notifyAll();
    }

    /** Notes that a client is gone, and with it the answers that it did not get. */
    void end(ClientSocket client) {
        List<Exchange> unanswered = new ArrayList<>();
        synchronized (this) {
            open.forEach((exchange, waiting) -> {
                if (waiting == client) {
                    unanswered.add(exchange);
                }
            });
            unanswered.forEach(open::remove);
            change();
        }
        unanswered.forEach(this::tell);
    }

    synchronized void clear() {
        said.clear();
        bytes = 0;
    }

    /** All exchanges, unknown APIs and tokens of SASL included. */
    public List<RecordedExchange<?, ?>> all() {
        return snapshot().stream()
                .<RecordedExchange<?, ?>>map(exchange -> new RecordedExchange<>(exchange, registry, redactor))
                .toList();
    }

    @Override
    public Iterator<RecordedExchange<?, ?>> iterator() {
        return all().iterator();
    }

    private synchronized List<Exchange> snapshot() {
        return List.copyOf(said.keySet());
    }

    /** The exchanges that began with one type of request. */
    public <Q extends KafkaRequest<R>, R> List<RecordedExchange<Q, R>> of(Class<Q> request) {
        return find(request, snapshot());
    }

    /** The exchanges that began with one type of request, whose record does not name its response. */
    public <Q, R> List<RecordedExchange<Q, R>> of(Class<Q> request, Class<R> response) {
        return find(request, snapshot());
    }

    private <Q, R> List<RecordedExchange<Q, R>> find(Class<Q> request, List<Exchange> among) {
        int apiKey = registry.codec(request).apiKey();
        return among.stream()
                .filter(exchange -> exchange.id().apiKey() == apiKey)
                .map(exchange -> new RecordedExchange<Q, R>(exchange, registry, redactor))
                .toList();
    }

    /**
     * Waits until a request of one type has been answered, or its connection has ended. One that was there before the call
     * counts, too.
     *
     * @return the first such exchange
     * @throws AssertionError when there is none in time
     */
    public <Q extends KafkaRequest<R>, R> RecordedExchange<Q, R> await(Class<Q> request, Duration limit) {
        return await(request, exchange -> true, limit);
    }

    /** The same, for the first exchange that meets a condition. */
    public <Q extends KafkaRequest<R>, R> RecordedExchange<Q, R> await(
            Class<Q> request, Predicate<? super RecordedExchange<Q, R>> condition, Duration limit) {
        return awaitAny(request, condition, limit);
    }

    /** The same, for a request whose record does not name its response. */
    public <Q, R> RecordedExchange<Q, R> await(
            Class<Q> request, Class<R> response, Predicate<? super RecordedExchange<Q, R>> condition, Duration limit) {
        return awaitAny(request, condition, limit);
    }

    private <Q, R> RecordedExchange<Q, R> awaitAny(
            Class<Q> request, Predicate<? super RecordedExchange<Q, R>> condition, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        while (true) {
            long seen = changes();
            // The condition is the caller's code and may take long, so nobody else waits for it.
            Optional<RecordedExchange<Q, R>> found =
                    this.<Q, R>find(request, over()).stream().filter(condition).findFirst();
            if (found.isPresent()) {
                return found.get();
            }
            if (!awaitChange(seen, end)) {
                throw new AssertionError("No such " + request.getSimpleName() + " within " + Deadline.seconds(limit)
                        + ". These APIs were called: " + callsByApi());
            }
        }
    }

    /** Waits until something holds that requests of clients bring about, and says whether it does. */
    boolean await(BooleanSupplier condition, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        while (true) {
            long seen = changes();
            if (condition.getAsBoolean()) {
                return true;
            }
            if (System.nanoTime() >= end) {
                return false;
            }
            // A request that wants no answer is no news when it has been handled, so nobody waits long for news.
            awaitChange(seen, Math.min(end, System.nanoTime() + LONGEST_SLEEP));
        }
    }

    private synchronized long changes() {
        return changes;
    }

    private synchronized List<Exchange> over() {
        return said.keySet().stream()
                .filter(exchange -> !open.containsKey(exchange))
                .toList();
    }

    /** Waits for news until a moment, as {@link System#nanoTime} tells it, and says whether there are any. */
    private synchronized boolean awaitChange(long seen, long end) {
        try {
            for (long left = end - System.nanoTime(); changes == seen; left = end - System.nanoTime()) {
                if (left <= 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for clients.", e);
        }
    }

    private String callsByApi() {
        Map<String, Long> calls = all().stream()
                .collect(Collectors.groupingBy(RecordedExchange::api, TreeMap::new, Collectors.counting()));
        return calls.isEmpty()
                ? "none"
                : calls.entrySet().stream()
                        .map(entry -> entry.getKey() + " (" + entry.getValue() + ")")
                        .collect(Collectors.joining(", "));
    }

    /** How many exchanges there are, and what they are. */
    @Override
    public String toString() {
        return callsByApi();
    }
}

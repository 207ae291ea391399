package dev.wirecord.net;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RecordingReader;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.net.internal.dispatch.Dispatcher;
import dev.wirecord.net.internal.dispatch.ExchangeLog;
import dev.wirecord.net.internal.transport.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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

    private static final long LONGEST_SLEEP = 50_000_000;

    private final CodecRegistry registry;
    private final Redactor redactor;

    private final ExchangeLog log;

    Exchanges(Dispatcher dispatcher) {
        this.log = dispatcher.log();
        this.registry = dispatcher.registry();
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
        log.listen(listener);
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
            log.record(file, leavesOut);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    void clear() {
        log.clear();
    }

    /** All exchanges, unknown APIs and tokens of SASL included. */
    public List<RecordedExchange<?, ?>> all() {
        return log.all().stream()
                .<RecordedExchange<?, ?>>map(exchange -> new RecordedExchange<>(exchange, registry, redactor, log))
                .toList();
    }

    @Override
    public Iterator<RecordedExchange<?, ?>> iterator() {
        return all().iterator();
    }

    /** The exchanges that began with one type of request. */
    public <Q extends KafkaRequest<R>, R> List<RecordedExchange<Q, R>> of(Class<Q> request) {
        return find(request, log.all());
    }

    /** The exchanges that began with one type of request, whose record does not name its response. */
    public <Q, R> List<RecordedExchange<Q, R>> of(Class<Q> request, Class<R> response) {
        return find(request, log.all());
    }

    private <Q, R> List<RecordedExchange<Q, R>> find(Class<Q> request, List<Exchange> among) {
        int apiKey = registry.codec(request).apiKey();
        return among.stream()
                .filter(exchange -> exchange.id().apiKey() == apiKey)
                .map(exchange -> new RecordedExchange<Q, R>(exchange, registry, redactor, log))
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
        if (!log.keepsHistory()) {
            throw new IllegalStateException(
                    "await needs the history of exchanges, which history(false) has turned off");
        }
        long end = System.nanoTime() + limit.toNanos();
        while (true) {
            long seen = log.changes();
            // The condition is the caller's code and may take long, so nobody else waits for it.
            Optional<RecordedExchange<Q, R>> found = this.<Q, R>find(request, log.finished()).stream()
                    .filter(condition)
                    .findFirst();
            if (found.isPresent()) {
                return found.get();
            }
            if (!log.awaitChange(seen, end)) {
                throw new AssertionError("No matching " + request.getSimpleName() + " within " + Deadline.seconds(limit)
                        + ". These APIs were called: " + callsByApi());
            }
        }
    }

    /** Waits until something holds that requests of clients bring about, and says whether it does. */
    boolean await(BooleanSupplier condition, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        while (true) {
            long seen = log.changes();
            if (condition.getAsBoolean()) {
                return true;
            }
            if (System.nanoTime() >= end) {
                return false;
            }
            // A request that wants no answer is no news when it has been handled, so nobody waits long for news.
            log.awaitChange(seen, Math.min(end, System.nanoTime() + LONGEST_SLEEP));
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

package dev.wirecord.net.internal.client;

import dev.wirecord.conversation.Conversation;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.net.internal.transport.Deadline;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.internal.transport.FrameInput;
import dev.wirecord.net.internal.transport.Transport;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The calls that are open on one connection. One thread writes requests, one reads answers, and one watches the time, so a
 * broker that is slow to read never holds up a caller, and one that is silent is noticed whatever the others do. A caller
 * writes a small request itself when the broker has answered all others: the system takes it at once, and a change of threads
 * would cost as much time as the broker.
 */
public final class InFlightRequests {

    private static final int SLICE = 1 << 16;
    private static final long THREAD_END_MS = 1000;

    /** Less than any system's buffer for an idle connection has room for. */
    private static final int SMALL = 4096;

    /** How large an answer may be is for the request to say. */
    public static final ReadLimits LIMITS = ReadLimits.DEFAULT.withMaxFrameBytes(1 << 30);

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** What has to be said from time to time before anything else. */
    public interface Renewal {
        boolean isDue();

        /** Runs on the thread that writes, which may {@linkplain #sendFirst send} something and wait for the answer. */
        void run() throws IOException;
    }

    private final Endpoint broker;
    private final Transport wire;
    private final OutputStream out;
    private final AtomicInteger correlationIds = new AtomicInteger();
    private final Conversation conversation = new Conversation();
    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch ended = new CountDownLatch(1);

    /** The oldest first, which is the first to run out of time. */
    private final Map<Exchange, Call<?>> open = new LinkedHashMap<>();

    private List<Exchange> unsent = new ArrayList<>();

    /** Whether there was a request without an answer: nobody knows when the broker has read it. */
    private boolean hasUnanswered;

    private @Nullable IOException failure;
    private @Nullable Renewal renewal;

    private InFlightRequests(Endpoint broker, Transport wire) throws IOException {
        this.broker = broker;
        this.wire = wire;
        this.out = new BufferedOutputStream(wire.out(), SLICE);
    }

    /** Starts to write and to read. */
    public static InFlightRequests start(Endpoint broker, Transport wire) throws IOException {
        InFlightRequests pipeline = new InFlightRequests(broker, wire);
        pipeline.startThread("writer", pipeline::writeRequests);
        pipeline.startThread("reader", pipeline::readResponses);
        return pipeline;
    }

    /** Gives requests a time limit, from the call to the answer. Until then whoever sends them watches the time. */
    public void limit(Duration limit) {
        startThread("timer", () -> watchTime(limit));
    }

    synchronized void renewWith(Renewal newRenewal) {
        renewal = newRenewal;
    }

    private void startThread(String name, Work work) {
        Thread thread = new Thread(() -> run(work), "kafka-connection-" + name + " " + broker);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    private void run(Work work) {
        try {
            work.run();
        } catch (Throwable e) { // also an error, after which nobody else would end the calls
            end(new IOException("The connection to " + broker + " was lost: " + e.getMessage(), e));
        }
    }

    public Endpoint broker() {
        return broker;
    }

    int nextCorrelationId() {
        return correlationIds.getAndIncrement();
    }

    /** Sends a request, now or in its turn. Its future fails at once when the connection has ended. */
    public <R> CompletableFuture<R> send(Call<R> call, ByteBuffer frame) {
        try {
            enqueue(call, frame).ifPresent(alone -> run(() -> write(List.of(alone))));
        } catch (IOException e) {
            call.fail(e);
        }
        return call.response();
    }

    /** Queues a request, or returns it where the caller may write it itself. */
    private synchronized Optional<Exchange> enqueue(Call<?> call, ByteBuffer frame) throws IOException {
        boolean isAlone = open.isEmpty() && renewal == null && frame.remaining() <= SMALL;
        Exchange exchange = open(call, frame);
        hasUnanswered |= !exchange.expectsResponse();
        if (isAlone && !hasUnanswered) {
            return Optional.of(exchange);
        }
        unsent.add(exchange);
        notifyAll();
        return Optional.empty();
    }

    /** Sends a request before those that are queued. Only for {@linkplain Renewal#run the thread that writes}. */
    <R> CompletableFuture<R> sendFirst(Call<R> call, ByteBuffer frame) {
        try {
            write(List.of(open(call, frame)));
        } catch (IOException e) {
            call.fail(e);
        }
        return call.response();
    }

    /** Opens a call, or throws what has ended the connection. */
    private synchronized Exchange open(Call<?> call, ByteBuffer frame) throws IOException {
        if (failure != null) {
            throw failure;
        }
        Exchange exchange = conversation.request(frame);
        call.start();
        open.put(exchange, call);
        return exchange;
    }

    private void writeRequests() throws IOException, InterruptedException {
        for (List<Exchange> next = takeUnsent(); !next.isEmpty(); next = takeUnsent()) {
            Renewal due = renewal();
            if (due != null && due.isDue()) {
                due.run();
            }
            write(next);
        }
    }

    private synchronized @Nullable Renewal renewal() {
        return renewal;
    }

    /** Writes each frame in one go, so that those of several threads do not mix. */
    private void write(List<Exchange> exchanges) throws IOException {
        for (Exchange exchange : exchanges) {
            ByteBuffer frame = exchange.frame();
            out.write(frame.array(), frame.arrayOffset() + frame.position(), frame.remaining());
        }
        out.flush();
        for (Exchange exchange : exchanges) {
            if (!exchange.expectsResponse()) {
                close(exchange).ifPresent(Call::finishUnanswered);
            }
        }
    }

    /** Waits for requests; there are none when the connection has ended. */
    private synchronized List<Exchange> takeUnsent() throws InterruptedException {
        while (unsent.isEmpty() && failure == null) {
            wait();
        }
        List<Exchange> taken = unsent;
        unsent = new ArrayList<>();
        return taken;
    }

    private void readResponses() throws IOException {
        FrameInput frames = FrameInput.responses(wire.in());
        if (!frames.next(LIMITS)) {
            throw new SSLException("it was closed before the first answer (does the port want TLS?)");
        }
        do {
            ByteBuffer frame = frames.whole();
            Exchange exchange = conversation.response(frame);
            conversation.answer(exchange, frame);
            close(exchange).ifPresent(call -> call.answer(frame));
        } while (frames.next(LIMITS));
        throw new EOFException(
                "the broker closed it, as it does when a login is missing, a request cannot be read, or nothing"
                        + " was said for long");
    }

    /** Takes an exchange off the open ones; it is none when the connection has ended meanwhile. */
    private synchronized Optional<Call<?>> close(Exchange exchange) {
        return Optional.ofNullable(open.remove(exchange));
    }

    /**
     * Ends the connection when the oldest request has no answer in time: a broker answers in order, so all later ones would
     * wait for it, too. Requests that are sent while this sleeps end later than the sleep.
     */
    private void watchTime(Duration limit) throws InterruptedException {
        long left = limit.toNanos();
        while (!ended.await(left, TimeUnit.NANOSECONDS)) {
            Optional<Call<?>> oldest = oldest();
            left = limit.toNanos()
                    - oldest.map(call -> System.nanoTime() - call.sentAt()).orElse(0L);
            if (left <= 0) {
                end(new SocketTimeoutException(broker + " did not answer "
                        + oldest.orElseThrow().request() + " within " + Deadline.seconds(limit) + "."));
            }
        }
    }

    private synchronized Optional<Call<?>> oldest() {
        return open.values().stream().findFirst();
    }

    /** Ends the connection and everything that is open; only the first cause counts. */
    public void end(IOException cause) {
        List<Call<?>> left;
        synchronized (this) {
            if (failure != null) {
                return;
            }
            failure = cause;
            left = List.copyOf(open.values());
            open.clear();
            unsent.clear();
            notifyAll();
        }
        ended.countDown();
        wire.close();
        left.forEach(call -> call.fail(cause));
    }

    /** Ends the connection and waits for its threads, but not for what callers do on them. */
    public void close() {
        end(new IOException("The connection to " + broker + " was closed by this side."));
        try {
            for (Thread thread : threads) {
                if (thread != Thread.currentThread()) {
                    thread.join(THREAD_END_MS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

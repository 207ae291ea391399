package dev.wirecord.netty;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaConnectionBuilder;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.netty.Jobs.Job;
import dev.wirecord.netty.Jobs.JobRequest;
import dev.wirecord.netty.Jobs.JobResponse;
import java.net.SocketTimeoutException;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What callers and handlers may do with their threads. */
class CallerThreadsTest extends ServiceFixture {

    private static final JobRequest FAST = new JobRequest(Jobs.FAST);

    private final Jobs jobs = new Jobs();

    private KafkaConnectionBuilder service() {
        return to(start(Host.SERVER, List.of(jobs.handler())));
    }

    @Test
    void anInterruptEndsCallAndCancelsIt() throws Exception {
        try (KafkaConnection client = service().open()) {
            FutureTask<JobResponse> task = new FutureTask<>(() -> client.call(new JobRequest(1)));
            Thread caller = Thread.startVirtualThread(task);
            Job job = jobs.next();

            caller.interrupt();

            assertInstanceOf(
                    InterruptedException.class,
                    assertThrows(ExecutionException.class, task::get).getCause());
            job.awaitCancel();
            job.finish();
            assertEquals(new JobResponse(Jobs.FAST), client.call(FAST));
        }
    }

    @Test
    void anInterruptedThreadSendsNothing() throws Exception {
        try (KafkaConnection client = service().open()) {
            Thread.currentThread().interrupt();

            assertThrows(InterruptedException.class, () -> client.call(new JobRequest(1)));

            client.call(FAST);
            assertFalse(jobs.hasNext());
        }
    }

    @Test
    void waitingOnTheReaderFailsAtOnceAndKeepsTheConnection() throws Exception {
        try (KafkaConnection client = service().open()) {
            var callback = client.send(new JobRequest(1)).thenRun(() -> {
                var inner = client.send(FAST);
                assertThrows(IllegalStateException.class, inner::join);
                assertThrows(IllegalStateException.class, inner::get);
                assertThrows(IllegalStateException.class, () -> inner.get(1, SECONDS));
                assertThrows(IllegalStateException.class, inner.thenApply(JobResponse::id)::join);
                assertEquals(
                        "Cannot wait for a call in a callback of the same connection, because the callback runs on the thread"
                                + " that reads the response. The request is still sent. Chain the calls with thenCompose, or wait in"
                                + " thenApplyAsync.",
                        assertThrows(IllegalStateException.class, () -> client.call(FAST))
                                .getMessage());
            });

            jobs.next().finish();

            callback.get();
            assertEquals(new JobResponse(Jobs.FAST), client.call(FAST));
        }
    }

    @Test
    void aCallbackCanWaitForAnotherConnectionOrAFinishedCall() throws Exception {
        KafkaConnectionBuilder builder = service();
        try (KafkaConnection client = builder.open();
                KafkaConnection other = builder.open()) {
            var call = client.send(new JobRequest(1));
            var sum = call.thenApply(
                    _ -> call.join().id() + other.send(FAST).join().id());

            jobs.next().finish();

            assertEquals(1, sum.get());
        }
    }

    @Test
    @Tag("slow")
    void aTimeoutNamesTheCallbackThatBlocks() throws Exception {
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        CountDownLatch isBlocking = new CountDownLatch(1);
        try (KafkaConnection client =
                service().requestTimeout(Duration.ofSeconds(4)).open()) {
            var _ = client.send(new JobRequest(1)).thenRun(() -> {
                isBlocking.countDown();
                resumed.join();
            });
            jobs.next().finish();
            assertTrue(isBlocking.await(TIMEOUT_SECONDS, SECONDS));

            String message = assertThrows(SocketTimeoutException.class, () -> client.call(FAST))
                    .getMessage();

            resumed.complete(true);
            assertTrue(
                    String.valueOf(message)
                            .endsWith(
                                    "A callback of JobRequest is blocking the thread that reads responses. Run it with thenApplyAsync."),
                    message);
        }
    }

    @Test
    void theLibrarysThreadsInheritTheClassLoaderButNoThreadLocal() throws Exception {
        ThreadLocal<String> user = new InheritableThreadLocal<>();
        List<String> seen = new CopyOnWriteArrayList<>();
        CodecRegistry registry = CodecRegistry.load();
        try (URLClassLoader loader = new URLClassLoader(new URL[0], getClass().getClassLoader())) {
            Consumer<String> note = role -> seen.add(role + " " + user.get() + " "
                    + loader.equals(Thread.currentThread().getContextClassLoader()));
            CountDownLatch hasCallback = new CountDownLatch(1);
            Filter login = Filter.of(JobRequest.class, (request, _, next) -> {
                note.accept("filter");
                user.set("admin");
                return next.apply(request);
            });
            Filter handler = Filter.serveBlocking(JobRequest.class, (request, _) -> {
                note.accept("handler");
                hasCallback.await();
                return new JobResponse(request.id());
            });
            FutureTask<Void> program = new FutureTask<>(() -> {
                user.set("admin");
                Thread.currentThread().setContextClassLoader(loader);
                try (KafkaServer server = KafkaServer.service()
                                .registry(registry)
                                .filter(login)
                                .filter(handler)
                                .start();
                        KafkaConnection client = KafkaConnection.to(server.address())
                                .registry(registry)
                                .open()) {
                    var called = client.send(FAST).thenRun(() -> note.accept("callback"));
                    hasCallback.countDown();
                    return called.get();
                }
            });

            Thread.startVirtualThread(program);
            program.get();
        }

        assertEquals(List.of("filter null true", "handler null true", "callback null true"), seen);
    }
}

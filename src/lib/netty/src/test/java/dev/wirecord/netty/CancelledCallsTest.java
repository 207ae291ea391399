package dev.wirecord.netty;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.BlockingHandler;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.netty.Jobs.JobRequest;
import dev.wirecord.netty.Jobs.JobResponse;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What a cancelled call still takes from its connection and its executor. */
@Tag("slow")
class CancelledCallsTest extends ServiceFixture {

    /** More than either host reads from one connection. */
    private static final int CALLS = 300;

    private static final Duration NO_TIMEOUT = Duration.ofMinutes(10);

    private final CountDownLatch resume = new CountDownLatch(1);
    private final Semaphore started = new Semaphore(0);

    private final BlockingHandler<JobRequest, JobResponse> stuck = (request, _) -> {
        if (request.id() != Jobs.FAST) {
            started.release();
            resume.await();
        }
        return new JobResponse(request.id());
    };

    @AfterEach
    void resumeHandlers() {
        resume.countDown();
    }

    @ParameterizedTest
    @EnumSource
    void aRunningBlockingCallFreesItsPlace(Host host) throws Exception {
        Filter handler = Filter.serveBlocking(JobRequest.class, stuck);
        try (KafkaConnection client =
                to(start(host, NO_TIMEOUT, List.of(handler))).open()) {
            for (int id = 1; id <= CALLS; id++) {
                var call = client.send(new JobRequest(id));
                assertTrue(started.tryAcquire(TIMEOUT_SECONDS, SECONDS), "call " + id + " has not started");
                call.cancel(false);
            }

            assertEquals(new JobResponse(Jobs.FAST), client.call(new JobRequest(Jobs.FAST)));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aQueuedCallFreesItsPlaceAndItsTask(Host host) throws Exception {
        BlockingQueue<Runnable> queue = new ArrayBlockingQueue<>(1);
        ThreadPoolExecutor executor = new ThreadPoolExecutor(1, 1, 1, SECONDS, queue);
        Filter handler = Filter.serveBlocking(JobRequest.class, executor, stuck);
        try (KafkaConnection client =
                to(start(host, NO_TIMEOUT, List.of(handler))).open()) {
            var running = client.send(new JobRequest(-1));
            started.acquire();
            for (int id = 1; id <= CALLS; id++) {
                var call = client.send(new JobRequest(id));
                await("a queued task", () -> !queue.isEmpty());
                call.cancel(false);
                await("an empty queue", queue::isEmpty);
            }
            resume.countDown();

            assertEquals(new JobResponse(-1), running.get());
            assertEquals(new JobResponse(Jobs.FAST), client.call(new JobRequest(Jobs.FAST)));
            assertEquals(0, started.availablePermits());
        } finally {
            executor.shutdownNow();
        }
    }

    @ParameterizedTest
    @CsvSource({"SERVER, false", "SERVER, true", "NETTY, false", "NETTY, true"})
    void aCloseSendsTheCancellationsFirst(Host host, boolean timesOut) throws Exception {
        BlockingQueue<Runnable> arrived = new LinkedBlockingQueue<>();
        Semaphore closed = new Semaphore(0);
        Filter closing = Filter.perConnection(connection -> {
            connection.onClose(closed::release);
            return (request, _, next) -> next.send(request);
        });
        InetSocketAddress service =
                start(host, NO_TIMEOUT, List.of(closing, Filter.serveBlocking(JobRequest.class, arrived::add, stuck)));
        resume.countDown();

        for (int i = 0; i < 20; i++) {
            Runnable task;
            try (KafkaConnection client = to(service).open()) {
                var call = client.send(new JobRequest(1));
                task = arrived.take();
                if (timesOut) {
                    assertThrows(CompletionException.class, call.orTimeout(1, TimeUnit.MILLISECONDS)::join);
                } else {
                    call.cancel(false);
                }
            }
            // Without the cancellation, the server would keep the connection for the call's response.
            assertTrue(closed.tryAcquire(TIMEOUT_SECONDS / 2, SECONDS), "the call is still in flight");
            task.run();
        }

        assertEquals(0, started.availablePermits());
    }

    @Test
    void aCloseEndsAlthoughTheServerDoesNotRead() throws Exception {
        Jobs jobs = new Jobs();
        InetSocketAddress service = start(KafkaServer.service()
                .filterTimeout(NO_TIMEOUT)
                .maxTotalInFlightBytes(1 << 20)
                .filter(jobs.handler()));
        KafkaConnection client = to(service).requestTimeout(NO_TIMEOUT).open();
        var first = client.send(new JobRequest(1, ByteBuffer.allocate(1 << 20)));
        jobs.next();
        List<CompletableFuture<JobResponse>> blocked = IntStream.range(0, 20)
                .mapToObj(_ -> client.send(new JobRequest(2, ByteBuffer.allocate(1 << 20))))
                .toList();
        first.cancel(false);

        pool.submit(client::close).get(TIMEOUT_SECONDS, SECONDS);

        assertTrue(blocked.stream().allMatch(CompletableFuture::isCompletedExceptionally));
    }

    /** Compares the thread's CPU time with that of sending, so that the machine's load does not matter. */
    @Test
    void cancellingManyCallsInAnyOrderTakesLinearTime() throws Exception {
        InetSocketAddress service = start(Host.SERVER, NO_TIMEOUT, List.of(new Jobs().handler()));
        try (KafkaConnection client = to(service).requestTimeout(NO_TIMEOUT).open()) {
            List<CompletableFuture<JobResponse>> calls = new ArrayList<>();
            long start = cpuNanos();
            for (int id = 1; id <= 100_000; id++) {
                calls.add(client.send(new JobRequest(id)));
            }
            long sendNanos = cpuNanos() - start;
            Collections.shuffle(calls, new Random(1));

            start = cpuNanos();
            calls.forEach(call -> call.cancel(false));
            long cancelNanos = cpuNanos() - start;

            assertTrue(cancelNanos < 15 * sendNanos, cancelNanos + " ns to cancel, and " + sendNanos + " ns to send");
        }
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}

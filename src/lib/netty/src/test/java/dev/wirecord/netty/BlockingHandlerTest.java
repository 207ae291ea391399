package dev.wirecord.netty;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.CallFailedException;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.filter.CallRejectedException;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.netty.Jobs.JobRequest;
import dev.wirecord.netty.Jobs.JobResponse;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BlockingHandlerTest extends ServiceFixture {

    private final List<Integer> started = new CopyOnWriteArrayList<>();
    private final CountDownLatch resume = new CountDownLatch(1);

    /** The test runs the queued calls itself. */
    private final BlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();

    private Filter queued() {
        return Filter.serveBlocking(JobRequest.class, queue::add, (request, _) -> {
            started.add(request.id());
            return new JobResponse(request.id());
        });
    }

    @ParameterizedTest
    @EnumSource
    void callsBlockTogetherOnVirtualThreads(Host host) throws Exception {
        CountDownLatch together = new CountDownLatch(50);
        Filter handler = Filter.serveBlocking(JobRequest.class, (request, _) -> {
            together.countDown();
            together.await();
            assertTrue(Thread.currentThread().isVirtual());
            return new JobResponse(request.id());
        });
        try (KafkaConnection client = to(start(host, List.of(handler))).open()) {
            List<CompletableFuture<JobResponse>> calls = new ArrayList<>();
            for (int id = 0; id < 50; id++) {
                calls.add(client.send(new JobRequest(id)));
            }

            for (int id = 0; id < 50; id++) {
                assertEquals(new JobResponse(id), calls.get(id).get());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aThrownRejectionReachesTheClientAndNoOtherExceptionDoes(Host host) throws Exception {
        Filter handler = Filter.serveBlocking(JobRequest.class, (request, _) -> {
            CallRejectedException rejection = new CallRejectedException(KafkaError.POLICY_VIOLATION, "no");
            throw switch (request.id()) {
                case 1 -> rejection;
                case 2 -> new IOException(rejection);
                default -> new IOException("secret");
            };
        });
        try (KafkaConnection client = to(start(host, List.of(handler))).open()) {
            for (int id = 1; id <= 3; id++) {
                JobRequest request = new JobRequest(id);

                CallFailedException failure = assertThrows(CallFailedException.class, () -> client.call(request));

                assertEquals(id < 3 ? KafkaError.POLICY_VIOLATION : KafkaError.UNKNOWN_SERVER_ERROR, failure.error());
                assertEquals(id < 3 ? Optional.of("no") : Optional.empty(), failure.errorMessage());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFullOrStoppedExecutorFailsOnlyItsCall(Host host) throws Exception {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(1, 1, 1, SECONDS, new ArrayBlockingQueue<>(1));
        Filter handler = Filter.serveBlocking(JobRequest.class, executor, (request, _) -> {
            resume.await();
            return new JobResponse(request.id());
        });
        try (KafkaConnection client = to(start(host, List.of(handler))).open()) {
            var running = client.send(new JobRequest(1));
            var waiting = client.send(new JobRequest(2));

            assertEquals(KafkaError.THROTTLING_QUOTA_EXCEEDED, Calls.errorOf(client.send(new JobRequest(3))::join));
            resume.countDown();
            assertEquals(
                    List.of(1, 2), List.of(running.get().id(), waiting.get().id()));
            executor.close();
            assertEquals(KafkaError.THROTTLING_QUOTA_EXCEEDED, Calls.errorOf(client.send(new JobRequest(4))::join));
        } finally {
            executor.shutdownNow();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aQueuedCallDoesNotStartAfterItWasCancelled(Host host) throws Exception {
        try (KafkaConnection client = to(start(host, List.of(queued()))).open()) {
            var cancelled = client.send(new JobRequest(1));
            Runnable first = queue.take();

            cancelled.cancel(false);
            var later = client.send(new JobRequest(2));
            // The server reads in order, so it has the cancellation by now.
            Runnable second = queue.take();
            first.run();
            second.run();

            assertEquals(new JobResponse(2), later.get());
            assertEquals(List.of(2), started);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aQueuedCallDoesNotStartAfterItsTimeout(Host host) throws Exception {
        try (KafkaConnection client =
                to(start(host, Duration.ofSeconds(1), List.of(queued()))).open()) {
            assertEquals(KafkaError.REQUEST_TIMED_OUT, Calls.errorOf(client.send(new JobRequest(1))::join));

            queue.take().run();

            assertEquals(List.of(), started);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aQueuedCallRunsAfterAFilterHasRespondedWithoutIt(Host host) throws Exception {
        Filter early = Filter.of(JobRequest.class, (request, _, next) -> {
            var _ = next.apply(request);
            return CompletableFuture.completedFuture(new JobResponse(-1));
        });
        try (KafkaConnection client = to(start(host, List.of(early, queued()))).open()) {
            assertEquals(new JobResponse(-1), client.call(new JobRequest(1)));

            queue.take().run();

            assertEquals(List.of(1), started);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aHalfClosedClientGetsTheResponseOfAQueuedCall(Host host) throws Exception {
        Frames frames = new Frames(CodecRegistry.load());
        Filter handler = Filter.serveBlocking(JobRequest.class, queue::add, (request, context) -> {
            context.onCancel(resume::countDown);
            resume.await();
            return new JobResponse(request.id());
        });
        try (Socket socket = connect(start(host, List.of(handler)))) {
            socket.getOutputStream()
                    .write(frames.encodeRequest(new RequestHeader(Jobs.API_KEY, 0, 7, "test"), new JobRequest(1)));
            socket.shutdownOutput();

            queue.take().run();

            assertReceives(socket, frames.encodeResponse(Jobs.API_KEY, 0, new ResponseHeader(7), new JobResponse(1)));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRunningHandlerIsToldButNotInterrupted(Host host) throws Exception {
        CountDownLatch isRunning = new CountDownLatch(1);
        CompletableFuture<Boolean> wasInterrupted = new CompletableFuture<>();
        Filter handler = Filter.serveBlocking(JobRequest.class, (request, context) -> {
            CompletableFuture<Boolean> told = new CompletableFuture<>();
            context.onCancel(() -> told.complete(true));
            isRunning.countDown();
            told.join();
            wasInterrupted.complete(Thread.interrupted());
            return new JobResponse(request.id());
        });
        try (KafkaConnection client = to(start(host, List.of(handler))).open()) {
            var call = client.send(new JobRequest(1));
            isRunning.await();

            call.cancel(true);

            assertFalse(wasInterrupted.get());
        }
    }
}

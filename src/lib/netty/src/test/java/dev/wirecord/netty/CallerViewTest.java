package dev.wirecord.netty;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.CallFailedException;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.netty.Jobs.JobRequest;
import dev.wirecord.netty.Jobs.JobResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The threads of asynchronous callbacks, and the stack traces of failed calls. */
class CallerViewTest extends ServiceFixture {

    private static final InheritableThreadLocal<String> USER = new InheritableThreadLocal<>();

    private final Jobs jobs = new Jobs();

    @Test
    void asynchronousCallbacksBlockSideBySide() throws Exception {
        int count = 300;
        CountDownLatch together = new CountDownLatch(count);
        try (KafkaConnection client =
                to(start(Host.SERVER, List.of(jobs.handler()))).open()) {
            List<CompletableFuture<Boolean>> callbacks = IntStream.range(0, count)
                    .mapToObj(_ -> client.send(new JobRequest(Jobs.FAST))
                            .thenApply(JobResponse::id)
                            .thenApplyAsync(_ -> {
                                together.countDown();
                                return assertDoesNotThrow(() -> together.await(TIMEOUT_SECONDS, SECONDS));
                            }))
                    .toList();

            assertTrue(callbacks.stream().allMatch(CompletableFuture::join));
        }
    }

    @Test
    void aCallbackHasAVirtualThreadWithoutThreadLocalsEvenIfNothingWasSent() throws Exception {
        try (KafkaConnection client =
                to(start(Host.SERVER, List.of(jobs.handler()))).open()) {
            var responded = client.send(new JobRequest(Jobs.FAST));
            responded.get();
            USER.set("till");

            for (CompletableFuture<?> call : List.of(responded, client.sendFrame(ByteBuffer.allocate(1)))) {
                assertEquals(
                        "true null",
                        call.handleAsync((_, _) -> Thread.currentThread().isVirtual() + " " + USER.get())
                                .get());
            }
        } finally {
            USER.remove();
        }
    }

    @Test
    void aRejectedCallHasTheStackTraceOfItsCaller() {
        Filter denying = Filter.serve(JobRequest.class, (_, context) -> context.reject(KafkaError.POLICY_VIOLATION));
        try (KafkaConnection client = to(start(Host.SERVER, List.of(denying))).open()) {
            assertHasCaller(assertThrows(CallFailedException.class, () -> client.call(new JobRequest(1))));
        }
    }

    @Test
    void eachCallOfALostConnectionHasTheStackTraceOfItsCaller() {
        KafkaServer server = KafkaServer.service().filter(jobs.handler()).start();
        try (KafkaConnection client = KafkaConnection.open(server.address())) {
            server.close();
            IOException shared = assertInstanceOf(
                    IOException.class,
                    assertThrows(ExecutionException.class, client.send(new JobRequest(1))::get)
                            .getCause());
            StackTraceElement[] sharedTrace = shared.getStackTrace();

            IOException failure = assertThrows(IOException.class, () -> client.call(new JobRequest(1)));

            assertHasCaller(failure);
            assertEquals(shared.toString(), failure.toString());
            assertEquals(shared.getCause(), failure.getCause());
            assertEquals(List.of(sharedTrace), List.of(shared.getStackTrace()));
        }
    }

    private static void assertHasCaller(Throwable failure) {
        assertTrue(
                Arrays.stream(failure.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(CallerViewTest.class.getName())),
                () -> Arrays.toString(failure.getStackTrace()));
    }
}

package dev.wirecord.netty;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.net.filter.Filter;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** A custom API whose calls wait until the test ends them. */
final class Jobs {

    static final int API_KEY = 1890;

    /** Calls with this id get their response at once. */
    static final int FAST = 0;

    @KafkaMessage(apiKey = API_KEY)
    record JobRequest(int id, ByteBuffer data) implements KafkaRequest<JobResponse> {
        JobRequest(int id) {
            this(id, ByteBuffer.allocate(0));
        }
    }

    @KafkaMessage(apiKey = API_KEY)
    record JobResponse(int id) {}

    /** A call that has reached the handler. */
    record Job(JobRequest request, CompletableFuture<JobResponse> response, CompletableFuture<Boolean> cancelled) {
        void finish() {
            response.complete(new JobResponse(request.id()));
        }

        void awaitCancel() throws Exception {
            cancelled.get(SocketFixture.TIMEOUT_SECONDS, SECONDS);
        }
    }

    private final BlockingQueue<Job> started = new LinkedBlockingQueue<>();

    /** Returns a handler that notes a cancellation, and otherwise ignores it. */
    Filter handler() {
        return Filter.serve(JobRequest.class, (request, context) -> {
            Job job = new Job(request, new CompletableFuture<>(), new CompletableFuture<>());
            context.onCancel(() -> job.cancelled().complete(true));
            if (request.id() == FAST) {
                job.finish();
            } else {
                started.add(job);
            }
            return job.response();
        });
    }

    /** Waits for the next call that is not fast. */
    Job next() throws InterruptedException {
        Job job = started.poll(SocketFixture.TIMEOUT_SECONDS, SECONDS);
        assertNotNull(job, "no call has reached the handler");
        return job;
    }

    boolean hasNext() {
        return !started.isEmpty();
    }
}

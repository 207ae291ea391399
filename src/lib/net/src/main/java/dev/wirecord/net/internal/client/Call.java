package dev.wirecord.net.internal.client;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/**
 * A request and the future of its response.
 *
 * @param <R> the response type
 */
final class Call<R> {

    private final String request;
    private final Function<ByteBuffer, R> decoder;
    private final SpinWait spinWait;
    private final CompletableFuture<R> response = new Response();
    private long sentAt;
    private long timeoutStart;
    private boolean isWritten;

    private final class Response extends CompletableFuture<R> {

        @Override
        public R join() {
            spinWait.spin(this);
            return super.join();
        }

        @Override
        public R get() throws InterruptedException, ExecutionException {
            spinWait.spin(this);
            return super.get();
        }
    }

    /**
     * Creates a call.
     *
     * @param request the name of the request, for errors
     * @param decoder decodes the response frame
     */
    Call(String request, SpinWait spinWait, Function<ByteBuffer, R> decoder) {
        this.request = request;
        this.spinWait = spinWait;
        this.decoder = decoder;
    }

    String request() {
        return request;
    }

    CompletableFuture<R> response() {
        return response;
    }

    /** Returns when the call was made, on the {@link TimeoutClock}. */
    long timeoutStart() {
        return timeoutStart;
    }

    void start(TimeoutClock clock) {
        sentAt = System.nanoTime();
        timeoutStart = clock.at(sentAt);
    }

    /** Notes that the request is about to be written. The lock of its connection guards this. */
    void markWritten() {
        isWritten = true;
    }

    boolean isWritten() {
        return isWritten;
    }

    void complete(ByteBuffer frame) {
        spinWait.recordResponse(sentAt);
        try {
            response.complete(decoder.apply(frame));
        } catch (Throwable e) { // whatever fails, the caller must not wait forever
            response.completeExceptionally(e);
        }
    }

    /** Completes a Produce request with acks=0 after it was written. */
    void completeWithoutResponse() {
        response.complete(null);
    }

    void fail(Exception cause) {
        response.completeExceptionally(cause);
    }
}

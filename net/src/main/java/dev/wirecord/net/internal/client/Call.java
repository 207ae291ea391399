package dev.wirecord.net.internal.client;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/**
 * A request whose answer somebody waits for.
 *
 * @param <R> the record of the response
 */
final class Call<R> {

    private final String request;
    private final Function<ByteBuffer, R> decoder;
    private final SpinWait pace;
    private final CompletableFuture<R> response = new Response();
    private long sentAt;

    private final class Response extends CompletableFuture<R> {

        @Override
        public R join() {
            pace.stayAwake(this);
            return super.join();
        }

        @Override
        public R get() throws InterruptedException, ExecutionException {
            pace.stayAwake(this);
            return super.get();
        }
    }

    /**
     * Creates a call.
     *
     * @param request the name of the request, for errors
     * @param pace the broker's
     * @param decoder makes the response of its frame
     */
    Call(String request, SpinWait pace, Function<ByteBuffer, R> decoder) {
        this.request = request;
        this.pace = pace;
        this.decoder = decoder;
    }

    String request() {
        return request;
    }

    CompletableFuture<R> response() {
        return response;
    }

    /** When the call was made, as {@link System#nanoTime} tells it. */
    long sentAt() {
        return sentAt;
    }

    void start() {
        sentAt = System.nanoTime();
    }

    void answer(ByteBuffer frame) {
        pace.answered(sentAt);
        try {
            response.complete(decoder.apply(frame));
        } catch (Throwable e) { // whatever it is, the caller must not wait for ever
            response.completeExceptionally(e);
        }
    }

    /** The request was written, and the broker says nothing to it. */
    void finishUnanswered() {
        response.complete(null);
    }

    void fail(Exception cause) {
        response.completeExceptionally(cause);
    }
}

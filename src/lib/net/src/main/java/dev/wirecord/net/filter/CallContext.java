package dev.wirecord.net.filter;

import dev.wirecord.net.rule.RequestContext;

/** The client and the state of one call, as its handler sees them. Thread-safe. Only Wirecord implements this interface. */
public interface CallContext extends RequestContext {

    /**
     * Adds a callback that runs if the client stops waiting before the call has its response: the call has timed out, or the
     * client has cancelled it or closed its side of the connection. It runs at most once, and immediately if that has already
     * happened.
     *
     * <pre>{@code
     * CompletableFuture<TakeResponse> poll = jobs.nextJob();
     * context.onCancel(() -> poll.cancel(false));
     * return poll;
     * }</pre>
     *
     * <p>This is only a signal. The handler is not interrupted, and its stage is not cancelled. A cancelled call of {@link
     * Filter#serve} still counts towards the in-flight limits, whereas one of {@link Filter#serveBlocking} ends at once. If the
     * handler then fails with a {@link java.util.concurrent.CancellationException}, nothing is logged, and the call ends as after a
     * timeout. A response can be lost although the callback has not run.
     *
     * @param callback can run on any thread, and must not block; an exception is logged
     * @throws IllegalStateException if the caller is not a handler of {@link Filter#serve} or {@link Filter#serveBlocking}
     */
    default void onCancel(Runnable callback) {
        throw new UnsupportedOperationException("onCancel needs the context that the filter chain passed");
    }
}

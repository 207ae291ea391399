package dev.wirecord.net.filter;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Moves the steps of one connection to its event loop, and runs them directly if they are already there. Thread-safe. */
final class FilterExecutor implements Executor {

    private final Executor eventLoop;
    private final BooleanSupplier inEventLoop;
    private final AtomicInteger queued = new AtomicInteger();

    /** Only used on the event loop. */
    private boolean isRunningQueuedStep;

    FilterExecutor(Executor eventLoop, BooleanSupplier inEventLoop) {
        this.eventLoop = eventLoop;
        this.inEventLoop = inEventLoop;
    }

    /**
     * Returns whether a step may run on the calling thread. It must not overtake the queued steps, unless it continues an
     * earlier one: without the queue, that would have run to its end before they began.
     */
    boolean canRunDirectly() {
        return inEventLoop.getAsBoolean() && (isRunningQueuedStep || queued.get() == 0);
    }

    @Override
    public void execute(Runnable step) {
        if (canRunDirectly()) {
            step.run();
            return;
        }
        queued.incrementAndGet();
        try {
            eventLoop.execute(() -> runQueued(step));
        } catch (RuntimeException e) {
            queued.decrementAndGet();
            throw e;
        }
    }

    private void runQueued(Runnable step) {
        queued.decrementAndGet();
        isRunningQueuedStep = true;
        try {
            step.run();
        } finally {
            isRunningQueuedStep = false;
        }
    }
}

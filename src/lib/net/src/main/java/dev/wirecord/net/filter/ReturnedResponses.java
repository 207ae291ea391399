package dev.wirecord.net.filter;

import dev.wirecord.net.internal.limits.HeapGuard;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;

/**
 * Limits the responses that handlers on virtual threads have returned, and that no transport has taken yet. Thread-safe.
 *
 * <p>A virtual thread that waits for one of the transport's locks keeps its response, and gives its core to the next handler. A
 * burst of handlers can thus fill the heap before the transport sees a response. This check comes before all of those locks,
 * and never gives up its core.
 */
final class ReturnedResponses {

    /** Static, because all servers of a JVM share its heap. */
    static final ReturnedResponses SHARED =
            new ReturnedResponses(Runtime.getRuntime().maxMemory() / 32, new HeapGuard()::canAllocate);

    private final long uncheckedBytes;
    private final LongPredicate canAllocate;
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicBoolean isChecking = new AtomicBoolean();

    /**
     * Creates a limit.
     *
     * @param uncheckedBytes the total up to which the heap is not measured
     * @param canAllocate returns whether the heap can provide a number of bytes
     */
    ReturnedResponses(long uncheckedBytes, LongPredicate canAllocate) {
        this.uncheckedBytes = uncheckedBytes;
        this.canAllocate = canAllocate;
    }

    /** Counts a response until it is taken, or returns false if the heap could not even hold copies of those before it. */
    boolean tryAdd(int bytes, CompletionStage<Void> taken) {
        long earlier = waitingBytes.get();
        if (earlier > uncheckedBytes && !canCopy(earlier)) {
            return false;
        }
        waitingBytes.addAndGet(bytes);
        var _ = taken.thenRun(() -> waitingBytes.addAndGet(-bytes));
        return true;
    }

    private boolean canCopy(long bytes) {
        // A lock would give up the core. The thread that is checking only allocates, so it keeps its own core.
        while (!isChecking.compareAndSet(false, true)) {
            Thread.onSpinWait();
        }
        try {
            return canAllocate.test(bytes);
        } finally {
            isChecking.set(false);
        }
    }
}

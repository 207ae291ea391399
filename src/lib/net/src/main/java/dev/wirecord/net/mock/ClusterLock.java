package dev.wirecord.net.mock;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * The only lock of a mock cluster. It guards all cluster state, so there is no lock order to get wrong. Reentrant.
 *
 * <p>Code that holds it must not wait, do I/O or call user code, which includes rules, listeners, log handlers and collections
 * passed in by a test. Do such work before or after, or pass it to {@link #runOutside}.
 *
 * <p>It is taken only at the entry points: requests, timer tasks, new connections and the public methods. {@code
 * ArchitectureTest} rejects other locks.
 *
 * <p>Responses are encoded after the lock is released, so they must not refer to mutable state.
 */
public final class ClusterLock {

    private final Executor executor;

    /**
     * Creates the lock.
     *
     * @param executor runs the tasks of {@link #runOutside}; must neither block nor run them on the submitting thread
     */
    public ClusterLock(Executor executor) {
        this.executor = executor;
    }

    /** Runs an action under the lock and returns its result, which must not be a view of mutable cluster state. */
    public synchronized <T> T call(Supplier<T> action) {
        return action.get();
    }

    /** Runs an action under the lock. */
    public synchronized void run(Runnable action) {
        action.run();
    }

    /**
     * Runs a task on another thread, without the lock. Running it on this thread after unlocking would let a slow rule for one
     * client stall the timer or another client.
     */
    public void runOutside(Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException e) {
            // The mock and its connections are closed, so no client is left to respond to.
        }
    }
}

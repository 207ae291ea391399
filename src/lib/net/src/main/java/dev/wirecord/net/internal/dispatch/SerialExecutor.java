package dev.wirecord.net.internal.dispatch;

import dev.wirecord.net.internal.Monitors;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Runs the blocking tasks of one connection one at a time, in order. The thread that reads the connection runs its own tasks,
 * because it may block; other threads hand theirs to a pool. Tasks must not throw. Thread-safe.
 */
final class SerialExecutor implements Executor {

    private final Thread reader = Thread.currentThread();
    private final Executor pool;
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    private boolean isRunning;

    /** Creates an executor on the thread that reads the connection. */
    SerialExecutor(Executor pool) {
        this.pool = pool;
    }

    @Override
    public void execute(Runnable task) {
        synchronized (this) {
            tasks.add(task);
            if (isRunning) {
                return;
            }
            isRunning = true;
        }
        if (Thread.currentThread().equals(reader)) {
            drain();
            return;
        }
        try {
            pool.execute(this::drain);
        } catch (RejectedExecutionException e) {
            // The connection is being closed, so the tasks fail without blocking.
            drain();
        }
    }

    private void drain() {
        for (Runnable task = next(); task != null; task = next()) {
            task.run();
        }
    }

    private synchronized @Nullable Runnable next() {
        Runnable task = tasks.poll();
        if (task == null) {
            isRunning = false;
            notifyAll();
        }
        return task;
    }

    /** Waits until all tasks have run, and returns false if the thread is interrupted first. */
    synchronized boolean awaitIdle() {
        return Monitors.await(this, () -> !isRunning, Long.MAX_VALUE);
    }
}

package dev.wirecord.netty;

import io.netty.util.concurrent.EventExecutor;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Runs tasks on an event loop in the order of submission, and never one inside another. The event loop's own queue is not
 * enough: a task that runs directly would overtake those from other threads, and queuing every task would defeat the batching
 * of reads and flushes. Thread-safe.
 */
final class SerialTasks {

    private final EventExecutor executor;
    private final Runnable onIdle;
    private final Consumer<Throwable> onFailure;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private boolean running;

    /** @param onIdle runs whenever the queue has become empty, and may submit more tasks */
    SerialTasks(EventExecutor executor, Runnable onIdle, Consumer<Throwable> onFailure) {
        this.executor = executor;
        this.onIdle = onIdle;
        this.onFailure = onFailure;
    }

    /** Submits a task, which runs at once if possible. */
    void submit(Runnable task) {
        if (executor.inEventLoop()) {
            tasks.add(task);
            runAll();
        } else {
            submitLater(task);
        }
    }

    /** Submits a task that does not run inside this call. */
    void submitLater(Runnable task) {
        tasks.add(task);
        try {
            executor.execute(this::runAll);
        } catch (RejectedExecutionException e) {
            // The tasks still have to release buffers and run close callbacks. Netty notifies these listeners on one
            // thread, after the executor's last task.
            executor.terminationFuture().addListener(terminated -> runAll());
        }
    }

    private void runAll() {
        if (running) {
            return;
        }
        running = true;
        try {
            while (!tasks.isEmpty()) {
                for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                    run(task);
                }
                run(onIdle);
            }
        } finally {
            running = false;
        }
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) { // such as running out of direct memory
            onFailure.accept(e);
        }
    }
}

package dev.wirecord.net.mock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The time of a cluster. It runs by itself, and a test can add to it: records and transactions then become older, but clients
 * that wait for something do not notice.
 */
public final class Clock implements AutoCloseable {

    private final ClusterLock lock;
    private final List<Runnable> listeners = new ArrayList<>();
    private final ScheduledThreadPoolExecutor timer;
    private long added;

    /** Starts with the time of the system. */
    public Clock(ClusterLock lock) {
        this.lock = lock;
        timer = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, "mock-broker-timer");
            thread.setDaemon(true);
            return thread;
        });
        timer.setRemoveOnCancelPolicy(true);
        // Clients may still ask while the cluster closes.
        timer.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Milliseconds since 1970, with what was added. */
    public long millis() {
        return System.currentTimeMillis() + added;
    }

    /** Adds to the time. */
    public void advance(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("duration must not be negative, but was " + duration);
        }
        added += duration.toMillis();
        listeners.forEach(Runnable::run);
    }

    /** Goes back to the time of the system. */
    public void reset() {
        added = 0;
    }

    /** Tells a listener whenever time was added. */
    public void onAdvance(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * Runs a task under the cluster lock after a delay in real time, which {@link #advance} does not shorten.
     *
     * @return cancels the task, unless it is already waiting for the lock
     */
    public Future<?> after(Duration delay, Runnable task) {
        return timer.schedule(() -> lock.run(task), delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Forgets all tasks. */
    @Override
    public void close() {
        timer.shutdownNow();
    }
}

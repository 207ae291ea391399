package dev.wirecord.net.mock.group;

import java.time.Duration;
import java.util.concurrent.Future;

/** Runs tasks later. */
public interface Timer {

    /**
     * Runs a task after a delay, under the cluster lock.
     *
     * @return cancels the task
     */
    Future<?> after(Duration delay, Runnable task);
}

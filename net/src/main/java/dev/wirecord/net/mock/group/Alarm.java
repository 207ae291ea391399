package dev.wirecord.net.mock.group;

import java.time.Duration;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Does something when time is up, unless it is set again or cleared before. */
public final class Alarm {

    private final Timer timer;
    private @Nullable Future<?> waiting;
    private int settings;

    /** An alarm that is not set. */
    public Alarm(Timer timer) {
        this.timer = timer;
    }

    /** Whether time is running. */
    public boolean isSet() {
        return waiting != null;
    }

    /** Runs a task after a delay, in place of what it was set to before. */
    public void set(Duration delay, Runnable task) {
        clear();
        int setting = settings;
        waiting = timer.after(delay, () -> {
            // A task that has begun to wait for the cluster lock can no longer be cancelled.
            if (setting == settings) {
                clear();
                task.run();
            }
        });
    }

    /** Runs nothing any more. */
    public void clear() {
        settings++;
        if (waiting != null) {
            waiting.cancel(false);
            waiting = null;
        }
    }
}

package dev.wirecord.net.mock.group;

import java.time.Duration;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** A resettable one-shot timer. */
public final class Alarm {

    private final Timer timer;
    private @Nullable Future<?> waiting;
    private int settings;

    /** Creates an alarm that is not set. */
    public Alarm(Timer timer) {
        this.timer = timer;
    }

    /** Schedules a task after a delay, and cancels the previous one. */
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

    /** Cancels the scheduled task. */
    public void clear() {
        settings++;
        if (waiting != null) {
            waiting.cancel(false);
            waiting = null;
        }
    }
}

package dev.wirecord.net.mock.group;

import dev.wirecord.net.mock.Clock;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.Coordination;
import dev.wirecord.net.mock.StatePartition;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The timer for a group's session and rebalance timeouts in a strict cluster. As in Kafka, they do not expire while the group has
 * no coordinator, and start over when a new one loads the group.
 */
record CoordinatorTimer(Cluster cluster, Clock clock, String groupId) implements Timer {

    /** Keeps a very short timeout from spinning during an outage. */
    private static final Duration MIN_DELAY = Duration.ofMillis(20);

    @Override
    public Future<?> after(Duration delay, Runnable task) {
        Timeout timeout = new Timeout(this, delay, task);
        timeout.checkAfter(delay);
        return timeout;
    }

    /** Returns how much longer the current coordinator must serve until a timeout has passed on it. */
    private Duration remaining(Duration timeout) {
        if (cluster.coordinator(Coordination.GROUP, groupId).isEmpty()) {
            return timeout;
        }
        return cluster.stateTopics()
                .partition(Coordination.GROUP, groupId)
                .map(StatePartition::leaderAge)
                .map(timeout::minus)
                .orElse(Duration.ZERO);
    }

    private static final class Timeout extends CompletableFuture<Boolean> {

        private final CoordinatorTimer timer;
        private final Duration duration;
        private final Runnable task;
        private @Nullable Future<?> check;

        Timeout(CoordinatorTimer timer, Duration duration, Runnable task) {
            this.timer = timer;
            this.duration = duration;
            this.task = task;
        }

        void checkAfter(Duration delay) {
            check = timer.clock().after(delay, () -> {
                Duration remaining = timer.remaining(duration);
                if (remaining.compareTo(Duration.ZERO) > 0 && !isCancelled()) {
                    checkAfter(Collections.max(List.of(remaining, MIN_DELAY)));
                } else if (complete(true)) {
                    task.run();
                }
            });
        }

        @Override
        public boolean cancel(boolean mayInterrupt) {
            if (check != null) {
                check.cancel(mayInterrupt);
            }
            return super.cancel(mayInterrupt);
        }
    }
}

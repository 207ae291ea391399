package dev.wirecord.net.mock.data;

import dev.wirecord.net.mock.Clock;
import dev.wirecord.net.mock.topic.Partition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** A delayed fetch, which waits for enough data or its maximum wait time without blocking a thread. */
final class PendingFetch {

    private final PartitionReader reader;
    private final List<FetchTarget> targets;
    private final int minBytes;
    private final CompletableFuture<Void> over = new CompletableFuture<>();

    PendingFetch(PartitionReader reader, List<FetchTarget> targets, int minBytes) {
        this.reader = reader;
        this.targets = targets;
        this.minBytes = minBytes;
    }

    /** Returns a future that completes when the response is due. */
    CompletableFuture<Void> await(Clock clock, int maxWaitMs) {
        if (maxWaitMs <= 0 || targets.isEmpty() || isReady()) {
            return CompletableFuture.completedFuture(null);
        }
        Runnable check = this::check;
        List<Partition> partitions =
                targets.stream().map(reader::find).flatMap(Optional::stream).toList();
        partitions.forEach(partition -> partition.watch(check));
        Future<?> timeout = clock.after(Duration.ofMillis(maxWaitMs), () -> over.complete(null));
        return over.whenComplete((nothing, error) -> {
            timeout.cancel(false);
            partitions.forEach(partition -> partition.unwatch(check));
        });
    }

    private void check() {
        if (!over.isDone() && isReady()) {
            over.complete(null);
        }
    }

    /** Returns whether enough bytes are available, or a partition has an error. */
    private boolean isReady() {
        long bytes = 0;
        for (FetchTarget target : targets) {
            long available = reader.available(target);
            bytes += available;
            if (available < 0 || bytes >= minBytes) {
                return true;
            }
        }
        return false;
    }
}

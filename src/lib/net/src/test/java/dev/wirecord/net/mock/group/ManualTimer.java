package dev.wirecord.net.mock.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** A timer whose time passes when the test says so. */
public final class ManualTimer implements Timer {

    private record Entry(Duration time, FutureTask<?> task) {}

    private final List<Entry> entries = new ArrayList<>();
    private Duration now = Duration.ZERO;

    @Override
    public Future<?> after(Duration delay, Runnable task) {
        FutureTask<?> future = new FutureTask<>(task, null);
        entries.add(new Entry(now.plus(delay), future));
        return future;
    }

    /** Lets time pass, and runs what is due meanwhile, in order. */
    public void pass(Duration duration) throws Exception {
        Duration end = now.plus(duration);
        Optional<Entry> next = next(end);
        while (next.isPresent()) {
            entries.remove(next.get());
            now = next.get().time();
            next.get().task().run();
            if (!next.get().task().isCancelled()) {
                next.get().task().get();
            }
            next = next(end);
        }
        now = end;
    }

    private Optional<Entry> next(Duration end) {
        return entries.stream()
                .filter(entry -> entry.time().compareTo(end) <= 0)
                .min(Comparator.comparing(Entry::time));
    }
}

package org.example.frontend;

import java.util.*;
import java.util.concurrent.*;
import java.util.function.ObjLongConsumer;

/** Group commit: whatever is appended during one fsync shares the next one. */
final class Committer {
    private final Executor loop;
    private final Executor commitThread;
    private final ObjLongConsumer<Log> sync;
    private final Set<Log> dirty = new HashSet<>();
    private final List<Runnable> listeners = new ArrayList<>();
    private CompletableFuture<Void> next = new CompletableFuture<>();
    private boolean isRunning;

    Committer(Executor loop, Executor commitThread, ObjLongConsumer<Log> sync) {
        this.loop = loop;
        this.commitThread = commitThread;
        this.sync = sync;
    }

    void afterEachCommit(Runnable listener) {
        listeners.add(listener);
    }

    /** Returns a stage that completes on the loop, once all that these logs have now is durable. */
    CompletionStage<Void> commit(Collection<Log> logs) {
        if (logs.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        dirty.addAll(logs);
        if (!isRunning) {
            isRunning = true;
            // Behind the requests that are already queued, so that they share this commit.
            loop.execute(this::start);
        }
        return next;
    }

    private void start() {
        Map<Log, Log.End> ends = new HashMap<>();
        dirty.forEach(log -> ends.put(log, log.end()));
        dirty.clear();
        CompletableFuture<Void> current = next;
        next = new CompletableFuture<>();
        commitThread.execute(() -> {
            ends.forEach(this::syncOrHalt);
            loop.execute(() -> finish(ends, current));
        });
    }

    private void syncOrHalt(Log log, Log.End end) {
        try {
            sync.accept(log, end.size());
        } catch (RuntimeException | Error e) {
            log.halt(e);
        }
    }

    private void finish(Map<Log, Log.End> ends, CompletableFuture<Void> current) {
        ends.forEach((log, end) -> log.setHighWatermark(end.offset()));
        isRunning = !dirty.isEmpty();
        if (isRunning) {
            start();
        }
        current.complete(null);
        listeners.forEach(Runnable::run);
    }
}

package dev.wirecord.net.filter;

import java.lang.ref.Cleaner;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Counts who may still read the buffers of one call: the call until it is closed, and each filter and upstream request until
 * its stage completes. Each has its own lease, because a filter can stop waiting for a later one. Thread-safe.
 */
final class BufferLeases {

    /** Starts its thread only when a stage first outlives its call. */
    private static final class Abandoned {
        static final Cleaner CLEANER = Cleaner.create();
    }

    private final CompletableFuture<Void> released = new CompletableFuture<>();

    // Guarded by this, as are the fields of the leases.
    private final List<Lease> leases = new ArrayList<>();
    private int users = 1;
    private boolean isClosed;

    CompletionStage<Void> released() {
        return released;
    }

    /** Adds a user. Call it only before {@link #close}. */
    synchronized Lease acquire() {
        Lease lease = new Lease();
        leases.add(lease);
        users++;
        return lease;
    }

    /** Ends the call's own use of the buffers. Call it once. */
    void close() {
        synchronized (this) {
            isClosed = true;
            leases.forEach(Lease::abandon);
        }
        removeUser();
    }

    private void removeUser() {
        synchronized (this) {
            if (--users > 0) {
                return;
            }
        }
        released.complete(null);
    }

    final class Lease {
        private @Nullable CompletionStage<?> pending;
        private boolean isComplete;
        private boolean hasEnded;

        /** Ends the lease after a stage, and returns a copy of the stage that a filter may complete or cancel early. */
        <T> CompletionStage<T> endAfter(CompletionStage<T> stage) {
            CompletableFuture<T> copy = new CompletableFuture<>();
            watch(stage.whenComplete((result, error) -> {
                synchronized (BufferLeases.this) {
                    isComplete = true;
                    pending = null;
                }
                // Earlier filters handle the result in here, with the buffers still valid.
                if (error == null) {
                    copy.complete(result);
                } else {
                    copy.completeExceptionally(error);
                }
                end();
            }));
            return copy;
        }

        private void watch(CompletionStage<?> stage) {
            synchronized (BufferLeases.this) {
                pending = isComplete ? null : stage;
                if (isClosed) {
                    abandon();
                }
            }
        }

        /** An unreachable stage can never complete, so nothing is working on it. */
        private void abandon() {
            if (pending != null) {
                Abandoned.CLEANER.register(pending, this::end);
                pending = null;
            }
        }

        private void end() {
            synchronized (BufferLeases.this) {
                if (hasEnded) {
                    return;
                }
                hasEnded = true;
            }
            removeUser();
        }
    }
}

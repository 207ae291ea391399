package dev.wirecord.net.internal.dispatch;

import dev.wirecord.net.internal.Monitors;
import dev.wirecord.net.internal.transport.Deadline;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Bounds the bytes of the in-flight requests and unsent responses of all connections, by back pressure. Thread-safe.
 *
 * <p>A request reserves its whole size before its body is read, because partly read requests could wait for each other forever.
 * So that a few slow clients cannot stop the others, each connection has a small allowance outside the budget, and a client
 * that stalls while others wait for its memory is disconnected.
 */
final class MemoryBudget {

    static final long UNLIMITED = Long.MAX_VALUE;
    static final int ALLOWANCE_BYTES = 32 << 10;

    /** Leaves the waiting clients most of their default request timeout. */
    static final Duration STALL_TIMEOUT = Duration.ofSeconds(10);

    private final long maxBytes;
    private final Duration stallTimeout;

    // Guarded by this, as are the sizes in the accounts.
    private final Deque<Account> waiting = new ArrayDeque<>();
    private final Set<Account> users = new HashSet<>();
    private long usedBytes;

    MemoryBudget(long maxBytes, Duration stallTimeout) {
        this.maxBytes = maxBytes;
        this.stallTimeout = stallTimeout;
    }

    /**
     * Creates the account of one connection.
     *
     * @param abort closes the connection for a reason, without blocking
     */
    Account open(Consumer<ProtocolException> abort) {
        return new Account(abort);
    }

    /** The time since which a frame is on its way from or to a client. */
    static final class Transfer {
        private volatile boolean isActive;
        private volatile long start;

        void begin() {
            start = System.nanoTime();
            isActive = true;
        }

        void end() {
            isActive = false;
        }

        private boolean exceeds(Duration timeout) {
            return isActive && System.nanoTime() - start > timeout.toNanos();
        }
    }

    /** What one connection holds. */
    final class Account {
        final Transfer reading = new Transfer();
        final Transfer writing = new Transfer();

        private final Consumer<ProtocolException> abort;
        private long reservedBytes;
        private long queuedBytes;
        private boolean isClosed;

        private Account(Consumer<ProtocolException> abort) {
            this.abort = abort;
        }

        /**
         * Waits until a request fits, and holds its size until {@link #endReservation}. Connections are served in order, and a
         * request above the whole budget runs alone.
         *
         * @return false if the account is closed or the thread is interrupted first
         */
        boolean reserve(long bytes) {
            if (maxBytes == UNLIMITED) {
                return true;
            }
            synchronized (MemoryBudget.this) {
                if (!isClosed && (excess(bytes) == 0 || (waiting.isEmpty() && fits(bytes)))) {
                    update(bytes, queuedBytes);
                    return true;
                }
                waiting.add(this);
            }
            try {
                return awaitTurn(bytes);
            } finally {
                synchronized (MemoryBudget.this) {
                    waiting.remove(this);
                    MemoryBudget.this.notifyAll();
                }
            }
        }

        private boolean awaitTurn(long bytes) {
            while (!Thread.currentThread().isInterrupted()) {
                synchronized (MemoryBudget.this) {
                    if (Monitors.await(
                            MemoryBudget.this,
                            () -> isClosed || excess(bytes) == 0 || (equals(waiting.peek()) && fits(bytes)),
                            stallTimeout.toNanos() / 10)) {
                        update(bytes, queuedBytes);
                        return !isClosed;
                    }
                }
                closeStalled();
            }
            return false;
        }

        /** Returns what the connection would take from the budget with a reservation of this size. */
        private long excess(long reserved) {
            return Math.max(0, reserved + queuedBytes - ALLOWANCE_BYTES);
        }

        private boolean fits(long bytes) {
            return usedBytes == 0 || excess(bytes) - excess(0) <= maxBytes - usedBytes;
        }

        /** Releases the reservation, once the request is among the queued bytes or has been dropped. */
        void endReservation() {
            if (maxBytes != UNLIMITED) {
                synchronized (MemoryBudget.this) {
                    update(0, queuedBytes);
                }
            }
        }

        /** Sets the size of the connection's in-flight requests and unsent responses. They exist already, so it never waits. */
        void setQueued(long bytes) {
            if (maxBytes != UNLIMITED) {
                synchronized (MemoryBudget.this) {
                    update(reservedBytes, bytes);
                }
            }
        }

        /** Releases everything, and ends a wait. */
        void close() {
            synchronized (MemoryBudget.this) {
                update(0, 0);
                isClosed = true;
                MemoryBudget.this.notifyAll();
            }
        }

        private void update(long reserved, long queued) {
            if (isClosed) {
                return;
            }
            boolean shrinks = reserved + queued < reservedBytes + queuedBytes;
            long before = excess(reservedBytes);
            reservedBytes = reserved;
            queuedBytes = queued;
            long after = excess(reserved);
            usedBytes += after - before;
            if (before == 0 && after > 0) {
                users.add(this);
            } else if (before > 0 && after == 0) {
                users.remove(this);
            }
            if (shrinks && (before > 0 || waiting.contains(this))) {
                MemoryBudget.this.notifyAll();
            }
        }
    }

    private void closeStalled() {
        // Outside the monitor, because closing takes the locks of the connection.
        for (Account account : takeStalled()) {
            account.abort.accept(new ProtocolException("it took more than " + Deadline.seconds(stallTimeout)
                    + " to send a request or read a response, while other clients waited for maxTotalInFlightBytes of "
                    + maxBytes));
        }
    }

    private synchronized List<Account> takeStalled() {
        List<Account> stalled = users.stream()
                .filter(account -> account.reading.exceeds(stallTimeout) || account.writing.exceeds(stallTimeout))
                .toList();
        stalled.forEach(Account::close);
        return stalled;
    }
}

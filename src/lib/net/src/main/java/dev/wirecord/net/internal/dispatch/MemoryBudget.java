package dev.wirecord.net.internal.dispatch;

import dev.wirecord.net.internal.Monitors;
import dev.wirecord.net.internal.limits.HeapGuard;
import dev.wirecord.net.internal.transport.Deadline;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the bytes of the in-flight requests and unsent responses of all connections, by back pressure. Thread-safe.
 *
 * <p>A request reserves its whole size before its body is read, because partly read requests could wait for each other forever.
 * So that a few slow clients cannot stop the others, each connection has a small allowance outside the budget, and a client
 * that stalls while others wait for its memory is disconnected.
 *
 * <p>Memory cannot be taken back from a connection whose call is stuck. So the others are <em>charged</em> for at most its share,
 * half of the budget, and for none of its responses but the one being written. Under a hard limit, its requests count in full. A
 * connection that exceeds its share or holds responses must fit beside all that is <em>used</em>, and lets the others go first.
 */
final class MemoryBudget {

    static final long UNLIMITED = Long.MAX_VALUE;
    static final int ALLOWANCE_BYTES = 32 << 10;

    /** Leaves the waiting clients most of their default request timeout. */
    static final Duration STALL_TIMEOUT = Duration.ofSeconds(10);

    private final long maxBytes;
    private final long shareBytes;
    private final boolean isHardLimit;
    private final Duration stallTimeout;
    private final HeapGuard heap = new HeapGuard();

    // Guarded by this, as are the sizes in the accounts.
    private final Deque<Account> waiting = new ArrayDeque<>();
    private final Set<Account> users = new HashSet<>();
    private long usedBytes;
    private long chargedBytes;
    private long totalResponseBytes;

    /** Changes rarely, and saves most responses the lock. */
    private volatile boolean needsHeapGuard;

    MemoryBudget(long maxBytes, boolean isHardLimit, Duration stallTimeout) {
        this.maxBytes = maxBytes;
        this.isHardLimit = isHardLimit;
        this.shareBytes = maxBytes / 2;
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

    /**
     * Returns whether the heap can keep one more response, which exists already. It can block for a garbage collection.
     *
     * @param copyBytes the bytes that keeping the response will allocate
     * @param hasBacklog whether the connection holds many responses, so that its own are dropped first
     */
    boolean canKeepResponse(int size, int copyBytes, boolean hasBacklog) {
        return !needsHeapGuard || heap.canKeep(size, copyBytes, totalResponseBytes(), hasBacklog);
    }

    private synchronized long totalResponseBytes() {
        return totalResponseBytes;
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
        private long wantedBytes;
        private long reservedBytes;
        private long requestBytes;
        private long responseBytes;
        private long sendingBytes;
        private long used;
        private long charged;
        private boolean isClosed;

        private Account(Consumer<ProtocolException> abort) {
            this.abort = abort;
        }

        /**
         * Waits until a request fits, and holds its size until {@link #endReservation}. Connections within their share are served in order, and a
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
                    setReserved(bytes);
                    return true;
                }
                wantedBytes = bytes;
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
                            () -> isClosed || excess(bytes) == 0 || (equals(nextInLine()) && fits(bytes)),
                            stallTimeout.toNanos() / 10)) {
                        setReserved(bytes);
                        return !isClosed;
                    }
                }
                closeStalled();
            }
            return false;
        }

        /** Returns what the connection would take from the budget with a reservation of this size. */
        private long excess(long reserved) {
            return Math.max(0, reserved + requestBytes + responseBytes - ALLOWANCE_BYTES);
        }

        private boolean isWithinShare(long bytes) {
            return excess(0) == 0 || (excess(bytes) <= shareBytes && responseBytes <= ALLOWANCE_BYTES);
        }

        private boolean fits(long bytes) {
            long taken = isWithinShare(bytes) ? chargedBytes : usedBytes;
            return taken == 0 || excess(bytes) - excess(0) <= maxBytes - taken;
        }

        /** Releases the reservation, once the request is among the queued bytes or has been dropped. */
        void endReservation() {
            if (maxBytes != UNLIMITED) {
                synchronized (MemoryBudget.this) {
                    setReserved(0);
                }
            }
        }

        /**
         * Sets the sizes of the connection's in-flight requests and unsent responses. They exist already, so it never waits.
         *
         * @param sending the part of the responses that is being written
         */
        void setQueued(long requests, long responses, long sending) {
            if (maxBytes != UNLIMITED) {
                synchronized (MemoryBudget.this) {
                    update(reservedBytes, requests, responses, sending);
                }
            }
        }

        /** Releases everything, and ends a wait. */
        void close() {
            synchronized (MemoryBudget.this) {
                update(0, 0, 0, 0);
                isClosed = true;
                MemoryBudget.this.notifyAll();
            }
        }

        private void setReserved(long bytes) {
            update(bytes, requestBytes, responseBytes, sendingBytes);
        }

        private void update(long reserved, long requests, long responses, long sending) {
            if (isClosed) {
                return;
            }
            boolean shrinks = reserved + requests + responses < reservedBytes + requestBytes + responseBytes;
            boolean mayLoseItsTurn = responses > responseBytes;
            addResponseBytes(responses - responseBytes);
            reservedBytes = reserved;
            requestBytes = requests;
            responseBytes = responses;
            sendingBytes = sending;

            long before = used;
            used = excess(reserved);
            usedBytes += used - before;
            chargedBytes -= charged;
            charged = charge();
            chargedBytes += charged;
            if (before == 0 && used > 0) {
                users.add(this);
            } else if (before > 0 && used == 0) {
                users.remove(this);
            }
            if ((shrinks && before > 0) || ((shrinks || mayLoseItsTurn) && waiting.contains(this))) {
                MemoryBudget.this.notifyAll();
            }
        }

        private long charge() {
            long requests = reservedBytes + requestBytes - ALLOWANCE_BYTES;
            long share = Math.max(0, Math.min(requests + sendingBytes, shareBytes));
            // A request above the whole budget runs alone.
            return isHardLimit || requests > maxBytes ? Math.max(requests, share) : share;
        }
    }

    private void addResponseBytes(long bytes) {
        totalResponseBytes += bytes;
        boolean isNeeded = totalResponseBytes > HeapGuard.MIN_RESPONSE_BYTES;
        if (isNeeded != needsHeapGuard) {
            needsHeapGuard = isNeeded;
        }
    }

    private @Nullable Account nextInLine() {
        for (Account account : waiting) {
            if (account.isWithinShare(account.wantedBytes)) {
                return account;
            }
        }
        return waiting.peek();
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

package dev.wirecord.net.capture;

import dev.wirecord.net.capture.CaptureEvent.Kind;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Routes segments to their connections, runs the connections' timeouts in capture time, and bounds their memory. */
final class ConnectionTable {

    static final int MAX_CONNECTIONS = 50_000;
    static final long MAX_BUFFERED_BYTES = 256L << 20;

    private static final int MEMORY_CHECK_INTERVAL = 16 << 20;

    /** A timestamp this far back is a clock change, or a file out of order, and not a reordered packet. */
    private static final long CLOCK_RESET_MILLIS = 10_000;

    /** Both endpoints, in either order. */
    private record Key(TcpEndpoint one, TcpEndpoint other) {

        @Override
        public boolean equals(@Nullable Object object) {
            return object instanceof Key key
                    && ((one.equals(key.one) && other.equals(key.other))
                            || (one.equals(key.other) && other.equals(key.one)));
        }

        @Override
        public int hashCode() {
            return mix(one.hashCode()) + mix(other.hashCode());
        }

        /** Keeps pairs of endpoints with the same sum apart. */
        private static int mix(int hash) {
            int product = hash * 0x9e3779b9;
            return product ^ (product >>> 15);
        }
    }

    private record Timer(TcpConnection connection, CaptureTime start) {}

    private final FrameChecks checks;
    private final EventQueue events;
    private final Map<Key, TcpConnection> connections = new HashMap<>();
    private final Queue<Timer> timers = new ArrayDeque<>();
    private CaptureTime now = new CaptureTime(0, 0);
    private long latestMillis;
    private long bytesSinceMemoryCheck;

    ConnectionTable(FrameChecks checks, EventQueue events) {
        this.checks = checks;
        this.events = events;
    }

    void accept(TcpSegment segment) {
        advanceClock(segment.time().toEpochMilli());
        Key key = new Key(segment.source(), segment.destination());
        TcpConnection connection = connections.get(key);
        if (connection == null || connection.isReplacedBy(segment)) {
            if (connection != null) {
                connection.finish(Kind.RESPONSE_MISSING, now);
            }
            connection = new TcpConnection(segment, checks, events);
            connections.put(key, connection);
        }
        long buffered = connection.bufferedBytes();
        connection.accept(segment, now);
        bytesSinceMemoryCheck += Math.max(connection.bufferedBytes() - buffered, 0);
        schedule(connection);
        runTimers();
        limitMemory();
    }

    private void advanceClock(long millis) {
        long elapsed = millis - latestMillis;
        if (elapsed > 0 || elapsed < -CLOCK_RESET_MILLIS) {
            latestMillis = millis;
        }
        now = new CaptureTime(now.packets() + 1, now.millis() + Math.max(elapsed, 0));
    }

    private void schedule(TcpConnection connection) {
        if (connection.startTimer()) {
            timers.add(new Timer(connection, now));
        }
    }

    private void runTimers() {
        while (!timers.isEmpty() && now.isAfter(timers.element().start(), CaptureTime.REORDER_MILLIS)) {
            TcpConnection connection = timers.remove().connection();
            connection.onTimer(now);
            schedule(connection);
        }
        // Timers do not run while the timestamps stand still.
        if (timers.size() > 2 * MAX_CONNECTIONS) {
            timers.removeIf(timer -> timer.connection().isFinished());
        }
    }

    /** Evicts in batches, so that sorting costs little per packet. */
    private void limitMemory() {
        if (connections.size() > MAX_CONNECTIONS) {
            // Closed connections, SYN floods and other protocols go first, but not a handshake that is in progress.
            long recent = now.packets() - MAX_CONNECTIONS / 10;
            Comparator<TcpConnection> order = Comparator.comparing(
                            (TcpConnection each) -> each.isKafka() || each.lastPacket() > recent)
                    .thenComparingLong(TcpConnection::lastPacket);
            sorted(order).subList(0, MAX_CONNECTIONS / 4).forEach(this::evict);
        }
        if (bytesSinceMemoryCheck > MEMORY_CHECK_INTERVAL) {
            bytesSinceMemoryCheck = 0;
            long excess = connections.values().stream()
                            .mapToLong(TcpConnection::bufferedBytes)
                            .sum()
                    - MAX_BUFFERED_BYTES;
            if (excess > 0) {
                Iterator<TcpConnection> largest = sorted(Comparator.comparingLong(TcpConnection::bufferedBytes)
                                .reversed())
                        .iterator();
                while (excess > 0) {
                    TcpConnection connection = largest.next();
                    excess -= connection.bufferedBytes();
                    evict(connection);
                }
            }
        }
    }

    private void evict(TcpConnection connection) {
        events.count(Loss.EVICTED_CONNECTIONS, connection.isKafka() ? 1 : 0);
        connection.finish(Kind.RESPONSE_MISSING, now);
        connections.remove(new Key(connection.endpoint(0), connection.endpoint(1)));
    }

    private List<TcpConnection> sorted(Comparator<TcpConnection> order) {
        return connections.values().stream().sorted(order).toList();
    }

    /** Finishes all connections at the end of the capture. */
    void finish() {
        sorted(Comparator.comparingLong(TcpConnection::lastPacket))
                .forEach(each -> each.finish(Kind.END_OF_CAPTURE, now));
        connections.clear();
        timers.clear();
    }
}

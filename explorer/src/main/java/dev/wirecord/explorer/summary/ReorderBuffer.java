package dev.wirecord.explorer.summary;

import java.time.Instant;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Runs updates in the order of their timestamps. The capture reader reports an exchange late if its connection waits for a lost packet,
 * or if it has no response. That delay has no limit in capture time, so the buffer is bounded by size instead.
 */
final class ReorderBuffer {

    /** Holds about 15,000 heartbeats: 45 seconds of 1,000 members at the default interval. */
    private static final long MAX_BYTES = 8 << 20;

    private record Entry(Instant time, long sequence, long bytes, Runnable update) implements Comparable<Entry> {

        @Override
        public int compareTo(Entry other) {
            int order = time.compareTo(other.time);
            return order != 0 ? order : Long.compare(sequence, other.sequence);
        }
    }

    private final Queue<Entry> entries = new PriorityQueue<>();
    private long sequence;
    private long bytes;

    /** Adds an update that retains about {@code size} bytes, and runs the earliest ones if the buffer is full. */
    void add(Instant time, long size, Runnable update) {
        entries.add(new Entry(time, sequence++, size, update));
        bytes += size;
        while (bytes > MAX_BYTES) {
            runEarliest();
        }
    }

    /** Runs all remaining updates. */
    void flush() {
        while (!entries.isEmpty()) {
            runEarliest();
        }
    }

    private void runEarliest() {
        Entry entry = entries.remove();
        bytes -= entry.bytes();
        entry.update().run();
    }
}

package dev.wirecord.net.capture;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The reorder queue of one direction of a TCP connection. The first copy of each byte wins, so it keeps its timestamp. */
final class TcpStream {

    /** Chunks by offset, none of which overlap. */
    private final TreeMap<Long, Chunk> queue = new TreeMap<>();

    private long next;

    /** Returns the offset of the next byte to deliver. An offset is a sequence number that does not wrap around. */
    long next() {
        return next;
    }

    /** Returns the offset nearest to {@link #next} that has this sequence number. */
    long offsetOf(int sequence) {
        return next + (long) (sequence - (int) next);
    }

    void moveTo(long offset) {
        next = offset;
    }

    /** Queues the bytes of a segment that have been neither delivered nor queued, and returns the number of chunks added. */
    int add(TcpSegment segment, CaptureTime arrival) {
        Chunk chunk = new Chunk(offsetOf(segment.sequence()), segment.payload(), segment.missing(), segment, arrival);
        int added = 0;
        for (long to = chunk.end(), from = Math.max(chunk.offset(), next); to > from; ) {
            Map.Entry<Long, Chunk> before = queue.lowerEntry(to);
            long start =
                    before == null ? from : Math.max(from, before.getValue().end());
            if (start < to) {
                queue.put(start, chunk.slice(start, to));
                added++;
            }
            to = before == null ? from : before.getKey();
        }
        return added;
    }

    /** Returns the first queued chunk, which follows a gap if its offset is not {@link #next}. */
    @Nullable Chunk peek() {
        Map.Entry<Long, Chunk> first = queue.firstEntry();
        return first == null ? null : first.getValue();
    }

    /** Removes the chunk that {@link #peek} returned, and advances to its end. */
    void remove(Chunk first) {
        queue.pollFirstEntry();
        next = first.end();
    }
}

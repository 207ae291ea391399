package dev.wirecord.codec;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * How much room a codec reserves in a writer before it writes a message. Too little restarts the message, and too much is
 * allocated in vain. So the estimate rises after a restart, and falls once the unused room has cost about as much as one.
 *
 * <p>It is only an estimate, so threads share it without a lock. Writers that already have the room do not change it.
 */
final class SizeEstimate {

    private static final int MAX_ROOM = 1 << 14;
    private static final int MAX_UNUSED_BYTES = 2 * MAX_ROOM;
    private static final int MAX_LARGE_ROOM = 1 << 24;

    // An adapter may encode nested messages with the same codec. If the estimate fell while their parent is written
    // again, they would restart too, and the time would double with each level.
    private final AtomicInteger restartsInProgress = new AtomicInteger();

    private int room;
    private int largest;
    private int unusedBytes;
    private int largeRoom;

    int room() {
        return room;
    }

    /**
     * Returns the room for another attempt at a message that did not fit into {@code available} bytes. A message that is
     * known to be large gets the room of the previous large one, so that it is not encoded again for each growth of the
     * buffer. That room is granted once, so it costs at most as much as the previous message did.
     */
    int roomAfter(int available) {
        if (available < MAX_ROOM || largeRoom == 0) {
            return room;
        }
        int granted = largeRoom;
        largeRoom = 0;
        return granted;
    }

    void beginRestart() {
        restartsInProgress.incrementAndGet();
        room = largest;
    }

    /** Records the end of a restart, and the size of its message: 0 if writing failed. */
    void endRestart(int size) {
        int needed = Math.min(MAX_ROOM, size);
        largest = Math.max(largest, needed);
        room = restartsInProgress.decrementAndGet() == 0 ? needed : largest;
        unusedBytes = 0;
        if (size > MAX_ROOM) {
            largeRoom = (int) Math.min(MAX_LARGE_ROOM, size + size / 8L);
        }
    }

    /** Records the size of a message for which a writer was enlarged to the estimate. */
    void enlargedFor(int size) {
        if (size > room / 2) {
            if (unusedBytes != 0) {
                unusedBytes = 0;
            }
        } else if (restartsInProgress.get() == 0) {
            unusedBytes += room - size;
            if (unusedBytes > MAX_UNUSED_BYTES) {
                room = size;
                unusedBytes = 0;
            }
        }
    }
}

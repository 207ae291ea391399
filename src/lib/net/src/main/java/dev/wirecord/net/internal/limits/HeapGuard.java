package dev.wirecord.net.internal.limits;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Detects that unsent responses are about to exhaust the heap. Back pressure cannot prevent that, because the size of a response
 * is unknown until its handler has run. Thread-safe.
 *
 * <p>The JVM's free memory counts garbage as used. When it is low, the guard allocates a softly referenced reserve. The JVM clears
 * that before it would throw OutOfMemoryError, so a complete reserve proves that the heap has capacity. A cleared
 * reserve does not prove the opposite, because the JVM may also clear it earlier.
 */
public final class HeapGuard {
    private static final long MAX_HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** Below this total, responses are not what fills the heap. */
    public static final long MIN_RESPONSE_BYTES = MAX_HEAP_BYTES / 16;

    /** The heap that stays free for the handlers that are still running. */
    private static final long RESERVE_BYTES = MAX_HEAP_BYTES / 16;

    /** Small enough to need no contiguous free space. */
    private static final int CHUNK_BYTES = 32 << 10;

    /** How long a measured limit applies, because measuring it takes full collections. */
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private SoftReference<List<byte[]>> reserve = new SoftReference<>(null);
    private long limitBytes;
    private long limitEnd = System.nanoTime();
    private long fullEnd = System.nanoTime();

    /**
     * Returns whether a response leaves enough heap for the handlers that are still running.
     *
     * @param copyBytes the bytes that keeping the response will allocate
     * @param heldBytes the size of all other unsent responses
     * @param hasBacklog false lets the response use a part of the reserve
     */
    public synchronized boolean canKeep(int size, int copyBytes, long heldBytes, boolean hasBacklog) {
        if (System.nanoTime() - limitEnd >= 0) {
            long missing = missingFor(copyBytes);
            if (missing == 0) {
                return true;
            }
            limitBytes = heldBytes + copyBytes - missing;
            limitEnd = System.nanoTime() + LIMIT_NANOS;
        }
        return heldBytes + size <= limitBytes + (hasBacklog ? 0 : RESERVE_BYTES / 2);
    }

    /** Returns whether the heap can provide some bytes beside the reserve. If it cannot, that result applies for a while. */
    public synchronized boolean canAllocate(long bytes) {
        if (System.nanoTime() - fullEnd < 0) {
            return false;
        }
        boolean fits = missingFor(bytes) == 0;
        fullEnd = System.nanoTime() + (fits ? 0 : LIMIT_NANOS);
        return fits;
    }

    private long missingFor(long bytes) {
        return freeBytes() >= 2 * RESERVE_BYTES + bytes ? 0 : measureMissing(RESERVE_BYTES + bytes);
    }

    private static long freeBytes() {
        Runtime runtime = Runtime.getRuntime();
        return MAX_HEAP_BYTES - runtime.totalMemory() + runtime.freeMemory();
    }

    /** Returns how many of the bytes the heap cannot provide, even after a garbage collection. */
    private long measureMissing(long bytes) {
        // G1 can clear the reserve in the same collection that frees enough garbage for it.
        // Only the second attempt then measures a heap without that garbage.
        return fillReserve(bytes) == 0 ? 0 : fillReserve(bytes);
    }

    /** Grows the reserve, and returns how many of the bytes the heap could not provide. */
    private long fillReserve(long bytes) {
        if (reserve.get() == null) {
            // The JVM also clears references that have not been used for a while, so that proves nothing yet.
            // The list never grows, because it is strongly reachable while it does.
            reserve =
                    new SoftReference<>(new ArrayList<>((int) ((RESERVE_BYTES + Integer.MAX_VALUE) / CHUNK_BYTES) + 1));
        }
        long missing = bytes;
        for (long size = reserveSize(); size >= 0; size = reserveSize()) {
            missing = bytes - size;
            if (missing <= 0) {
                return 0;
            }
            addToReserve(new byte[CHUNK_BYTES]);
        }
        return missing;
    }

    /** Returns -1 if the reserve has been cleared. No caller may hold the list while it allocates a chunk. */
    private long reserveSize() {
        List<byte[]> chunks = reserve.get();
        return chunks == null ? -1 : (long) chunks.size() * CHUNK_BYTES;
    }

    private void addToReserve(byte[] chunk) {
        List<byte[]> chunks = reserve.get();
        if (chunks != null) {
            chunks.add(chunk);
        }
    }
}

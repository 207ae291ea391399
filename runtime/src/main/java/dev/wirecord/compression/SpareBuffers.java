package dev.wirecord.compression;

import java.lang.ref.SoftReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.NullMarked;

/**
 * A thread-safe pool of buffers for decompression, because allocating and zeroing a buffer can take longer than filling it.
 * The pool holds at most four buffers of 4 MiB, through soft references, and none of them belongs to a thread.
 */
@NullMarked
public final class SpareBuffers {

    private static final int SLOTS = 4;

    // The largest block of an LZ4 frame.
    private static final int MAX_SIZE = 4 * 1024 * 1024;

    // The largest block that most compressors write, and what a reader needs besides it.
    private static final int USUAL_SIZE = 72 * 1024;

    private static final byte[] EMPTY = {};

    private final AtomicReferenceArray<SoftReference<byte[]>> slots = new AtomicReferenceArray<>(SLOTS);

    /** Creates an empty pool. */
    public SpareBuffers() {}

    /** Removes a buffer from the pool, or returns an empty array. The buffer can have any size, and has another batch's bytes. */
    public byte[] take() {
        SoftReference<byte[]> spare = slots.getAndSet(slot(), null);
        byte[] buffer = spare == null ? null : spare.get();
        return buffer == null ? EMPTY : buffer;
    }

    /** Returns the same as {@link #take()}, but leaves a buffer in the pool that is {@linkplain #isOversized oversized}. */
    public byte[] take(int needed) {
        byte[] buffer = take();
        if (isOversized(buffer, needed)) {
            give(buffer);
            return EMPTY;
        }
        return buffer;
    }

    /**
     * Returns whether a buffer is too large for a reader to keep while it is open. A program with many open readers passes
     * buffers from one to the next, so each reader would otherwise end up with the largest size that any has needed.
     */
    static boolean isOversized(byte[] buffer, int needed) {
        return buffer.length / 2 > Math.max(needed, USUAL_SIZE);
    }

    /** Offers a buffer to the pool. The caller must not use it or any view of it afterwards. */
    public void give(byte[] buffer) {
        if (buffer.length > 0 && buffer.length <= MAX_SIZE) {
            slots.set(slot(), new SoftReference<>(buffer));
        }
    }

    /** Selects the same slot for a thread each time, so that the buffer is likely to be in the cache of its core. */
    private static int slot() {
        return System.identityHashCode(Thread.currentThread()) & (SLOTS - 1);
    }
}

package dev.wirecord.pool;

import dev.wirecord.io.ByteWriter;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A reusable writer for encoding to {@code byte[]}, so that a call allocates its result and no scratch buffer.
 *
 * <p>The pool has a fixed number of slots. Unlike a {@code ThreadLocal}, it does not grow with virtual threads or keep a
 * class loader alive. A thread returns to the slot that it used last. If that is taken, by another thread or by an adapter
 * that encodes a nested message, it moves to a free one nearby, or uses a new writer. Nothing waits.
 *
 * <p>The pool retains at most 64 buffers of 64 KiB. Larger ones are weakly referenced, so they are reused only until the
 * next garbage collection finds them idle.
 */
public final class PooledWriter {

    private static final int SLOTS = 64;
    private static final int PROBES = 8;
    private static final int MAX_RETAINED_CAPACITY = 64 * 1024;

    // A concurrent collector never clears a weak reference that is in constant use, so a buffer is also dropped after
    // this many consecutive messages that fill less than a sixteenth of it.
    private static final int MAX_OVERSIZED_USES = 1000;

    // Filled without synchronization: a new slot has only a final field and default values.
    private static final PooledWriter[] POOL = new PooledWriter[SLOTS];

    // The id of the thread that used each slot last. It is only a hint, and is kept outside the slots so that searching
    // it does not read memory that other threads write for every message.
    private static final int[] OWNERS = new int[SLOTS];

    // AtomicBoolean would initialize VarHandles, which delays a program's first message by milliseconds.
    private final AtomicInteger taken = new AtomicInteger();

    private @Nullable ByteWriter writer;
    private @Nullable WeakReference<ByteWriter> large;
    private int oversizedUses;

    private PooledWriter() {}

    /** Takes a slot, which the caller must {@link #release}. */
    public static PooledWriter acquire() {
        int thread = (int) Thread.currentThread().getId();
        int home = thread & (SLOTS - 1);
        PooledWriter slot = POOL[home];
        return OWNERS[home] == thread && slot != null && slot.tryTake() ? slot : search(thread);
    }

    private static PooledWriter search(int thread) {
        for (int i = 1; i < PROBES; i++) {
            int index = (thread + i) & (SLOTS - 1);
            PooledWriter slot = POOL[index];
            if (OWNERS[index] == thread && slot != null && slot.tryTake()) {
                return slot;
            }
        }
        for (int i = 0; i < PROBES; i++) {
            int index = (thread + i) & (SLOTS - 1);
            PooledWriter slot = POOL[index];
            if (slot == null) {
                slot = new PooledWriter();
                POOL[index] = slot;
            }
            if (slot.tryTake()) {
                OWNERS[index] = thread;
                return slot;
            }
        }
        return new PooledWriter();
    }

    private boolean tryTake() {
        return taken.compareAndSet(0, 1);
    }

    /** Returns the slot's writer, which is empty. */
    public ByteWriter writer() {
        ByteWriter out = writer;
        if (out == null) {
            out = large == null ? null : large.get();
            if (out == null) {
                out = new ByteWriter();
                large = null;
            }
            writer = out;
        }
        out.clear();
        return out;
    }

    /** Returns the slot to the pool. The caller must not use its writer afterwards. */
    public void release() {
        ByteWriter out = writer;
        if (out != null && out.capacity() > MAX_RETAINED_CAPACITY) {
            holdWeakly(out);
        }
        taken.lazySet(0);
    }

    private void holdWeakly(ByteWriter out) {
        writer = null;
        oversizedUses = out.position() < out.capacity() / 16 ? oversizedUses + 1 : 0;
        if (oversizedUses >= MAX_OVERSIZED_USES) {
            large = null;
        } else if (large == null) {
            large = new WeakReference<>(out);
        }
    }
}

package dev.wirecord.codec;

import dev.wirecord.io.ByteWriter;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A reusable writer for encoding to {@code byte[]}, so that a call allocates its result and no scratch buffer.
 *
 * <p>The pool has a fixed number of slots, chosen by thread id. Unlike a {@code ThreadLocal}, it does not grow with virtual
 * threads or keep a class loader alive. Nothing waits: if the slot is taken, by another thread or by an adapter that encodes
 * a nested message, the call uses a new writer.
 */
final class PooledWriter {

    private static final int SLOTS = 64;

    // A writer grows by up to four times at once, so the pool holds at most 16 MiB.
    private static final int MAX_POOLED_MESSAGE_BYTES = 64 * 1024;

    // Filled without synchronization: a new slot has only a final field and a default value.
    private static final PooledWriter[] POOL = new PooledWriter[SLOTS];

    // AtomicBoolean would initialize VarHandles, which delays a program's first message by milliseconds.
    private final AtomicInteger taken = new AtomicInteger();

    private @Nullable ByteWriter writer;

    private PooledWriter() {}

    /** Encodes a message whose version has been checked. */
    static <T> byte[] encode(MessageCodec<T> codec, T message, int version, boolean withVersion) {
        PooledWriter slot = acquire();
        boolean reusable = false;
        try {
            ByteWriter out = slot.emptyWriter();
            if (withVersion) {
                out.writeInt16((short) version);
            }
            codec.writeBody(out, message, version);
            reusable = out.position() <= MAX_POOLED_MESSAGE_BYTES;
            return out.toByteArray();
        } finally {
            if (!reusable) {
                slot.writer = null;
            }
            slot.taken.lazySet(0);
        }
    }

    private static PooledWriter acquire() {
        int index = (int) Thread.currentThread().getId() & (SLOTS - 1);
        PooledWriter slot = POOL[index];
        if (slot == null) {
            slot = new PooledWriter();
            POOL[index] = slot;
        }
        return slot.taken.compareAndSet(0, 1) ? slot : new PooledWriter();
    }

    private ByteWriter emptyWriter() {
        if (writer == null) {
            writer = new ByteWriter();
        }
        writer.clear();
        return writer;
    }
}

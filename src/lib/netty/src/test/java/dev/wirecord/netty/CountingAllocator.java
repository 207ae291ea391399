package dev.wirecord.netty;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.concurrent.atomic.AtomicLong;

/** Adds up the initial capacities of the buffers that a channel allocates, which shows whether something was copied. */
final class CountingAllocator extends AbstractByteBufAllocator {

    private final AtomicLong allocated = new AtomicLong();

    private final long maxDirectBytes;

    CountingAllocator() {
        this(Long.MAX_VALUE);
    }

    CountingAllocator(long maxDirectBytes) {
        super(true);
        this.maxDirectBytes = maxDirectBytes;
    }

    long allocatedBytes() {
        return allocated.get();
    }

    @Override
    protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
        allocated.addAndGet(initialCapacity);
        return ByteBufAllocator.DEFAULT.heapBuffer(initialCapacity, maxCapacity);
    }

    @Override
    protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
        if (allocated.addAndGet(initialCapacity) > maxDirectBytes) {
            throw new OutOfMemoryError("injected by the test");
        }
        return ByteBufAllocator.DEFAULT.directBuffer(initialCapacity, maxCapacity);
    }

    /** Returns true, so that a socket channel makes its copies with this allocator. */
    @Override
    public boolean isDirectBufferPooled() {
        return true;
    }
}

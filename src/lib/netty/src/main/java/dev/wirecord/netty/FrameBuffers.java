package dev.wirecord.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;

/** Turns the segments of a frame into one {@link ByteBuf} without copying the direct ones. */
final class FrameBuffers {

    /** Up to this size a copy is cheaper than a composite and a gathering write. */
    private static final int SMALL_FRAME_BYTES = 1024;

    private FrameBuffers() {}

    /** Returns whether {@link #copy} is cheaper than {@link #wrap}. */
    static boolean isSmall(ByteBuffer[] segments) {
        return length(segments) <= SMALL_FRAME_BYTES;
    }

    /** Copies the segments into one direct buffer, and leaves their positions unchanged. */
    static ByteBuf copy(ByteBufAllocator allocator, ByteBuffer[] segments) {
        return directCopy(allocator, segments, 0, segments.length);
    }

    /**
     * Wraps the segments, and leaves their positions unchanged.
     *
     * @param onRelease runs once, on any thread, when nothing refers to the segments any more; also if this method throws
     */
    static ByteBuf wrap(ByteBufAllocator allocator, ByteBuffer[] segments, Runnable onRelease) {
        CompositeByteBuf frame = new NotifyingComposite(allocator, onRelease);
        try {
            for (int start = 0, end; start < segments.length; start = end) {
                end = start + 1;
                if (segments[start].isDirect()) {
                    frame.addComponent(true, Unpooled.wrappedBuffer(segments[start].slice()));
                } else {
                    while (end < segments.length && !segments[end].isDirect()) {
                        end++;
                    }
                    frame.addComponent(true, directCopy(allocator, segments, start, end));
                }
            }
            // Nested, because addFlattenedComponents would release the composite while it keeps the views.
            return allocator.compositeDirectBuffer().addComponent(true, frame);
        } catch (RuntimeException | OutOfMemoryError e) {
            frame.release();
            throw e;
        }
    }

    /** Copies heap segments, because a single heap component makes a socket channel copy the whole composite. */
    private static ByteBuf directCopy(ByteBufAllocator allocator, ByteBuffer[] segments, int start, int end) {
        int length = length(segments, start, end);
        ByteBuf copy = allocator.directBuffer(length, length);
        for (int i = start; i < end; i++) {
            copy.writeBytes(segments[i].duplicate());
        }
        return copy;
    }

    static int length(ByteBuffer[] segments) {
        return length(segments, 0, segments.length);
    }

    private static int length(ByteBuffer[] segments, int start, int end) {
        int length = 0;
        for (int i = start; i < end; i++) {
            length += segments[i].remaining();
        }
        return length;
    }

    private static final class NotifyingComposite extends CompositeByteBuf {
        private final Runnable onRelease;

        NotifyingComposite(ByteBufAllocator allocator, Runnable onRelease) {
            // A composite copies its components into one buffer when there are more than the maximum.
            super(allocator, true, Integer.MAX_VALUE);
            this.onRelease = onRelease;
        }

        @Override
        protected void deallocate() {
            super.deallocate();
            onRelease.run();
        }
    }
}

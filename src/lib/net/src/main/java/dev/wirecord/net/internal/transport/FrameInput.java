package dev.wirecord.net.internal.transport;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.io.ReadLimits;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads size-prefixed frames from a stream, one at a time, so that a bad frame does not affect those before it. Not thread-safe.
 */
public final class FrameInput {
    /** The largest frame that fits into an array with its size prefix. */
    public static final int MAX_FRAME_BYTES = Integer.MAX_VALUE - 8 - Integer.BYTES;

    /** A large buffer saves system calls, but every idle connection holds one. */
    private static final int LARGE_BUFFER_BYTES = 1 << 16;

    private static final int SMALL_BUFFER_BYTES = 1 << 12;

    private static final int FIRST_ALLOCATION = 1 << 15;
    private static final int GROWTH_FACTOR = 4;

    private final InputStream in;
    private final boolean readsRequests;
    private final ByteBuffer buffer = ByteBuffer.allocate(
                    SocketStreams.areFewOpen() ? LARGE_BUFFER_BYTES : SMALL_BUFFER_BYTES)
            .limit(0);
    private int size;
    private boolean isFirst = true;

    private FrameInput(InputStream in, boolean readsRequests) {
        this.in = in;
        this.readsRequests = readsRequests;
    }

    /** Creates a reader for the frames that a client sends. */
    public static FrameInput requests(InputStream in) {
        return new FrameInput(in, true);
    }

    /** Creates a reader for the frames that a broker sends. */
    public static FrameInput responses(InputStream in) {
        return new FrameInput(in, false);
    }

    /**
     * Waits for the size prefix of the next frame. The previous frame must have been consumed.
     *
     * @return false if the stream ended between two frames
     * @throws IOException also if the first bytes belong to another protocol
     * @throws MalformedMessageException if the size is negative or above the limit
     */
    public boolean next(ReadLimits limits) throws IOException {
        if (!fill(Integer.BYTES)) {
            if (buffer.hasRemaining()) {
                throw !readsRequests && CloseNotice.matches(buffer) ? new CloseNotice.ReceivedException() : truncated();
            }
            return false;
        }
        size = buffer.getInt();
        if (isFirst) {
            isFirst = false;
            if (readsRequests) {
                ProtocolDetector.checkFirstRequest(size);
            } else {
                ProtocolDetector.checkFirstResponse(size);
            }
        }
        FrameBytes.requireSize(size, limits, Integer.BYTES, buffer.remaining());
        return true;
    }

    /** Returns whether bytes have been read ahead. */
    public boolean hasBuffered() {
        return buffer.hasRemaining();
    }

    /** Returns the size of the current frame, without its prefix. */
    public int size() {
        return size;
    }

    /** Returns the current frame from its size prefix to its correlation id, without consuming that. */
    public ByteBuffer head() throws IOException {
        // A request has its API key and version first.
        int length = Math.min(size, (readsRequests ? 2 * Short.BYTES : 0) + Integer.BYTES);
        if (!fill(length)) {
            throw truncated();
        }
        return ByteBuffer.allocate(Integer.BYTES + length)
                .putInt(size)
                .put(buffer.array(), buffer.position(), length)
                .flip();
    }

    /** Reads the current frame, with its size prefix. Memory grows with the bytes that arrive, not with the claimed size. */
    public ByteBuffer whole() throws IOException {
        int total = Math.addExact(Integer.BYTES, size);
        byte[] frame = new byte[Math.min(total, FIRST_ALLOCATION)];
        int filled = Integer.BYTES;
        while (filled < total) {
            if (filled == frame.length) {
                frame = Arrays.copyOf(frame, (int) Math.min(total, (long) GROWTH_FACTOR * filled));
            }
            filled += read(frame, filled, frame.length - filled);
        }
        return ByteBuffer.wrap(frame).putInt(0, size);
    }

    /** Discards the current frame. */
    public void skip() throws IOException {
        byte[] discarded = new byte[FIRST_ALLOCATION];
        for (int left = size; left > 0; ) {
            left -= read(discarded, 0, Math.min(left, discarded.length));
        }
    }

    /**
     * Starts to forward the current frame while it arrives.
     *
     * @param copy also receives the frame, unless it is null
     */
    public StreamedFrame passTo(OutputStream out, @Nullable ByteBuffer copy) throws IOException {
        return new StreamedFrame(this, size, out, copy);
    }

    int read() throws IOException {
        if (!fill(1)) {
            throw truncated();
        }
        return Byte.toUnsignedInt(buffer.get());
    }

    /** Reads at least one byte of the current frame, and returns the number of bytes read. */
    int read(byte[] target, int offset, int length) throws IOException {
        if (!buffer.hasRemaining() && length >= SMALL_BUFFER_BYTES) {
            int count = in.read(target, offset, length);
            if (count < 0) {
                throw truncated();
            }
            return count;
        }
        if (!fill(1)) {
            throw truncated();
        }
        int count = Math.min(length, buffer.remaining());
        buffer.get(target, offset, count);
        return count;
    }

    /** Buffers at least the given number of bytes, or returns false at the end of the stream. */
    private boolean fill(int wanted) throws IOException {
        while (buffer.remaining() < wanted) {
            buffer.compact().flip();
            int count = in.read(buffer.array(), buffer.limit(), buffer.capacity() - buffer.limit());
            if (count < 0) {
                return false;
            }
            buffer.limit(buffer.limit() + count);
        }
        return true;
    }

    private EOFException truncated() {
        return new EOFException("it was closed in the middle of a " + (readsRequests ? "request" : "response"));
    }
}

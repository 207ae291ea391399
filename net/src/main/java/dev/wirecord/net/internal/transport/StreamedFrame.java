package dev.wirecord.net.internal.transport;

import dev.wirecord.error.MalformedMessageException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A frame on its way from one socket to another, which need not be there as a whole. */
public final class StreamedFrame {

    private static final int SLICE = 1 << 16;

    private final FrameInput in;
    private final OutputStream out;
    private final @Nullable ByteBuffer copy;
    private final byte[] slice = new byte[SLICE];
    private final int size;
    private int left;

    /**
     * Passes on the size prefix.
     *
     * @param in where the rest of the frame arrives
     * @param size how much that is
     * @param copy takes the whole frame, too, or null
     */
    StreamedFrame(FrameInput in, int size, OutputStream out, @Nullable ByteBuffer copy) throws IOException {
        this.in = in;
        this.size = size;
        this.left = size;
        this.out = new BufferedOutputStream(out, SLICE);
        this.copy = copy;
        write(ByteBuffer.allocate(Integer.BYTES).putInt(size).array(), Integer.BYTES);
    }

    /** Reads a byte, which is for the caller to write. */
    public int read() throws IOException {
        requireLeft(1);
        int value = in.read();
        left--;
        return value;
    }

    public void write(int value) throws IOException {
        out.write(value);
        if (copy != null) {
            copy.put((byte) value);
        }
    }

    private void write(byte[] bytes, int length) throws IOException {
        out.write(bytes, 0, length);
        if (copy != null) {
            copy.put(bytes, 0, length);
        }
    }

    /** Passes bytes on. */
    public void pass(int count) throws IOException {
        requireLeft(count);
        for (int rest = count; rest > 0; ) {
            int length = in.read(slice, 0, Math.min(rest, slice.length));
            write(slice, length);
            rest -= length;
            left -= length;
        }
    }

    /** Passes on all that is left. */
    public void end() throws IOException {
        pass(left);
        out.flush();
    }

    /** A frame that claims to have more in it than its size must not take bytes of the next one. */
    private void requireLeft(int count) {
        if (count < 0 || count > left) {
            throw new MalformedMessageException("a length of " + count, size - left, left);
        }
    }
}

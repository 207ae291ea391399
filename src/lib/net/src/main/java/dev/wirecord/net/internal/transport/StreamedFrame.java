package dev.wirecord.net.internal.transport;

import dev.wirecord.error.MalformedMessageException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A frame that is streamed from one socket to another without being buffered whole. */
public final class StreamedFrame {

    private static final int SLICE = 1 << 16;

    private final FrameInput in;
    private final OutputStream out;
    private final @Nullable ByteBuffer copy;
    private final byte[] slice = new byte[SLICE];
    private final int size;
    private int left;

    /**
     * Writes the size prefix.
     *
     * @param in the source of the rest of the frame
     * @param size the size of that rest
     * @param copy also receives the whole frame, unless it is null
     */
    StreamedFrame(FrameInput in, int size, OutputStream out, @Nullable ByteBuffer copy) throws IOException {
        this.in = in;
        this.size = size;
        this.left = size;
        this.out = new BufferedOutputStream(out, SLICE);
        this.copy = copy;
        write(ByteBuffer.allocate(Integer.BYTES).putInt(size).array(), Integer.BYTES);
    }

    /** Reads a byte without forwarding it; the caller writes it. */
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

    /** Forwards bytes. */
    public void pass(int count) throws IOException {
        requireLeft(count);
        for (int rest = count; rest > 0; ) {
            int length = in.read(slice, 0, Math.min(rest, slice.length));
            write(slice, length);
            rest -= length;
            left -= length;
        }
    }

    /** Forwards the rest of the frame. */
    public void end() throws IOException {
        pass(left);
        out.flush();
    }

    /** Rejects a length beyond the end of the frame, which would consume bytes of the next one. */
    private void requireLeft(int count) {
        if (count < 0 || count > left) {
            throw new MalformedMessageException("a length of " + count, size - left, left);
        }
    }
}

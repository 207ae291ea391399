package dev.wirecord.net.internal.transport;

import dev.wirecord.frame.FrameBytes;
import dev.wirecord.frame.FrameDecoder;
import dev.wirecord.io.ReadLimits;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The frames that a broker sends. Each is read whole, or passed on while it arrives. */
public final class FrameInput {

    private static final int SLICE = 1 << 16;

    private final InputStream in;
    private final ReadLimits limits;
    private final byte[] slice = new byte[SLICE];
    private int size;
    private boolean hasBegun;

    public FrameInput(InputStream in, ReadLimits limits) {
        this.in = new BufferedInputStream(in, SLICE);
        this.limits = limits;
    }

    /**
     * Waits for the next frame.
     *
     * @return whether there is one
     * @throws dev.wirecord.error.MalformedMessageException when what arrives is no frame
     */
    public boolean next() throws IOException {
        byte[] prefix = in.readNBytes(Integer.BYTES);
        if (prefix.length < Integer.BYTES) {
            return false;
        }
        size = ByteBuffer.wrap(prefix).getInt();
        if (!hasBegun) {
            ProtocolDetector.refuse(size);
            hasBegun = true;
        }
        FrameBytes.requireSize(size, limits, Integer.BYTES, 0);
        return true;
    }

    /** The bytes of the frame after its size prefix. */
    public int size() {
        return size;
    }

    /** The size prefix and the correlation id of a response, which stay there to be read. */
    public ByteBuffer head() throws IOException {
        in.mark(Integer.BYTES);
        byte[] correlationId = in.readNBytes(Integer.BYTES);
        in.reset();
        return ByteBuffer.allocate(2 * Integer.BYTES)
                .putInt(size)
                .put(correlationId)
                .flip();
    }

    /** The whole frame with its size prefix. */
    public ByteBuffer whole() throws IOException {
        // Takes memory for what has arrived, not for what the prefix claims.
        FrameDecoder decoder = new FrameDecoder(limits);
        List<ByteBuffer> frame =
                decoder.feed(ByteBuffer.allocate(Integer.BYTES).putInt(size).flip());
        for (int left = size; frame.isEmpty(); ) {
            int length = in.read(slice, 0, Math.min(left, slice.length));
            if (length < 0) {
                throw new EOFException("a broker's answer broke off");
            }
            left -= length;
            frame = decoder.feed(ByteBuffer.wrap(slice, 0, length));
        }
        return frame.get(0);
    }

    /**
     * The frame on its way to somebody else, while it arrives.
     *
     * @param copy takes the whole frame, too, or null
     */
    public StreamedFrame passTo(OutputStream out, @Nullable ByteBuffer copy) throws IOException {
        return new StreamedFrame(in, size, out, copy);
    }
}

package dev.wirecord.plan;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A cursor that reads a heap, direct or read-only buffer in place. It accepts only canonical lengths and varints, so
 * that no other parser can find different field boundaries. Positions count from the first byte of the frame.
 */
public final class FrameCursor {

    /** The size from which a payload is cheaper to pass on as a view than to copy. */
    static final int LONG_PAYLOAD = 1024;

    /** The size below which a view of a direct buffer takes more memory than its bytes. */
    private static final int SHORT_RANGE = 64;

    private final ByteBuffer buffer;
    private final byte @Nullable [] array;

    /** The index of the frame's first byte in the array, or else in the buffer. */
    private final int base;

    private int position;
    private int limit;
    private boolean hasLongPayload;

    /** Creates a cursor over the remaining bytes of a buffer, whose position and byte order are left alone. */
    public FrameCursor(ByteBuffer frame) {
        this.buffer = frame;
        this.array = frame.hasArray() ? frame.array() : null;
        this.base = frame.position() + (array == null ? 0 : frame.arrayOffset());
        this.limit = frame.remaining();
    }

    private FrameCursor(FrameCursor other, int position) {
        this.buffer = other.buffer;
        this.array = other.array;
        this.base = other.base;
        this.limit = other.limit;
        this.position = position;
    }

    /** Returns an independent cursor at a position that this one has reached. */
    public FrameCursor at(int newPosition) {
        return new FrameCursor(this, newPosition);
    }

    public int position() {
        return position;
    }

    public int remaining() {
        return limit - position;
    }

    /** Restricts reading to the next {@code length} bytes, and returns the limit to pass to {@link #widen}. */
    public int narrow(int length) {
        require(length);
        int previous = limit;
        limit = position + length;
        return previous;
    }

    /** Skips what is left of the narrowed range and restores the previous limit. */
    public void widen(int previousLimit) {
        position = limit;
        limit = previousLimit;
    }

    public void skip(int length) {
        require(length);
        position += length;
    }

    /** Skips values of a fixed size, whose total can exceed an int. */
    void skip(int count, int size) {
        long length = (long) count * size;
        require(length);
        position += (int) length;
    }

    int limit() {
        return limit;
    }

    /** Moves forward to a position, which is unsigned because the caller's sum may have overflowed. */
    void seek(int newPosition) {
        require(Integer.toUnsignedLong(newPosition) - position);
        position = newPosition;
    }

    void notePayload(int length) {
        if (length >= LONG_PAYLOAD) {
            hasLongPayload = true;
        }
    }

    boolean hasLongPayload() {
        return hasLongPayload;
    }

    public byte readInt8() {
        require(1);
        return get(position++);
    }

    public short readInt16() {
        require(Short.BYTES);
        int at = position;
        position = at + Short.BYTES;
        return (short) (get(at) << 8 | (get(at + 1) & 0xff));
    }

    public int readInt32() {
        require(Integer.BYTES);
        int at = position;
        position = at + Integer.BYTES;
        return get(at) << 24 | (get(at + 1) & 0xff) << 16 | (get(at + 2) & 0xff) << 8 | (get(at + 3) & 0xff);
    }

    public UUID readUuid() {
        return new UUID(readInt64(), readInt64());
    }

    private long readInt64() {
        return (long) readInt32() << 32 | Integer.toUnsignedLong(readInt32());
    }

    /** Reads an unsigned varint of at most 31 bits in its shortest form. */
    int readVarint() {
        byte first = readInt8();
        return first >= 0 ? first : readLongVarint(first);
    }

    private int readLongVarint(byte first) {
        int value = first & 0x7f;
        for (int shift = 7; ; shift += 7) {
            byte next = readInt8();
            if (shift == 28 && (next & 0xf8) != 0) {
                throw malformed("varint must fit into 31 bits");
            }
            if (next == 0) {
                throw malformed("varint must be in its shortest form");
            }
            value |= (next & 0x7f) << shift;
            if (next > 0) {
                return value;
            }
        }
    }

    /** Reads a string and rejects invalid UTF-8, for which Kafka would see a name other than the bytes say. */
    String readUtf8(int length) {
        require(length);
        if (length == 0) {
            return "";
        }
        byte[] bytes = array;
        int offset = base + position;
        if (bytes == null) {
            bytes = new byte[length];
            buffer.get(offset, bytes);
            offset = 0;
        }
        String text = new String(bytes, offset, length, UTF_8);
        if (text.indexOf('\uFFFD') >= 0) {
            byte[] encoded = text.getBytes(UTF_8);
            if (!Arrays.equals(encoded, 0, encoded.length, bytes, offset, offset + length)) {
                throw malformed("string must be valid UTF-8");
            }
        }
        position += length;
        return text;
    }

    void copy(int from, byte[] target, int offset, int length) {
        if (array != null) {
            System.arraycopy(array, base + from, target, offset, length);
        } else {
            buffer.get(base + from, target, offset, length);
        }
    }

    /** Appends a range of the frame, which this cursor or another has read. */
    public void copyTo(ByteWriter out, int from, int to) {
        if (array != null) {
            out.writeRaw(array, base + from, to - from);
        } else if (to - from >= SHORT_RANGE) {
            out.writeRaw(view(from, to - from));
        } else {
            for (int at = from; at < to; at++) {
                out.writeInt8(get(at));
            }
        }
    }

    ByteBuffer view(int from, int length) {
        return buffer.slice(buffer.position() + from, length);
    }

    /** Returns the byte at a position, which the caller has checked against the limit. */
    byte get(int at) {
        byte[] bytes = array;
        return bytes != null ? bytes[base + at] : buffer.get(base + at);
    }

    private void require(long length) {
        if (length > limit - position) {
            throw truncated(length);
        }
    }

    private MalformedMessageException truncated(long length) {
        return new MalformedMessageException(
                MalformedMessageException.Kind.TRUNCATED,
                "expected " + length + (length == 1 ? " more byte" : " more bytes"),
                position,
                remaining());
    }

    /** Creates an error at the current position. */
    public MalformedMessageException malformed(String reason) {
        return new MalformedMessageException(reason, position, remaining());
    }
}

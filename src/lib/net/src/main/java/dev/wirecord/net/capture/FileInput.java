package dev.wirecord.net.capture;

import dev.wirecord.error.MalformedMessageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Buffers a capture file and reads it in its own byte order. Unlike {@code BufferedInputStream}, it never calls {@code available()},
 * which fails on named pipes.
 */
final class FileInput {

    /** Signals that the file ends inside a record. */
    static final class TruncatedException extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /** Far above the largest snap length of tcpdump and Wireshark for network traffic, 256 KiB. */
    static final int MAX_RECORD_BYTES = 1 << 24;

    private final InputStream in;
    private final byte[] buffer = new byte[1 << 16];
    private int start;
    private int end;
    private ByteOrder order = ByteOrder.BIG_ENDIAN;
    private long offset;
    private long recordOffset;

    FileInput(InputStream in) {
        this.in = in;
    }

    void order(ByteOrder newOrder) {
        order = newOrder;
    }

    /** Marks the start of a record, and returns false at the end of the file. */
    boolean startRecord() throws IOException {
        recordOffset = offset;
        return has(1);
    }

    long recordOffset() {
        return recordOffset;
    }

    /** Returns whether a few more bytes follow, which {@link #peekInt} can then read. */
    boolean has(int count) throws IOException {
        while (end - start < count) {
            System.arraycopy(buffer, start, buffer, 0, end - start);
            end -= start;
            start = 0;
            int read = in.read(buffer, end, buffer.length - end);
            if (read < 0) {
                return false;
            }
            end += read;
        }
        return true;
    }

    /** Returns a big-endian number ahead without consuming it. */
    int peekInt(int index) {
        return ByteBuffer.wrap(buffer).getInt(start + index);
    }

    /** Reads the next bytes into a new array. */
    ByteBuffer take(int count) throws IOException, TruncatedException {
        byte[] bytes = new byte[count];
        for (int done = 0; done < count; ) {
            if (!has(1)) {
                throw new TruncatedException();
            }
            int length = Math.min(count - done, end - start);
            System.arraycopy(buffer, start, bytes, done, length);
            start += length;
            done += length;
        }
        offset += count;
        return ByteBuffer.wrap(bytes).order(order);
    }

    /** Returns a length field after checking its range. */
    int requireLength(String name, int length, int min) {
        if (length < min || length > MAX_RECORD_BYTES) {
            throw malformed(name + " must be between " + min + " and " + MAX_RECORD_BYTES + ", but was "
                    + Integer.toUnsignedString(length));
        }
        return length;
    }

    MalformedMessageException malformed(String reason) {
        return new MalformedMessageException(reason, (int) Math.min(recordOffset, Integer.MAX_VALUE), 0);
    }
}

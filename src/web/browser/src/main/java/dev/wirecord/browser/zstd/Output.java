package dev.wirecord.browser.zstd;

import java.io.IOException;
import java.util.Arrays;

/** What was decompressed: as much as copies may refer to, and what nobody has read yet. */
final class Output {

    private final int window;
    private byte[] bytes = new byte[1 << 12];
    private int limit;
    private int end;
    private int read;

    Output(int window) {
        this.window = window;
    }

    int unread() {
        return end - read;
    }

    int read(byte[] target, int at, int room) {
        int count = Math.min(room, unread());
        System.arraycopy(bytes, read, target, at, count);
        read += count;
        return count;
    }

    /** Makes room for a block, once the one before it has been read. */
    void reserve(int size) {
        if (end > window + size) {
            System.arraycopy(bytes, end - window, bytes, 0, window);
            end = window;
            read = window;
        }
        limit = end + size;
        if (limit > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(limit, 2 * bytes.length));
        }
    }

    void add(byte[] from, int at, int length) throws IOException {
        require(length);
        System.arraycopy(from, at, bytes, end, length);
        end += length;
    }

    void repeat(int value, int length) throws IOException {
        require(length);
        Arrays.fill(bytes, end, end + length, (byte) value);
        end += length;
    }

    void copy(int distance, int length) throws IOException {
        require(length);
        if (distance <= 0 || distance > end) {
            throw ZstdErrors.corrupt();
        }
        for (int i = 0; i < length; i++, end++) {
            bytes[end] = bytes[end - distance];
        }
    }

    private void require(int length) throws IOException {
        if (length < 0 || length > limit - end) {
            throw ZstdErrors.corrupt();
        }
    }

    /** Adds the bytes that nobody has read yet to a checksum. */
    void addTo(Checksum64 checksum) {
        checksum.update(bytes, read, end);
    }
}

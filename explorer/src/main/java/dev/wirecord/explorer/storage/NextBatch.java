package dev.wirecord.explorer.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** Finds where batches go on behind damage. */
final class NextBatch {

    private static final int LENGTH = 8;
    private static final int BEHIND_LENGTH = 12;
    private static final int MAGIC = 16;

    private static final int HEADER = MAGIC + 1 + Integer.BYTES;
    private static final int WINDOW = 16 * 1024;

    private NextBatch() {}

    /**
     * Where the next whole batch begins.
     *
     * @param position where to begin: what was cut off there may be whole by now, where a broker is writing
     * @param lastOffset the last offset before it; batches behind it have higher ones
     */
    static OptionalInt from(Path file, int position, long lastOffset) throws IOException {
        // Windows cannot delete or truncate a mapped file, and Java unmaps one only during garbage collection.
        try (FileChannel channel = FileChannel.open(file)) {
            long size = Math.min(Integer.MAX_VALUE, channel.size());
            ByteBuffer window = ByteBuffer.allocate(WINDOW);
            long start = position;
            while (read(channel, window, start, size) >= HEADER) {
                int candidates = window.limit() - HEADER + 1;
                for (int at = 0; at < candidates; at++) {
                    long distance = window.getLong(at) - lastOffset;
                    if (distance > 0
                            && distance <= Integer.MAX_VALUE
                            && isBatch(channel, window.slice(at, HEADER), start + at, size)) {
                        return OptionalInt.of((int) (start + at));
                    }
                }
                start += candidates;
            }
            return OptionalInt.empty();
        }
    }

    private static boolean isBatch(FileChannel channel, ByteBuffer header, long start, long size) throws IOException {
        int length = header.getInt(LENGTH);
        long end = start + BEHIND_LENGTH + length;
        if (end > size) {
            return false;
        }
        int magic = header.get(MAGIC);
        return switch (magic) {
            // The old messages have their checksum before the magic.
            case 0, 1 ->
                length >= (magic == 0 ? 14 : 22)
                        && hasChecksum(channel, start + MAGIC, end, new CRC32(), header.getInt(BEHIND_LENGTH));
            case 2 -> length >= 49 && hasChecksum(channel, start + HEADER, end, new CRC32C(), header.getInt(MAGIC + 1));
            default -> false;
        };
    }

    private static boolean hasChecksum(FileChannel channel, long from, long end, Checksum checksum, int expected)
            throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(WINDOW, end - from));
        long next = from;
        while (read(channel, buffer, next, end) > 0) {
            next += buffer.limit();
            checksum.update(buffer);
        }
        return next == end && (int) checksum.getValue() == expected;
    }

    /** Fills the buffer from a position up to {@code end} or the end of the file, and returns the number of bytes. */
    private static int read(FileChannel channel, ByteBuffer buffer, long from, long end) throws IOException {
        buffer.clear().limit((int) Math.max(0, Math.min(buffer.capacity(), end - from)));
        int count = 0;
        while (buffer.hasRemaining() && count >= 0) {
            count = channel.read(buffer, from + buffer.position());
        }
        return buffer.flip().limit();
    }
}

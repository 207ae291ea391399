package org.example.frontend;

import static java.nio.file.StandardOpenOption.*;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.record.*;
import java.io.*;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.*;
import java.util.*;
import java.util.function.Consumer;

/**
 * An append-only file of record batches. Its first eight bytes are a size up to which it is known to be durable, so that
 * recovery can tell a torn tail from damage to acknowledged records.
 */
final class Log implements Closeable {
    /** A batch starts with its base offset and the length of the rest. */
    private static final int BATCH_PREFIX_BYTES = Long.BYTES + Integer.BYTES;

    record Entry(long position, int size, long maxTimestamp) {}

    record End(long offset, long size) {}

    private final Path path;
    private final boolean isIndexed;
    private final FileChannel file;
    private final NavigableMap<Long, Entry> byLastOffset = new TreeMap<>();
    private End end = new End(0, Long.BYTES);
    private long highWatermark;

    /** Opens or creates a log, and passes each of its batches to {@code replay}. */
    Log(Path path, Consumer<RecordBatch> replay) throws IOException {
        this(path, true, replay);
    }

    /** Opens or creates a log. Without an index it takes no memory for its batches, and only {@code replay} gets them. */
    Log(Path path, boolean isIndexed, Consumer<RecordBatch> replay) throws IOException {
        this.path = path;
        this.isIndexed = isIndexed;
        file = FileChannel.open(path, CREATE, READ, WRITE);
        try {
            if (file.tryLock() == null) {
                throw new IOException(path + " is in use by another process");
            }
            recover(replay);
            syncDirectory();
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Fails if a log that has been created is gone, because an empty one would reuse its offsets. */
    static void requireExists(Path path) throws IOException {
        if (!Files.exists(path)) {
            throw new IOException(path + " is missing; restore it from a backup");
        }
    }

    /** Makes a new file survive a power loss. Windows cannot open a directory, so Kafka skips this there too. */
    private void syncDirectory() throws IOException {
        if (!System.getProperty("os.name").startsWith("Windows")) {
            try (var directory = FileChannel.open(path.toAbsolutePath().getParent())) {
                directory.force(true);
            }
        }
    }

    private void recover(Consumer<RecordBatch> replay) throws IOException {
        long durableSize = file.size() < Long.BYTES ? 0 : read(0, Long.BYTES).getLong();
        for (RecordBatch batch = nextIntactBatch(); batch != null; batch = nextIntactBatch()) {
            replay.accept(batch);
            index(batch);
        }
        if (end.size() < durableSize) {
            throw new IOException(path + " is corrupt at byte " + end.size() + "; restore it from a backup");
        }
        file.truncate(end.size());
        // After a kill, the last batches may be only in the page cache, and their retries will be acknowledged.
        force(end.size());
        highWatermark = end.offset();
    }

    private RecordBatch nextIntactBatch() throws IOException {
        long left = file.size() - end.size() - BATCH_PREFIX_BYTES;
        int length = left < 0 ? -1 : read(end.size(), BATCH_PREFIX_BYTES).getInt(Long.BYTES);
        if (length < 0 || length > left) {
            return null;
        }
        try {
            var batches = Records.of(read(end.size(), BATCH_PREFIX_BYTES + length));
            RecordBatch batch = batches.iterator().next();
            return batch.baseOffset() == end.offset() && batch.isChecksumValid() ? batch : null;
        } catch (CorruptBatchException e) {
            return null;
        }
    }

    /** Appends a batch, and returns its base offset. Consumers get it only after a commit. */
    long append(RecordBatch batch) {
        long baseOffset = end.offset();
        ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
        batch.copyTo(bytes, baseOffset, /* partitionLeaderEpoch= */ 0);
        write(bytes.flip(), end.size());
        index(batch);
        return baseOffset;
    }

    private void index(RecordBatch batch) {
        var entry = new Entry(end.size(), batch.sizeInBytes(), batch.maxTimestamp());
        end = new End(end.offset() + batch.recordCount(), end.size() + entry.size());
        if (isIndexed) {
            byLastOffset.put(end.offset() - 1, entry);
        }
    }

    /** Makes the first {@code size} bytes durable. The commit thread calls only this and {@link #halt}. */
    void force(long size) {
        try {
            file.force(false);
        } catch (IOException e) {
            halt(e);
        }
        write(ByteBuffer.allocate(Long.BYTES).putLong(0, size), 0);
    }

    private void write(ByteBuffer bytes, long position) {
        try {
            while (bytes.hasRemaining()) {
                file.write(bytes, position + bytes.position());
            }
        } catch (IOException e) {
            halt(e);
        }
    }

    /** After a failed write or fsync, only recovery can tell what the file has. No later batch may be acknowledged. */
    void halt(Throwable cause) {
        System.err.println("Stopping, because " + path + " cannot be written: " + cause);
        Runtime.getRuntime().halt(1);
    }

    End end() {
        return end;
    }

    /** Returns the offset after the last committed record. */
    long highWatermark() {
        return highWatermark;
    }

    void setHighWatermark(long offset) {
        highWatermark = offset;
    }

    /** Returns the committed batches from the one that has an offset, which must not exceed the high watermark. */
    Collection<Entry> entriesFrom(long offset) {
        return byLastOffset.subMap(offset, highWatermark).values();
    }

    ByteBuffer read(long position, int size) {
        return read(position, ByteBuffer.allocate(size));
    }

    /** Fills a buffer whose position is 0, and returns it flipped. */
    ByteBuffer read(long position, ByteBuffer target) {
        try {
            while (target.hasRemaining()) {
                if (file.read(target, position + target.position()) < 0) {
                    throw new EOFException(path.toString());
                }
            }
            return target.flip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}

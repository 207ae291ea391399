package dev.wirecord.record;

import dev.wirecord.error.CorruptBatchException;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads the batches of a log segment one after the other, with no more in memory than one of them. Segments are the files in
 * which brokers keep a partition; the snapshots of KRaft have the same form.
 *
 * <pre>{@code
 * try (SegmentReader segment = SegmentReader.open(file)) {
 *     for (Optional<RecordBatch> next = segment.next(); next.isPresent(); next = segment.next()) {
 *         System.out.println(next.get().lastOffset());
 *     }
 * }
 * }</pre>
 *
 * <p>Batches stay valid, and their {@link RecordBatch#position} is that in the file. Each may decompress to as much as {@link
 * DecompressionLimits#DEFAULT} allows. A segment that a broker writes or could not close may end with a part of a batch, or with
 * zeros; {@link #partialBytes} and {@link #unusedBytes} tell. Use a reader from one thread at a time.
 */
public final class SegmentReader implements Closeable {

    private static final int BUFFER = 1 << 16;

    private final SeekableByteChannel file;
    private InputStream in;
    private long size;
    private int position;
    private long partialBytes;
    private long unusedBytes;
    private boolean ended;

    private SegmentReader(SeekableByteChannel file) throws IOException {
        this.file = file;
        moveTo(0);
    }

    /**
     * Begins to read a segment at its first batch.
     *
     * @throws java.nio.file.NoSuchFileException when there is no such file
     */
    public static SegmentReader open(Path file) throws IOException {
        return new SegmentReader(Files.newByteChannel(file));
    }

    /**
     * Goes on at another place of the file, also after an error.
     *
     * @param newPosition the first byte of a batch, counted from the beginning of the file, as an offset index has it
     * @throws IllegalArgumentException when it is negative
     */
    public void moveTo(int newPosition) throws IOException {
        file.position(newPosition);
        in = new BufferedInputStream(Channels.newInputStream(file), BUFFER);
        size = file.size();
        position = newPosition;
        partialBytes = 0;
        unusedBytes = 0;
        ended = false;
    }

    /**
     * The next batch, of which only the length and the magic have been checked.
     *
     * @return nothing at the end, and after an error
     * @throws CorruptBatchException when the next bytes are no batch
     */
    public Optional<RecordBatch> next() throws IOException {
        if (ended) {
            return Optional.empty();
        }
        // Unless a batch is found.
        ended = true;
        byte[] beginning = in.readNBytes(BatchHeader.SIZE_UP_TO_MAGIC);
        if (isZero(beginning) && endsWithZeros(beginning.length)) {
            return Optional.empty();
        }
        BatchWalk header = walk(beginning);
        header.find();
        if (beginning.length < BatchHeader.SIZE_UP_TO_MAGIC || !has(header.size())) {
            partialBytes = size - position;
            return Optional.empty();
        }
        byte[] bytes = Arrays.copyOf(beginning, header.size());
        in.readNBytes(bytes, beginning.length, bytes.length - beginning.length);
        BatchWalk walk = walk(bytes);
        walk.find();
        ended = false;
        position += bytes.length;
        return Optional.of(walk.batch());
    }

    private BatchWalk walk(byte[] bytes) {
        return new BatchWalk(bytes, 0, bytes.length, DecompressionLimits.DEFAULT, position);
    }

    /** Whether the file has so many bytes from here on. A broker may have added some. */
    private boolean has(int bytes) throws IOException {
        if (bytes > size - position) {
            size = file.size();
        }
        boolean isThere = bytes <= size - position;
        if (isThere && bytes > Integer.MAX_VALUE - position) {
            throw new CorruptBatchException("batch exceeds the segment size limit of 2 GiB", position, -1, -1);
        }
        return isThere;
    }

    /** Whether nothing but zeros follows, which are counted then. */
    private boolean endsWithZeros(int before) throws IOException {
        long zeros = before;
        byte[] buffer = new byte[BUFFER];
        for (int read = in.readNBytes(buffer, 0, BUFFER); read > 0; read = in.readNBytes(buffer, 0, BUFFER)) {
            zeros += read;
            if (!isZero(buffer)) {
                return false;
            }
        }
        unusedBytes = zeros;
        return true;
    }

    private static boolean isZero(byte[] bytes) {
        return Arrays.equals(bytes, new byte[bytes.length]);
    }

    /** The first byte of the next batch, or of what is none, counted from the beginning of the file. */
    public int position() {
        return position;
    }

    /** How many bytes at the end belong to a batch that is cut off; 0 before the end. */
    public long partialBytes() {
        return partialBytes;
    }

    /** How many zeros there are behind the last batch, where a broker has reserved room for more; 0 before the end. */
    public long unusedBytes() {
        return unusedBytes;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}

package dev.wirecord.net.internal.gzip;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * Decompresses all members of a gzip stream (RFC 1952). Truncated or corrupt data ends the stream after the last readable byte, and
 * {@link #isTruncated} or {@link #corruption} then reports it.
 *
 * <p>{@code GZIPInputStream} does not fit: it ends silently at a damaged member header, and between members on a slow pipe, and it
 * drops the output of the read that fails. Not thread-safe.
 */
public final class GzipInput extends InputStream {

    /** The first byte of a gzip stream. */
    public static final byte FIRST_BYTE = 0x1f;

    /** The two magic bytes and the compression method, deflate. */
    private static final byte[] MAGIC = {FIRST_BYTE, (byte) 0x8b, 8};

    private static final int HAS_HEADER_CRC = 2;
    private static final int HAS_EXTRA = 4;
    private static final int HAS_NAME = 8;
    private static final int HAS_COMMENT = 16;

    /** The modification time, the extra flags and the operating system. */
    private static final int UNUSED_HEADER_BYTES = 6;

    private final InputStream in;
    private final Inflater inflater = new Inflater(true);
    private final CRC32 checksum = new CRC32();
    private final byte[] buffer = new byte[1 << 14];
    private int start;
    private int end;
    private boolean isInMember;
    private boolean hasEnded;
    private boolean isTruncated;
    private @Nullable String corruption;

    /** Creates a stream that reads {@code in}, and closes it when it is closed. */
    public GzipInput(InputStream in) {
        this.in = in;
    }

    /** Returns whether the first bytes of a file, at least 3, are a gzip header. */
    public static boolean isGzip(byte[] beginning) {
        return beginning.length >= MAGIC.length && Arrays.equals(beginning, 0, MAGIC.length, MAGIC, 0, MAGIC.length);
    }

    /** Returns whether the stream ended inside a member. */
    public boolean isTruncated() {
        return isTruncated;
    }

    /** Returns why the stream ended at invalid data, as a lower-case phrase. */
    public Optional<String> corruption() {
        return Optional.ofNullable(corruption);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        int count = 0;
        while (count == 0 && length > 0 && !hasEnded) {
            try {
                if (!isInMember) {
                    readHeader();
                } else if (inflater.finished()) {
                    readTrailer();
                } else {
                    count = inflate(bytes, offset, length);
                }
            } catch (EOFException e) {
                isTruncated = true;
                finish();
            }
        }
        return count == 0 && length > 0 ? -1 : count;
    }

    private int inflate(byte[] bytes, int offset, int length) throws IOException {
        long before = inflater.getBytesWritten();
        inflater.setInput(buffer, start, end - start);
        try {
            int count = inflater.inflate(bytes, offset, length);
            start = end - inflater.getRemaining();
            checksum.update(bytes, offset, count);
            if (count == 0 && !inflater.finished() && !hasInput()) {
                throw new EOFException();
            }
            return count;
        } catch (DataFormatException e) {
            int count = (int) (inflater.getBytesWritten() - before);
            fail("invalid gzip data: " + e.getMessage());
            return count;
        }
    }

    private void readHeader() throws IOException {
        // Like gzip, this accepts the zeros that pad a file to a block size.
        while (hasInput() && buffer[start] == 0) {
            start++;
        }
        if (start == end) {
            finish();
            return;
        }
        for (byte expected : MAGIC) {
            if ((byte) readLittleEndian(1) != expected) {
                fail("the bytes after a gzip member are not a gzip header");
                return;
            }
        }
        int flags = readLittleEndian(1);
        discard(UNUSED_HEADER_BYTES);
        discard((flags & HAS_EXTRA) == 0 ? 0 : readLittleEndian(2));
        for (int field : new int[] {HAS_NAME, HAS_COMMENT}) {
            boolean isInString = (flags & field) != 0;
            while (isInString) {
                isInString = readLittleEndian(1) != 0;
            }
        }
        discard((flags & HAS_HEADER_CRC) == 0 ? 0 : 2);
        inflater.reset();
        checksum.reset();
        isInMember = true;
    }

    private void readTrailer() throws IOException {
        int crc = readLittleEndian(Integer.BYTES);
        int size = readLittleEndian(Integer.BYTES);
        isInMember = false;
        if (crc != (int) checksum.getValue() || size != (int) inflater.getBytesWritten()) {
            fail("the gzip checksum does not match, so earlier bytes may be wrong too");
        }
    }

    private void discard(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            readLittleEndian(1);
        }
    }

    private int readLittleEndian(int bytes) throws IOException {
        int value = 0;
        for (int i = 0; i < bytes; i++) {
            if (!hasInput()) {
                throw new EOFException();
            }
            value |= (buffer[start++] & 0xff) << (Byte.SIZE * i);
        }
        return value;
    }

    /** Refills the buffer if it is empty, and returns false at the end of the input. */
    private boolean hasInput() throws IOException {
        if (start == end) {
            start = 0;
            end = Math.max(in.read(buffer, 0, buffer.length), 0);
        }
        return start < end;
    }

    private void fail(String reason) {
        corruption = reason;
        finish();
    }

    private void finish() {
        hasEnded = true;
        inflater.end();
    }

    @Override
    public void close() throws IOException {
        finish();
        in.close();
    }
}

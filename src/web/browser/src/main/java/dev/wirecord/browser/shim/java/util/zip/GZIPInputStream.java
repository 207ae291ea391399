package dev.wirecord.browser.shim.java.util.zip;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32;
import java.util.zip.ZipException;

/** Reads gzip, several members in a row as one, with the errors of {@link java.util.zip.GZIPInputStream}. */
public final class GZIPInputStream extends InputStream {

    private static final int MAGIC = 0x8b1f;
    private static final int DEFLATE = 8;
    private static final int HEADER_CHECKED = 2;
    private static final int EXTRA = 4;
    private static final int NAME = 8;
    private static final int COMMENT = 16;
    private static final int TIME_AND_SYSTEM = 6;

    /** What another member has at least, and the checksum and size before it; the JDK ignores less. */
    private static final int SMALLEST_MEMBER = 18;

    private final BitInput in;
    private final CRC32 checksum = new CRC32();
    private Inflate member;
    private int size;
    private boolean ended;

    public GZIPInputStream(InputStream compressed, int buffer) throws IOException {
        this.in = new BitInput(compressed.readAllBytes());
        begin();
    }

    private void begin() throws IOException {
        int start = in.position();
        if (uint16() != MAGIC) {
            throw new ZipException("Not in GZIP format");
        }
        if (in.headerByte() != DEFLATE) {
            throw new ZipException("Unsupported compression method");
        }
        int flags = in.headerByte();
        skip(TIME_AND_SYSTEM);
        if ((flags & EXTRA) != 0) {
            skip(uint16());
        }
        skipText((flags & NAME) != 0);
        skipText((flags & COMMENT) != 0);
        if ((flags & HEADER_CHECKED) != 0) {
            CRC32 header = new CRC32();
            header.update(in.bytes(), start, in.position() - start);
            if (uint16() != (header.getValue() & 0xffff)) {
                throw new ZipException("Corrupt GZIP header");
            }
        }
        member = new Inflate(in);
        checksum.reset();
        size = 0;
    }

    private int uint16() throws EOFException {
        return in.headerByte() | in.headerByte() << 8;
    }

    private void skip(int count) throws EOFException {
        for (int i = 0; i < count; i++) {
            in.headerByte();
        }
    }

    private void skipText(boolean isThere) throws EOFException {
        while (isThere && in.headerByte() != 0) {
            // Up to the zero that ends it.
        }
    }

    @Override
    public int read(byte[] target, int at, int room) throws IOException {
        while (!ended && room > 0) {
            int read = member.read(target, at, room);
            if (read > 0) {
                checksum.update(target, at, read);
                size += read;
                return read;
            }
            end();
        }
        return ended ? -1 : 0;
    }

    private void end() throws IOException {
        in.skipToByte();
        long expected = uint16() | (long) uint16() << 16;
        int length = uint16() | uint16() << 16;
        if (expected != checksum.getValue() || length != size) {
            throw new ZipException("Corrupt GZIP trailer");
        }
        ended = in.left() <= SMALLEST_MEMBER;
        if (!ended) {
            try {
                begin();
            } catch (IOException e) {
                // What follows is no other member, and is ignored.
                ended = true;
            }
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int available() {
        return ended ? 0 : 1;
    }
}

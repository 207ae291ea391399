package dev.wirecord.net.capture;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;

/** Parses libpcap's file format, which tcpdump writes (pcap-savefile(5)). */
final class PcapFormat implements PacketFile.Format {

    private static final int MICROSECONDS = 0xa1b2c3d4;
    private static final int NANOSECONDS = 0xa1b23c4d;

    private static final int FILE_HEADER = 24;
    private static final int RECORD_HEADER = 16;

    private final FileInput in;
    private final int nanosPerUnit;
    private final int linkType;

    /** Reads the file header. */
    PcapFormat(FileInput in) throws IOException, FileInput.TruncatedException {
        this.in = in;
        in.order(isBigEndianMagic(in.peekInt(0)) ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
        ByteBuffer header = in.take(FILE_HEADER);
        nanosPerUnit = header.getInt(0) == NANOSECONDS ? 1 : 1000;
        // The upper bits describe the frame check sequence.
        linkType = header.getInt(20) & 0xffff;
    }

    static boolean isMagic(int magic) {
        return isBigEndianMagic(magic) || isBigEndianMagic(Integer.reverseBytes(magic));
    }

    private static boolean isBigEndianMagic(int magic) {
        return magic == MICROSECONDS || magic == NANOSECONDS;
    }

    /** Returns whether the bytes are version 2.4, in either byte order. */
    static boolean isVersion(int bytes) {
        return bytes == 0x00020004 || bytes == 0x02000400;
    }

    @Override
    public Packet read() throws IOException, FileInput.TruncatedException {
        ByteBuffer header = in.take(RECORD_HEADER);
        Instant time = Instant.ofEpochSecond(
                Integer.toUnsignedLong(header.getInt(0)), Integer.toUnsignedLong(header.getInt(4)) * nanosPerUnit);
        int captured = in.requireLength("captured packet length", header.getInt(8), 0);
        int missing = Math.max(header.getInt(12), captured) - captured;
        return new Packet(linkType, time, in.take(captured).order(ByteOrder.BIG_ENDIAN), missing);
    }
}

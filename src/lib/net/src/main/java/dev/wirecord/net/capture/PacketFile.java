package dev.wirecord.net.capture;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.net.internal.gzip.GzipInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import org.jspecify.annotations.Nullable;

/** Reads the packets of a file in pcap or pcapng format, or of several such files that were concatenated. The file may be gzipped. */
final class PacketFile {

    /** Parses the records that follow one file header. */
    interface Format {

        /** Reads one record, and returns null if it is not a packet. */
        @Nullable Packet read() throws IOException, FileInput.TruncatedException;
    }

    private final FileInput in;
    private final @Nullable GzipInput gzip;
    private final String name;
    private final CaptureLosses losses;
    private @Nullable Format format;
    private boolean hasEnded;

    /**
     * Checks the magic number.
     *
     * @param name names the file in warnings
     */
    PacketFile(InputStream stream, String name, CaptureLosses losses) throws IOException {
        PushbackInputStream source = new PushbackInputStream(stream, Integer.BYTES);
        byte[] magic = source.readNBytes(Integer.BYTES);
        source.unread(magic);
        this.gzip = GzipInput.isGzip(magic) ? new GzipInput(source) : null;
        this.in = new FileInput(gzip == null ? source : gzip);
        this.name = name;
        this.losses = losses;
        if (in.has(Integer.BYTES) && !isMagic(in.peekInt(0))) {
            throw notACapture();
        }
    }

    static boolean isMagic(int magic) {
        return magic == PcapngFormat.SECTION_HEADER || PcapFormat.isMagic(magic);
    }

    void requireMagic() throws IOException {
        if (!in.has(Integer.BYTES)) {
            requireIntactGzip();
            throw notACapture();
        }
    }

    private MalformedMessageException notACapture() {
        return in.malformed("not a pcap or pcapng file");
    }

    /** Returns the next packet, or null at the end of the file or at a truncated record. */
    @Nullable Packet next() throws IOException {
        if (hasEnded) {
            return null;
        }
        boolean isTruncated;
        try {
            while (in.startRecord()) {
                Packet packet = read();
                if (packet != null) {
                    return packet;
                }
            }
            isTruncated = gzip != null && gzip.isTruncated();
        } catch (FileInput.TruncatedException e) {
            isTruncated = true;
        }
        hasEnded = true;
        requireIntactGzip();
        if (isTruncated) {
            losses.addTruncatedFile(name, in.recordOffset());
        }
        return null;
    }

    private void requireIntactGzip() {
        String reason = gzip == null ? null : gzip.corruption().orElse(null);
        if (reason != null) {
            throw in.malformed(reason);
        }
    }

    private @Nullable Packet read() throws IOException, FileInput.TruncatedException {
        // No header, record or block of either format is shorter.
        if (!in.has(3 * Integer.BYTES)) {
            throw new FileInput.TruncatedException();
        }
        // A magic number alone could also be the timestamp of a pcap record.
        int magic = in.peekInt(0);
        if (PcapFormat.isMagic(magic) && (format == null || PcapFormat.isVersion(in.peekInt(4)))) {
            format = new PcapFormat(in);
        } else if (magic == PcapngFormat.SECTION_HEADER && PcapngFormat.isByteOrderMagic(in.peekInt(8))) {
            format = new PcapngFormat(in);
        } else if (format == null) {
            throw in.malformed("the pcapng section header has no byte-order magic");
        } else {
            return format.read();
        }
        return null;
    }
}

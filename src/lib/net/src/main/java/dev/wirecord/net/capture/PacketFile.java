package dev.wirecord.net.capture;

import dev.wirecord.error.MalformedMessageException;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Reads the packets of a file in pcap or pcapng format, or of several such files that were concatenated. */
final class PacketFile {

    /** Parses the records that follow one file header. */
    interface Format {

        /** Reads one record, and returns null if it is not a packet. */
        @Nullable Packet read() throws IOException, FileInput.TruncatedException;
    }

    private final FileInput in;
    private final String name;
    private final CaptureLosses losses;
    private @Nullable Format format;

    /**
     * Checks the magic number.
     *
     * @param name names the file in warnings
     */
    PacketFile(InputStream stream, String name, CaptureLosses losses) throws IOException {
        this.in = new FileInput(stream);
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
            throw notACapture();
        }
    }

    private MalformedMessageException notACapture() {
        return in.malformed("not a pcap or pcapng file");
    }

    /** Returns the next packet, or null at the end of the file or at a truncated record. */
    @Nullable Packet next() throws IOException {
        try {
            while (in.startRecord()) {
                Packet packet = read();
                if (packet != null) {
                    return packet;
                }
            }
        } catch (FileInput.TruncatedException e) {
            losses.addTruncatedFile(name, in.recordOffset());
        }
        return null;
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

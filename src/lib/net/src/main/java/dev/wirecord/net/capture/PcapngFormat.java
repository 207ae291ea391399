package dev.wirecord.net.capture;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses one section of a pcapng file, which Wireshark and dumpcap write (draft-ietf-opsawg-pcapng). */
final class PcapngFormat implements PacketFile.Format {

    static final int SECTION_HEADER = 0x0a0d0d0a;

    private static final int INTERFACE = 1;
    private static final int OBSOLETE_PACKET = 2;
    private static final int SIMPLE_PACKET = 3;
    private static final int ENHANCED_PACKET = 6;

    private static final int BYTE_ORDER_MAGIC = 0x1a2b3c4d;

    /** The block type and the block length, which is repeated after the body. */
    private static final int BLOCK_OVERHEAD = 3 * Integer.BYTES;

    private static final int PACKET_HEADER = 20;
    private static final int MAX_INTERFACES = 1 << 16;

    private static final int IF_TSRESOL = 9;
    private static final int IF_TSOFFSET = 14;

    /** About 35,000 years. */
    private static final long MAX_SECONDS = 1L << 40;

    private record Interface(int linkType, long unitsPerSecond, long offsetSeconds) {}

    private final FileInput in;
    private final List<Interface> interfaces = new ArrayList<>();

    /** Reads the section header. */
    PcapngFormat(FileInput in) throws IOException, FileInput.TruncatedException {
        this.in = in;
        in.order(in.peekInt(8) == BYTE_ORDER_MAGIC ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
        body(in.take(2 * Integer.BYTES), Integer.BYTES);
    }

    static boolean isByteOrderMagic(int magic) {
        return magic == BYTE_ORDER_MAGIC || Integer.reverseBytes(magic) == BYTE_ORDER_MAGIC;
    }

    @Override
    public @Nullable Packet read() throws IOException, FileInput.TruncatedException {
        ByteBuffer header = in.take(2 * Integer.BYTES);
        int type = header.getInt(0);
        switch (type) {
            case ENHANCED_PACKET, OBSOLETE_PACKET -> {
                return packet(type, body(header, PACKET_HEADER));
            }
            case SIMPLE_PACKET -> {
                return simplePacket(body(header, Integer.BYTES));
            }
            case INTERFACE -> addInterface(body(header, 2 * Integer.BYTES));
            default -> body(header, 0);
        }
        return null;
    }

    private ByteBuffer body(ByteBuffer header, int minBytes) throws IOException, FileInput.TruncatedException {
        int length = in.requireLength("block length", header.getInt(4), BLOCK_OVERHEAD + minBytes);
        ByteBuffer rest = in.take(length - 2 * Integer.BYTES);
        int repeated = rest.getInt(length - BLOCK_OVERHEAD);
        if (repeated != length) {
            throw in.malformed("trailing block length must be " + length + ", but was " + repeated);
        }
        return rest.limit(length - BLOCK_OVERHEAD);
    }

    private void addInterface(ByteBuffer block) {
        if (interfaces.size() == MAX_INTERFACES) {
            throw in.malformed("a section must not have more than " + MAX_INTERFACES + " interfaces");
        }
        long unitsPerSecond = 1_000_000;
        long offset = 0;
        for (int at = 2 * Integer.BYTES; at + Integer.BYTES <= block.limit(); ) {
            int option = Short.toUnsignedInt(block.getShort(at));
            int length = Short.toUnsignedInt(block.getShort(at + Short.BYTES));
            at += Integer.BYTES;
            if (option == 0 || length > block.limit() - at) {
                break;
            }
            if (option == IF_TSRESOL && length == 1) {
                int power = block.get(at);
                unitsPerSecond =
                        power < 0 ? 1L << Math.min(power & 0x7f, 62) : (long) Math.pow(10, Math.min(power, 18));
            } else if (option == IF_TSOFFSET && length == Long.BYTES) {
                offset = block.getLong(at);
            }
            at += (length + 3) & ~3;
        }
        interfaces.add(new Interface(Short.toUnsignedInt(block.getShort(0)), unitsPerSecond, offset));
    }

    private Packet packet(int type, ByteBuffer block) {
        Interface source = source(type == ENHANCED_PACKET ? block.getInt(0) : Short.toUnsignedInt(block.getShort(0)));
        int captured = block.getInt(12);
        int max = block.limit() - PACKET_HEADER;
        if (captured < 0 || captured > max) {
            throw in.malformed("captured packet length must be between 0 and " + max + ", but was "
                    + Integer.toUnsignedString(captured));
        }
        long units = ((long) block.getInt(4) << Integer.SIZE) | Integer.toUnsignedLong(block.getInt(8));
        int missing = Math.max(block.getInt(16), captured) - captured;
        return new Packet(source.linkType(), time(source, units), block.slice(PACKET_HEADER, captured), missing);
    }

    private Packet simplePacket(ByteBuffer block) {
        int original = Math.max(block.getInt(0), 0);
        int captured = Math.min(original, block.limit() - Integer.BYTES);
        return new Packet(
                source(0).linkType(), Instant.EPOCH, block.slice(Integer.BYTES, captured), original - captured);
    }

    private Interface source(int id) {
        if (id < 0 || id >= interfaces.size()) {
            throw in.malformed("interface id must be less than " + interfaces.size() + ", but was "
                    + Integer.toUnsignedString(id));
        }
        return interfaces.get(id);
    }

    private Instant time(Interface source, long units) {
        long seconds = units / source.unitsPerSecond() + source.offsetSeconds();
        if (units < 0 || seconds < -MAX_SECONDS || seconds > MAX_SECONDS) {
            throw in.malformed("packet timestamp is out of range");
        }
        long nanos = (long) ((double) (units % source.unitsPerSecond()) * (1e9 / (double) source.unitsPerSecond()));
        return Instant.ofEpochSecond(seconds, nanos);
    }
}

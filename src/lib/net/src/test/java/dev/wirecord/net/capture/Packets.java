package dev.wirecord.net.capture;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;

/** Writes packets between a client and a broker: TCP (RFC 9293), IPv4 (RFC 791) or IPv6 (RFC 8200), and what is around them. */
final class Packets {

    static final int SYN = 2;
    static final int FIN = 1;
    static final int ACK = 16;

    /** The link-layer header of each link type. */
    enum Link {
        ETHERNET(1, "020000000001 020000000002 0800"),
        VLAN(1, "020000000001 020000000002 8100 0064 0800"),
        NULL(0, "02000000"),
        RAW(101, ""),
        LINUX(113, "0000 0304 0006 000000000000 0000 0800"),
        LINUX_2(276, "0800 0000 00000001 0304 00 06 0000000000000000");

        final int type;
        private final String header;

        Link(int type, String header) {
            this.type = type;
            this.header = header.replace(" ", "");
        }

        byte[] header() {
            return HexFormat.of().parseHex(header);
        }
    }

    private final Link link;
    private final ByteArrayOutputStream file = new ByteArrayOutputStream();
    private int micros;

    /** Starts a pcap file. */
    Packets(Link link) {
        this.link = link;
        ByteBuffer header = ByteBuffer.allocate(24).order(ByteOrder.LITTLE_ENDIAN);
        header.putInt(0xa1b2c3d4)
                .putShort((short) 2)
                .putShort((short) 4)
                .putLong(0)
                .putInt(65535)
                .putInt(link.type);
        file.writeBytes(header.array());
    }

    /** Adds a packet from port 50000 to port 9092. */
    Packets client(int sequence, int flags, byte... payload) {
        return add(ip(tcp(50000, 9092, sequence, flags, payload), 1, 2), Integer.MAX_VALUE);
    }

    /** Adds a packet from the broker. */
    Packets broker(int sequence, int flags, byte... payload) {
        return add(ip(tcp(9092, 50000, sequence, flags, payload), 2, 1), Integer.MAX_VALUE);
    }

    /** Adds a packet from the broker that a snap length truncates. */
    Packets cutBroker(int sequence, int snapLength, byte... payload) {
        return add(ip(tcp(9092, 50000, sequence, ACK, payload), 2, 1), snapLength);
    }

    private static byte[] tcp(int from, int to, int sequence, int flags, byte... payload) {
        return ByteBuffer.allocate(20 + payload.length)
                .putShort((short) from)
                .putShort((short) to)
                .putInt(sequence)
                .putInt(0)
                .put((byte) 0x50)
                .put((byte) flags)
                .putShort((short) 65535)
                .putInt(0)
                .put(payload)
                .array();
    }

    private static byte[] ip(byte[] tcp, int from, int to) {
        return ByteBuffer.allocate(20 + tcp.length)
                .put((byte) 0x45)
                .put((byte) 0)
                .putShort((short) (20 + tcp.length))
                .putInt(0x00004000)
                .put((byte) 64)
                .put((byte) 6)
                .putShort((short) 0)
                .putInt(0x0a000000 + from)
                .putInt(0x0a000000 + to)
                .put(tcp)
                .array();
    }

    private Packets add(byte[] ip, int snapLength) {
        // Ethernet pads short frames.
        int padding = link == Link.ETHERNET ? Math.max(0, 46 - ip.length) : 0;
        int length = link.header().length + ip.length + padding;
        int kept = Math.min(length, snapLength);
        byte[] packet = ByteBuffer.allocate(length).put(link.header()).put(ip).array();
        ByteBuffer header = ByteBuffer.allocate(16).order(ByteOrder.LITTLE_ENDIAN);
        header.putInt(1_700_000_000).putInt(micros).putInt(kept).putInt(length);
        micros += 1000;
        file.writeBytes(header.array());
        file.writeBytes(Arrays.copyOf(packet, kept));
        return this;
    }

    byte[] file() {
        return file.toByteArray();
    }
}

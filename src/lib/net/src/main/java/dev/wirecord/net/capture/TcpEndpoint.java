package dev.wirecord.net.capture;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;

/** An IP address and a port. An IPv4 address is stored in its IPv4-mapped IPv6 form. */
record TcpEndpoint(int word0, int word1, int word2, int word3, int port) {

    /** Reads the source (0) or the destination (1) of a TCP packet. */
    static TcpEndpoint of(IpPacket ip, int index) {
        ByteBuffer bytes = ip.bytes();
        int port = IpPacket.uint16(bytes, ip.headerLength() + index * Short.BYTES);
        if (bytes.get(0) >> 4 == 4) {
            return new TcpEndpoint(0, 0, 0xffff, bytes.getInt(12 + index * Integer.BYTES), port);
        }
        int at = 8 + index * 16;
        return new TcpEndpoint(
                bytes.getInt(at), bytes.getInt(at + 4), bytes.getInt(at + 8), bytes.getInt(at + 12), port);
    }

    /** Returns {@code host:port}. This is not {@code toString}, which the browser script would have to include. */
    String address() {
        byte[] bytes = ByteBuffer.allocate(16)
                .putInt(word0)
                .putInt(word1)
                .putInt(word2)
                .putInt(word3)
                .array();
        try {
            String host = InetAddress.getByAddress(bytes).getHostAddress();
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        } catch (UnknownHostException e) {
            throw new IllegalStateException("16 bytes are a valid IP address", e);
        }
    }
}

package dev.wirecord.net.capture;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Extracts TCP segments from packets, and counts the packets that it cannot read. The tunnels are here and not in {@link IpPacket},
 * to keep them out of the browser script.
 */
final class PacketDecoder {

    private static final int MAX_TUNNEL_DEPTH = 4;

    private static final int LINK_PPP = 9;
    private static final int LINK_PPP_HDLC = 50;
    private static final int PPP_IPV4 = 0x21;
    private static final int PPP_IPV6 = 0x57;

    private static final int IPV4_IN_IP = 4;
    private static final int UDP = 17;
    private static final int IPV6_IN_IP = 41;
    private static final int GRE = 47;

    private static final int UDP_HEADER = 8;
    private static final int VXLAN_PORT = 4789;
    private static final int LINUX_VXLAN_PORT = 8472;
    private static final int GENEVE_PORT = 6081;
    private static final int TUNNEL_HEADER = 8;
    private static final int ETHERTYPE_BRIDGED_ETHERNET = 0x6558;

    /** GRE's flags for a checksum, a key and a sequence number, each of which adds four bytes (RFC 2890). */
    private static final int GRE_OPTIONAL_FIELDS = 0xb0;

    private final CaptureLosses losses;

    PacketDecoder(CaptureLosses losses) {
        this.losses = losses;
    }

    /** Returns the innermost TCP segment, or null if there is none. */
    @Nullable TcpSegment decode(Packet packet) {
        int linkType = packet.linkType();
        int start = linkType == LINK_PPP || linkType == LINK_PPP_HDLC
                ? afterPpp(packet.data())
                : IpPacket.start(linkType, packet.data());
        if (start == IpPacket.UNKNOWN_LINK_TYPE) {
            losses.addUnknownLinkType(linkType);
            return null;
        }
        if (packet.missing() > 0) {
            losses.add(Loss.TRUNCATED_PACKETS, 1);
        }
        IpPacket ip = IpPacket.parse(packet.data(), start, packet.missing());
        for (int depth = 0; ip != null && ip.protocol() != IpPacket.TCP; depth++) {
            if (ip.protocol() == IpPacket.FRAGMENT) {
                losses.add(Loss.IP_FRAGMENTS, 1);
                return null;
            }
            start = depth < MAX_TUNNEL_DEPTH ? afterTunnel(ip) : IpPacket.NOT_IP;
            ip = IpPacket.parse(ip.bytes(), start, ip.missing());
        }
        TcpSegment segment = ip == null ? null : TcpSegment.parse(ip, packet.time());
        if (segment == null) {
            losses.add(start == IpPacket.NOT_IP ? Loss.OTHER_PACKETS : Loss.MALFORMED_PACKETS, 1);
        }
        return segment;
    }

    /** Skips the address and control fields, if any, and a protocol field of one or two bytes (RFC 1661, RFC 1662). */
    private static int afterPpp(ByteBuffer data) {
        if (data.limit() < Integer.BYTES) {
            return IpPacket.NOT_IP;
        }
        int at = IpPacket.uint16(data, 0) == 0xff03 ? 2 : 0;
        at += data.get(at) == 0 ? 1 : 0;
        return data.get(at) == PPP_IPV4 || data.get(at) == PPP_IPV6 ? at + 1 : IpPacket.NOT_IP;
    }

    /** Returns the index of the inner IP header, or {@link IpPacket#NOT_IP}. */
    private static int afterTunnel(IpPacket ip) {
        ByteBuffer data = ip.bytes();
        int at = ip.headerLength();
        if (ip.protocol() == IPV4_IN_IP || ip.protocol() == IPV6_IN_IP) {
            return at;
        }
        if (data.limit() < at + UDP_HEADER + TUNNEL_HEADER) {
            return IpPacket.NOT_IP;
        }
        if (ip.protocol() == GRE) {
            int words = 1 + Integer.bitCount(data.get(at) & GRE_OPTIONAL_FIELDS);
            return afterProtocolType(data, at + 2, at + words * Integer.BYTES);
        }
        int port = ip.protocol() == UDP ? IpPacket.uint16(data, at + 2) : 0;
        at += UDP_HEADER;
        return switch (port) {
            case VXLAN_PORT, LINUX_VXLAN_PORT -> afterEthernet(data, at + TUNNEL_HEADER);
            case GENEVE_PORT ->
                afterProtocolType(data, at + 2, at + TUNNEL_HEADER + (data.get(at) & 0x3f) * Integer.BYTES);
            default -> IpPacket.NOT_IP;
        };
    }

    private static int afterProtocolType(ByteBuffer data, int typeIndex, int payloadIndex) {
        return IpPacket.uint16(data, typeIndex) == ETHERTYPE_BRIDGED_ETHERNET
                ? afterEthernet(data, payloadIndex)
                : IpPacket.afterEthertype(data, typeIndex, payloadIndex);
    }

    private static int afterEthernet(ByteBuffer data, int at) {
        return IpPacket.afterEthertype(data, at + 12, at + 14);
    }
}

package dev.wirecord.net.capture;

import java.nio.ByteBuffer;
import java.util.Set;

/** Detects the link type of a packet by looking for a valid IP header after each possible link-layer header. */
final class LinkTypeDetector {

    private static final int[] LINK_TYPES = {
        IpPacket.LINK_ETHERNET, IpPacket.LINK_RAW, IpPacket.LINK_LINUX_SLL, IpPacket.LINK_LINUX_SLL2, IpPacket.LINK_NULL
    };

    /** The values of AF_INET and AF_INET6 in a loopback header, which is in the byte order of the host. */
    private static final Set<Integer> FAMILIES = Set.of(2, 24, 28, 30);

    /** Ethernet pads shorter payloads. */
    private static final int MIN_ETHERNET_PAYLOAD = 46;

    private LinkTypeDetector() {}

    /** Returns the index of the IP header, or {@link IpPacket#NOT_IP} if the bytes are not a TCP packet. */
    static int ipStart(ByteBuffer packet) {
        for (int linkType : LINK_TYPES) {
            int start = IpPacket.start(linkType, packet);
            if (start >= 0
                    && start < packet.remaining()
                    && (linkType != IpPacket.LINK_NULL || hasIpFamily(packet))
                    && isIp(packet.slice(start, packet.remaining() - start))) {
                return start;
            }
        }
        return IpPacket.NOT_IP;
    }

    /** Checks the loopback header, because text after any four bytes can resemble an IP header. */
    private static boolean hasIpFamily(ByteBuffer packet) {
        int family = packet.getInt(0);
        return FAMILIES.contains(family) || FAMILIES.contains(Integer.reverseBytes(family));
    }

    private static boolean isIp(ByteBuffer ip) {
        int version = (ip.get(0) & 0xf0) >> 4;
        return (version == 4 && isIpv4(ip)) || (version == 6 && isIpv6(ip));
    }

    private static boolean isIpv4(ByteBuffer ip) {
        int header = (ip.get(0) & 0xf) * Integer.BYTES;
        return header >= IpPacket.IPV4_HEADER
                && ip.remaining() > header
                && ip.get(9) == IpPacket.TCP
                && isLength(IpPacket.uint16(ip, 2), header, ip)
                && hasChecksum(ip, header);
    }

    private static boolean isIpv6(ByteBuffer ip) {
        return ip.remaining() > IpPacket.IPV6_HEADER
                && ip.get(6) == IpPacket.TCP
                && ip.get(7) != 0
                && isLength(IpPacket.IPV6_HEADER + IpPacket.uint16(ip, 4), IpPacket.IPV6_HEADER, ip);
    }

    /** Returns whether a packet has its declared length or is truncated. With segmentation offload, the length is unset. */
    private static boolean isLength(int declared, int header, ByteBuffer ip) {
        boolean isUnset = declared == 0 || (declared == IpPacket.IPV6_HEADER && header == IpPacket.IPV6_HEADER);
        return isUnset || (declared > header && (declared >= ip.remaining() || ip.remaining() <= MIN_ETHERNET_PAYLOAD));
    }

    /** Verifies the header checksum (RFC 791). With checksum offload, it is zero. */
    private static boolean hasChecksum(ByteBuffer ip, int header) {
        int sum = 0;
        for (int i = 0; i < header; i += Short.BYTES) {
            sum += IpPacket.uint16(ip, i);
        }
        while (sum > 0xffff) {
            sum = (sum & 0xffff) + (sum >>> 16);
        }
        return sum == 0xffff || ip.getShort(10) == 0;
    }
}

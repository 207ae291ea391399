package dev.wirecord.net.capture;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An IPv4 or IPv6 packet.
 *
 * @param bytes the captured bytes from the IP header on, without trailing Ethernet padding
 * @param protocol the IP protocol number of the payload, or {@link #FRAGMENT}
 * @param headerLength the index of the payload
 * @param missing the number of bytes that the snap length cut off
 */
record IpPacket(ByteBuffer bytes, int protocol, int headerLength, int missing) {

    static final int TCP = 6;

    /** The number of IPv6's fragment header, which here also stands for IPv4 fragments. */
    static final int FRAGMENT = 44;

    static final int LINK_NULL = 0;
    static final int LINK_ETHERNET = 1;
    static final int LINK_RAW = 101;
    static final int LINK_LOOP = 108;
    static final int LINK_LINUX_SLL = 113;
    static final int LINK_IPV4 = 228;
    static final int LINK_IPV6 = 229;
    static final int LINK_LINUX_SLL2 = 276;

    static final int NOT_IP = -1;
    static final int UNKNOWN_LINK_TYPE = -2;

    static final int IPV4_HEADER = 20;
    static final int IPV6_HEADER = 40;

    private static final int ETHERTYPE_IPV4 = 0x0800;
    private static final int ETHERTYPE_IPV6 = 0x86dd;
    private static final int VLAN = 0x8100;
    private static final int SERVICE_VLAN = 0x88a8;

    private static final int HOP_BY_HOP = 0;
    private static final int ROUTING = 43;
    private static final int DESTINATION_OPTIONS = 60;

    /** The "more fragments" flag and the fragment offset. */
    private static final int FRAGMENT_BITS = 0x3fff;

    /** Returns the index of the IP header after a link-layer header, {@link #NOT_IP} or {@link #UNKNOWN_LINK_TYPE}. */
    static int start(int linkType, ByteBuffer data) {
        return switch (linkType) {
            case LINK_NULL, LINK_LOOP -> Integer.BYTES;
            case LINK_ETHERNET -> afterEthertype(data, 12, 14);
            case LINK_RAW, LINK_IPV4, LINK_IPV6 -> 0;
            case LINK_LINUX_SLL -> afterEthertype(data, 14, 16);
            case LINK_LINUX_SLL2 -> afterEthertype(data, 0, 20);
            default -> UNKNOWN_LINK_TYPE;
        };
    }

    /** Returns the index of the IP header after any VLAN tags, or {@link #NOT_IP}. */
    static int afterEthertype(ByteBuffer data, int typeIndex, int payloadIndex) {
        for (int at = typeIndex, next = payloadIndex; next <= data.limit(); at = next + 2, next += 4) {
            int type = uint16(data, at);
            if (type == ETHERTYPE_IPV4 || type == ETHERTYPE_IPV6) {
                return next;
            }
            if (type != VLAN && type != SERVICE_VLAN) {
                break;
            }
        }
        return NOT_IP;
    }

    /** Parses the packet at an index, and returns null if there is none, or its header is invalid or truncated. */
    static @Nullable IpPacket parse(ByteBuffer data, int start, int missing) {
        int captured = data.limit() - start;
        if (start < 0 || captured < IPV4_HEADER) {
            return null;
        }
        int version = (data.get(start) & 0xf0) >> 4;
        int header;
        int total;
        int protocol;
        if (version == 4) {
            header = (data.get(start) & 0xf) * Integer.BYTES;
            total = uint16(data, start + 2);
            protocol = (uint16(data, start + 6) & FRAGMENT_BITS) != 0 ? FRAGMENT : data.get(start + 9) & 0xff;
        } else if (version == 6) {
            header = IPV6_HEADER;
            int payload = uint16(data, start + 4);
            total = payload == 0 ? 0 : IPV6_HEADER + payload;
            protocol = data.get(start + 6) & 0xff;
            while ((protocol == HOP_BY_HOP || protocol == ROUTING || protocol == DESTINATION_OPTIONS)
                    && captured > header + 1) {
                protocol = data.get(start + header) & 0xff;
                header += (1 + (data.get(start + header + 1) & 0xff)) * Long.BYTES;
            }
        } else {
            return null;
        }
        if (total == 0) {
            // With TCP segmentation offload, the packet is captured before it has a length.
            total = captured + missing;
        }
        int end = Math.min(captured, total);
        return header < IPV4_HEADER || header > end
                ? null
                : new IpPacket(data.slice(start, end), protocol, header, total - end);
    }

    static int uint16(ByteBuffer data, int index) {
        return data.getShort(index) & 0xffff;
    }
}

package dev.wirecord.net.capture;

import java.nio.ByteBuffer;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A TCP segment (RFC 9293).
 *
 * @param source the sender
 * @param destination the receiver
 * @param sequence the sequence number of the first payload byte, which for a SYN is one more than in the header
 * @param ack the acknowledgment number
 * @param flags the control bits
 * @param payload the captured part of the payload
 * @param missing the number of payload bytes that the snap length cut off
 * @param time the capture timestamp
 */
record TcpSegment(
        TcpEndpoint source,
        TcpEndpoint destination,
        int sequence,
        int ack,
        int flags,
        ByteBuffer payload,
        int missing,
        Instant time) {

    static final int FIN = 1;
    static final int SYN = 2;
    static final int RST = 4;
    static final int ACK = 16;

    /** Not a control bit: set if the header has options, which real TCP stacks send and synthetic captures lack. */
    static final int HAS_OPTIONS = 1 << 8;

    private static final int MIN_HEADER = 20;
    private static final int FLAGS = 13;

    /** Returns null if the header is invalid, or truncated before its flags. */
    static @Nullable TcpSegment parse(IpPacket ip, Instant time) {
        ByteBuffer bytes = ip.bytes();
        int at = ip.headerLength();
        if (bytes.limit() <= at + FLAGS) {
            return null;
        }
        int start = at + ((bytes.get(at + 12) & 0xf0) >> 4) * Integer.BYTES;
        int length = bytes.limit() + ip.missing() - start;
        if (start < at + MIN_HEADER || length < 0) {
            return null;
        }
        int flags = (bytes.get(at + FLAGS) & 0xff) | (start > at + MIN_HEADER ? HAS_OPTIONS : 0);
        int captured = Math.max(bytes.limit() - start, 0);
        return new TcpSegment(
                TcpEndpoint.of(ip, 0),
                TcpEndpoint.of(ip, 1),
                bytes.getInt(at + 4) + ((flags & SYN) != 0 ? 1 : 0),
                bytes.getInt(at + 8),
                flags,
                bytes.slice(bytes.limit() - captured, captured),
                length - captured,
                time);
    }

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /** Returns whether {@link #ack} is usable. Tools that synthesize captures often leave it 0. */
    boolean hasAck() {
        return has(ACK) && ack != 0;
    }

    /** Returns the length of the payload on the wire. */
    int length() {
        return payload.limit() + missing;
    }
}

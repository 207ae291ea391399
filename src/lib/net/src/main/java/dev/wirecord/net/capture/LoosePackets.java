package dev.wirecord.net.capture;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles the TCP payloads of packets that were copied without their capture file, for example from a hex dump by tcpdump. The
 * link type of each packet is detected.
 */
public final class LoosePackets {

    /**
     * A piece of the payload that one side of a connection sent.
     *
     * @param connection the index of the connection, starting at 0
     * @param isFirst whether the sender is the side whose packet came first
     * @param bytes the payload, without retransmitted bytes
     */
    public record Said(int connection, boolean isFirst, ByteBuffer bytes) {}

    private final class Direction {

        private final int connection;
        private final boolean isFirst;
        private final TcpStream stream = new TcpStream();
        private boolean isStarted;

        Direction(int connection, boolean isFirst) {
            this.connection = connection;
            this.isFirst = isFirst;
        }

        void accept(TcpSegment segment) {
            if (segment.has(TcpSegment.SYN) || (!isStarted && segment.length() > 0)) {
                deliver(true);
                stream.moveTo(stream.offsetOf(segment.sequence()));
                isStarted = true;
            }
            stream.add(segment, new CaptureTime(0, 0));
            deliver(false);
        }

        void deliver(boolean skipsGaps) {
            for (Chunk chunk = stream.peek();
                    chunk != null && (skipsGaps || chunk.offset() == stream.next());
                    chunk = stream.peek()) {
                missing += chunk.offset() - stream.next() + chunk.missing();
                stream.remove(chunk);
                if (chunk.bytes().hasRemaining()) {
                    payloads.add(new Said(connection, isFirst, chunk.bytes()));
                }
            }
        }
    }

    private final List<Said> payloads = new ArrayList<>();
    private long missing;

    /** Reads packets in the given order, and skips those that are not TCP. */
    public LoosePackets(List<byte[]> packets) {
        Map<List<TcpEndpoint>, Direction> directions = new LinkedHashMap<>();
        for (byte[] packet : packets) {
            TcpSegment segment = segment(packet);
            if (segment != null && !segment.source().equals(segment.destination())) {
                List<TcpEndpoint> key = List.of(segment.source(), segment.destination());
                Direction direction = directions.get(key);
                if (direction == null) {
                    int connection = directions.size() / 2;
                    direction = new Direction(connection, true);
                    directions.put(key, direction);
                    directions.put(List.of(segment.destination(), segment.source()), new Direction(connection, false));
                }
                direction.accept(segment);
            }
        }
        for (Direction direction : directions.values()) {
            direction.deliver(true);
        }
    }

    /** Returns whether the bytes are a TCP packet, starting with its link-layer or IP header. */
    public static boolean isPacket(byte[] bytes) {
        return segment(bytes) != null;
    }

    private static @Nullable TcpSegment segment(byte[] bytes) {
        ByteBuffer packet = ByteBuffer.wrap(bytes);
        IpPacket ip = IpPacket.parse(packet, LinkTypeDetector.ipStart(packet), 0);
        return ip == null || ip.protocol() != IpPacket.TCP ? null : TcpSegment.parse(ip, Instant.EPOCH);
    }

    /** Returns the payloads in stream order. */
    public List<Said> said() {
        return List.copyOf(payloads);
    }

    /** Returns the number of payload bytes that are missing because packets were lost or truncated. */
    public long missingBytes() {
        return missing;
    }
}

package dev.wirecord.net.capture;

import java.nio.ByteBuffer;

/**
 * A range of a TCP stream: captured bytes, followed by bytes that the capture lacks.
 *
 * @param offset the stream offset of the first byte
 * @param bytes the captured bytes, from index 0
 * @param missing the number of bytes after them that are missing
 * @param segment the segment that carried the bytes, or an empty one for a gap
 * @param arrival when that segment was read
 */
record Chunk(long offset, ByteBuffer bytes, int missing, TcpSegment segment, CaptureTime arrival) {

    /** The approximate size of the objects that describe a chunk. */
    private static final int OVERHEAD = 400;

    long end() {
        return offset + bytes.limit() + missing;
    }

    /** Returns the part between two stream offsets. */
    Chunk slice(long from, long to) {
        if (from == offset && to == end()) {
            return this;
        }
        int start = Math.min((int) (from - offset), bytes.limit());
        int captured = Math.min((int) (to - offset), bytes.limit()) - start;
        return new Chunk(from, bytes.slice(start, captured), (int) (to - from) - captured, segment, arrival);
    }

    /** Returns whether the chunk stands for packets that the capture lacks entirely. */
    boolean isGap() {
        return segment.length() == 0;
    }

    /** Returns whether the chunk starts where its segment does. Clients and brokers start most frames there. */
    boolean startsSegment() {
        return (int) offset == segment.sequence();
    }

    /** Returns the approximate memory that the chunk retains. */
    int weight() {
        return weight(segment);
    }

    static int weight(TcpSegment segment) {
        return segment.payload().limit() + OVERHEAD;
    }
}

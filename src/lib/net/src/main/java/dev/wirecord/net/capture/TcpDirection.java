package dev.wirecord.net.capture;

import org.jspecify.annotations.Nullable;

/**
 * The reassembly state of one direction of a TCP connection. A capture can begin in mid-connection and have reordered
 * packets, so the start of the stream is not always known. A direction is:
 *
 * <ul>
 *   <li><em>seen</em> once the capture has one of its own segments;
 *   <li><em>started</em> once it has a start offset, which may be provisional. An acknowledgment from the peer is
 *       enough, so a direction can be started without being seen;
 *   <li><em>anchored</em> once that offset is final, because it is from the handshake or bytes have been delivered.
 * </ul>
 *
 * <p>For example, the peer's acknowledgment of 500 starts the stream at 500. If a segment with the bytes 400 to 499
 * follows, the start moves back to 400. Delivering those bytes anchors the stream, so a later segment at 300 only
 * counts as {@link #bytesBeforeStart}.
 */
final class TcpDirection {

    /** Larger than the TCP windows in use: a sequence number further away is invalid, or from another connection. */
    static final int MAX_WINDOW = 1 << 26;

    private static final long NONE = Long.MAX_VALUE;

    private final TcpStream stream = new TcpStream();
    private long queuedBytes;
    private boolean isSeen;
    private boolean isStarted;
    private boolean isAnchored;

    /** The offset of the connection's first byte. */
    private long origin = NONE;

    /** The offset of the first delivered byte. */
    private long first;

    /** The offset of the FIN or RST. */
    private long end = NONE;

    /** An offset up to which bytes are known to have been sent. */
    private long sent = Long.MIN_VALUE;

    private long acknowledged = Long.MIN_VALUE;

    long next() {
        return stream.next();
    }

    /** Returns the number of a segment's bytes that come too late, because a later segment was taken for the start of the stream. */
    int bytesBeforeStart(TcpSegment segment) {
        return isAnchored
                ? (int) Math.max(0, Math.min(segment.length(), first - stream.offsetOf(segment.sequence())))
                : 0;
    }

    long queuedBytes() {
        return queuedBytes;
    }

    /** Returns whether the capture has any packet of this direction. */
    boolean isSeen() {
        return isSeen;
    }

    boolean isAnchored() {
        return isAnchored;
    }

    /** Returns whether the peer has acknowledged bytes that have not been delivered. */
    boolean isAcknowledgedAhead() {
        return acknowledged > next();
    }

    /** Returns whether all bytes that are known to have been sent have been delivered. */
    boolean isDrained() {
        return !isSeen || knownEnd() <= next();
    }

    boolean hasEnd() {
        return end != NONE;
    }

    /** Returns the offset up to which bytes were sent. A FIN takes a sequence number, so one more byte proves nothing. */
    long knownEnd() {
        long known = Math.max(sent, acknowledged);
        return hasEnd() ? Math.min(known, end) : known == next() + 1 ? next() : known;
    }

    /** Returns whether a SYN with this sequence number opened this stream, and not a new one. */
    boolean startsAt(int sequence) {
        long offset = stream.offsetOf(sequence);
        return origin != NONE
                ? (int) origin == sequence
                : !isStarted || (offset <= next() + 1 && offset > next() - (1 << 16));
    }

    /** Returns the distance of a sequence number from the next byte; 0 if this direction has not been seen. */
    long distance(int sequence) {
        return isSeen ? stream.offsetOf(sequence) - next() : 0;
    }

    /** Sets the start from the handshake, and returns false if it is too late for that. */
    boolean open(int sequence) {
        if (isAnchored) {
            return false;
        }
        start(sequence);
        origin = next();
        first = origin;
        isAnchored = true;
        return true;
    }

    private void start(int sequence) {
        stream.moveTo(stream.offsetOf(sequence));
        isStarted = true;
    }

    void accept(TcpSegment segment, CaptureTime now) {
        boolean isEarlier = segment.length() > 0 && stream.offsetOf(segment.sequence()) < next();
        boolean isFar = Math.abs(stream.offsetOf(segment.sequence()) - next()) > MAX_WINDOW;
        if (!isStarted || (!isAnchored && (isEarlier || (isFar && !isSeen)))) {
            start(segment.sequence());
        }
        isSeen = true;
        long segmentEnd = stream.offsetOf(segment.sequence()) + segment.length();
        if (segment.length() > 0 || segmentEnd - next() <= MAX_WINDOW) {
            sent = Math.max(sent, segmentEnd);
        }
        if (segment.has(TcpSegment.FIN | TcpSegment.RST)) {
            end = Math.min(end, segmentEnd);
        }
        // The payload of a reset is diagnostic text.
        if (!segment.has(TcpSegment.RST)) {
            queuedBytes += (long) stream.add(segment, now) * Chunk.weight(segment);
        }
    }

    /** Takes the acknowledgment number of one of the peer's segments. */
    void acknowledge(TcpSegment peers) {
        if (peers.hasAck() && !isStarted) {
            start(peers.ack());
        }
        acknowledged = Math.max(acknowledged, acknowledgedBy(peers));
    }

    /** Returns the offset up to which the peer had received this stream when it sent a segment. */
    long acknowledgedBy(TcpSegment peers) {
        long offset = stream.offsetOf(peers.ack());
        // After other acknowledgment numbers, 0 is a wrap-around and not the placeholder of a synthetic capture.
        boolean hasAck = peers.hasAck() || (peers.has(TcpSegment.ACK) && acknowledged != Long.MIN_VALUE);
        // After a long gap, such as a missing file of a rotated capture, the sender is far ahead of the next byte.
        return hasAck && offset - Math.max(next(), sent) <= MAX_WINDOW ? Math.min(offset, end) : Long.MIN_VALUE;
    }

    @Nullable Chunk peek() {
        return stream.peek();
    }

    void remove(Chunk chunk) {
        stream.remove(chunk);
        queuedBytes -= chunk.weight();
        first = isAnchored ? first : chunk.offset();
        isAnchored = true;
    }

    void skipTo(long offset) {
        stream.moveTo(offset);
    }
}

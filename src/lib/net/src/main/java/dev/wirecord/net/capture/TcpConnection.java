package dev.wirecord.net.capture;

import dev.wirecord.net.capture.CaptureEvent.Kind;
import java.nio.ByteBuffer;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Reassembles both directions of a TCP connection in causal order: a segment is delivered only after the bytes that it acknowledges,
 * so a response never overtakes its request. The two sides are numbered 0 and 1, in the order of their first packets.
 *
 * <p>Bytes that were acknowledged but not captured will not be retransmitted, so they become a gap as soon as reordering is ruled out.
 */
final class TcpConnection {

    static final int MAX_QUEUED_BYTES = 16 << 20;

    /** How long to wait for the retransmission of bytes that were not acknowledged, and for the reply to a SYN. */
    private static final int RETRANSMISSION_MILLIS = 10_000;

    /** The clock skew up to which a connection in a merged capture is recognized as a duplicate. */
    private static final int MAX_CLOCK_SKEW_SECONDS = 60;

    private final TcpEndpoint[] endpoints;
    private final TcpDirection[] directions = {new TcpDirection(), new TcpDirection()};
    private final EventQueue events;

    /** Null once the connection has finished. It then stays in the table to absorb late duplicates. */
    private @Nullable ConnectionDecoder kafka;

    private boolean wasKafka;
    private boolean hasTimer;
    private CaptureTime lastArrival = new CaptureTime(0, 0);
    private Instant lastTime;

    /** The time of the first SYN while only SYNs have been seen. */
    private @Nullable Instant connectTime;

    private CaptureTime connectArrival = lastArrival;

    /** The earliest FIN or RST, without its payload. */
    private @Nullable Close close;

    private @Nullable Close reset;

    private record Close(int side, boolean isReset, boolean hasAck, Instant time, CaptureTime arrival) {}

    TcpConnection(TcpSegment first, FrameChecks checks, EventQueue events) {
        this.endpoints = new TcpEndpoint[] {first.source(), first.destination()};
        this.events = events;
        this.lastTime = first.time();
        this.kafka = new ConnectionDecoder(this, checks, events);
    }

    TcpEndpoint endpoint(int side) {
        return endpoints[side];
    }

    TcpDirection direction(int side) {
        return directions[side];
    }

    long lastPacket() {
        return lastArrival.packets();
    }

    boolean isFinished() {
        return kafka == null;
    }

    boolean isKafka() {
        return kafka != null && kafka.isKafka();
    }

    long bufferedBytes() {
        return kafka == null ? 0 : queuedBytes() + kafka.bufferedBytes();
    }

    private long queuedBytes() {
        return directions[0].queuedBytes() + directions[1].queuedBytes();
    }

    private int sideOf(TcpSegment segment) {
        return segment.source().equals(endpoints[0]) ? 0 : 1;
    }

    /** Returns whether a segment belongs to a new connection between the same ports. */
    boolean isReplacedBy(TcpSegment segment) {
        TcpDirection direction = directions[sideOf(segment)];
        if (segment.has(TcpSegment.SYN)) {
            if (!direction.startsAt(segment.sequence())) {
                return true;
            }
            // Only synthetic captures repeat an initial sequence number at once. Otherwise, a second host captured the
            // SYN.
            int skewSeconds = segment.has(TcpSegment.HAS_OPTIONS) ? MAX_CLOCK_SKEW_SECONDS : 0;
            return close != null
                    && segment.time().isAfter(close.time().plusSeconds(skewSeconds))
                    && !segment.has(TcpSegment.ACK);
        }
        long distance = segment.length() == 0 ? 0 : direction.distance(segment.sequence());
        return distance < -TcpDirection.MAX_WINDOW || (close != null && distance > TcpDirection.MAX_WINDOW);
    }

    void accept(TcpSegment segment, CaptureTime now) {
        int side = sideOf(segment);
        TcpDirection direction = directions[side];
        long distance = direction.distance(segment.sequence());
        if (kafka == null) {
            if (wasKafka && distance + segment.length() > 0 && !segment.has(TcpSegment.RST)) {
                events.count(Loss.LATE_BYTES, Math.min(segment.length(), distance + segment.length()));
            }
            return;
        }
        // The receiver ignores a reset outside its window, too.
        if (segment.has(TcpSegment.RST) && Math.abs(distance) > TcpDirection.MAX_WINDOW) {
            return;
        }
        handshake(kafka, side, segment, now);
        lastArrival = now;
        lastTime = segment.time();
        kafka.skipped(direction.bytesBeforeStart(segment));
        direction.accept(segment, now);
        directions[1 - side].acknowledge(segment);
        if (segment.has(TcpSegment.FIN | TcpSegment.RST)) {
            Close next = new Close(side, segment.has(TcpSegment.RST), segment.hasAck(), segment.time(), now);
            close = close == null || next.time().isBefore(close.time()) ? next : close;
            reset = reset == null && next.isReset() ? next : reset;
        }
        advance(kafka, now);
    }

    private void handshake(ConnectionDecoder receiver, int side, TcpSegment segment, CaptureTime now) {
        boolean isConnect = segment.has(TcpSegment.SYN) && !segment.has(TcpSegment.ACK);
        if (isConnect && !directions[0].isSeen()) {
            connectTime = segment.time();
            connectArrival = now;
        } else if (connectTime != null && !isConnect) {
            if (side == 1 && segment.has(TcpSegment.RST)) {
                reportRefused(segment.time());
            }
            connectTime = null;
        }
        if (segment.has(TcpSegment.SYN)) {
            int client = isConnect ? side : 1 - side;
            if (directions[side].open(segment.sequence())) {
                receiver.opened(side, client, directions[side].next());
            }
            if (segment.hasAck() && directions[client].open(segment.ack())) {
                receiver.opened(client, client, directions[client].next());
            }
        }
    }

    private void reportRefused(Instant time) {
        events.addIfBrokerPort(
                endpoints[1].port(),
                CaptureEvent.of(Kind.CONNECTION_REFUSED, time, endpoints[0], endpoints[1], "connection refused", 0));
        // The reset of a refused connection is not reported a second time.
        close = new Close(1, false, true, time, lastArrival);
    }

    private void reportNoReply(CaptureTime now) {
        if (connectTime != null) {
            Instant end = connectTime.plusMillis(now.millis() - connectArrival.millis());
            events.addIfBrokerPort(
                    endpoints[1].port(), CaptureEvent.noReply(connectTime, end, endpoints[0], endpoints[1]));
            connectTime = null;
        }
    }

    /** Returns true if the connection needs a call of {@link #onTimer} and has not asked for one yet. */
    boolean startTimer() {
        if (hasTimer || kafka == null) {
            return false;
        }
        hasTimer = queuedBytes() > 0 || isClosed() || connectTime != null || kafka.isWaiting();
        return hasTimer;
    }

    void onTimer(CaptureTime now) {
        hasTimer = false;
        if (connectTime != null && now.isAfter(connectArrival, RETRANSMISSION_MILLIS)) {
            reportNoReply(now);
        }
        if (kafka != null) {
            // Time in the reorder queue is not silence of the sender, so it must not settle a search.
            if (queuedBytes() == 0) {
                kafka.onTimer(now);
            }
            advance(kafka, now);
        }
    }

    /** Returns whether either side sent a FIN or RST before the given time. */
    boolean isClosedBefore(Instant time) {
        return close != null && close.time().isBefore(time);
    }

    private boolean isClosed() {
        return reset != null || (directions[0].hasEnd() && directions[1].hasEnd());
    }

    private void advance(ConnectionDecoder receiver, CaptureTime now) {
        deliver(receiver, now, false);
        if (isClosed()) {
            // A reset without an acknowledgment number does not show whether the peer's last packets are still to come.
            boolean isComplete =
                    directions[0].isDrained() && directions[1].isDrained() && (reset == null || reset.hasAck());
            if (isComplete || now.isAfter(lastArrival, CaptureTime.REORDER_MILLIS)) {
                finish(Kind.RESPONSE_MISSING, now);
            }
        }
    }

    private void deliver(ConnectionDecoder receiver, CaptureTime now, boolean isFinal) {
        while (queuedBytes() > 0) {
            int first = Math.max(receiver.client(), 0);
            Chunk ours = inSequence(first);
            Chunk theirs = inSequence(1 - first);
            // Segments can wait for each other if one is a retransmission. The client's goes first then.
            if (ours != null && (!isBlocked(first, ours) || (theirs != null && isBlocked(1 - first, theirs)))) {
                directions[first].remove(ours);
                receiver.accept(first, ours, ours.arrival());
            } else if (theirs != null && !isBlocked(1 - first, theirs)) {
                directions[1 - first].remove(theirs);
                receiver.accept(1 - first, theirs, theirs.arrival());
            } else if (!skipGap(receiver, first, now, isFinal) && !skipGap(receiver, 1 - first, now, isFinal)) {
                return;
            }
        }
    }

    private @Nullable Chunk inSequence(int side) {
        Chunk chunk = directions[side].peek();
        return chunk != null && chunk.offset() == directions[side].next() ? chunk : null;
    }

    private boolean isBlocked(int side, Chunk chunk) {
        TcpDirection peer = directions[1 - side];
        return peer.isSeen() && peer.acknowledgedBy(chunk.segment()) > peer.next();
    }

    /** Gives up on the bytes that a side is waiting for if their time is up, and returns whether it did. */
    private boolean skipGap(ConnectionDecoder receiver, int side, CaptureTime now, boolean isFinal) {
        TcpDirection direction = directions[side];
        Chunk witness = direction.peek();
        long end = witness == null ? Long.MAX_VALUE : witness.offset();
        // The gap ends early where the peer sent something, to keep the order of requests and lost responses.
        Chunk peers = inSequence(1 - side);
        if (peers != null && isBlocked(1 - side, peers) && direction.acknowledgedBy(peers.segment()) < end) {
            witness = peers;
            end = direction.acknowledgedBy(peers.segment());
        }
        if (witness == null || end <= direction.next()) {
            return false;
        }
        boolean isSettled = direction.isAcknowledgedAhead() || !direction.isAnchored();
        int timeout = isSettled ? CaptureTime.REORDER_MILLIS : RETRANSMISSION_MILLIS;
        if (!isFinal && queuedBytes() <= MAX_QUEUED_BYTES && !now.isAfter(witness.arrival(), timeout)) {
            return false;
        }
        skip(receiver, side, end, witness.segment().time(), now);
        return true;
    }

    private void skip(ConnectionDecoder receiver, int side, long end, Instant time, CaptureTime now) {
        TcpDirection direction = directions[side];
        long start = direction.next();
        direction.skipTo(end);
        // Bytes before the first captured one were sent before the capture started.
        if (direction.isAnchored()) {
            ByteBuffer none = ByteBuffer.allocate(0);
            TcpSegment lost = new TcpSegment(endpoints[side], endpoints[1 - side], (int) start, 0, 0, none, 0, time);
            receiver.accept(
                    side, new Chunk(start, none, (int) Math.min(end - start, Integer.MAX_VALUE), lost, now), now);
        }
    }

    /**
     * Delivers what is queued, and reports the requests that are still in flight.
     *
     * @param outcome their outcome if neither side closed the connection
     */
    void finish(Kind outcome, CaptureTime now) {
        ConnectionDecoder receiver = kafka;
        if (receiver == null) {
            return;
        }
        reportNoReply(now);
        deliver(receiver, now, true);
        for (int side = 0; side < 2; side++) {
            if (!directions[side].isDrained()) {
                skip(receiver, side, directions[side].knownEnd(), lastTime, now);
            }
        }
        if (close != null) {
            receiver.reportIncompleteFrames(close.side(), close.time());
        }
        receiver.flush(now);
        if (close == null) {
            receiver.finish(outcome, lastTime.plusMillis(now.millis() - lastArrival.millis()));
        } else {
            receiver.finish(close.side(), close.isReset(), close.time());
        }
        wasKafka = receiver.isKafka();
        kafka = null;
    }
}

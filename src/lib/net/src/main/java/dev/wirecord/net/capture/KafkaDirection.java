package dev.wirecord.net.capture;

import dev.wirecord.net.capture.CaptureEvent.Kind;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The framing state of one direction: either it is at a known position in a frame, or it searches for a boundary. */
final class KafkaDirection {

    /** A chunk that waits for the search in the other direction, which had reached {@code peerOffset} when the chunk arrived. */
    private record Held(Chunk chunk, long peerOffset) {}

    @Nullable FrameAssembler assembler;

    @Nullable BoundaryScanner scanner;

    /** The scanner's rules if it searches for requests. */
    @Nullable RequestRules requestRules;

    /** The offset of the connection's first byte, if the handshake was captured. */
    long origin = Long.MIN_VALUE;

    /** The size of the last request above the frame limit, with its size prefix; 0 if there was none. */
    long oversizedBytes;

    /** The offset of that request's first byte. */
    long oversizedStart;

    /** The offset after the last byte that was sent. */
    long end = Long.MIN_VALUE;

    /** The length of the current gap, which is reported before the next captured bytes. */
    private long gapBytes;

    private Instant gapTime = Instant.EPOCH;

    private final ArrayDeque<Held> held = new ArrayDeque<>(0);
    private long heldBytes;

    boolean hasCandidate() {
        return scanner != null && scanner.hasCandidate();
    }

    boolean hasNearMiss() {
        return requestRules != null && requestRules.hasNearMiss();
    }

    void stopSearch() {
        scanner = null;
        requestRules = null;
    }

    void hold(Chunk chunk, long peerOffset) {
        held.add(new Held(chunk, peerOffset));
        heldBytes += chunk.weight();
    }

    /** Passes on the held chunks that arrived before the other direction had passed an offset. */
    void release(long peerOffset, Consumer<Chunk> receiver) {
        while (!held.isEmpty() && held.element().peerOffset() <= peerOffset) {
            Chunk chunk = held.remove().chunk();
            heldBytes -= chunk.weight();
            receiver.accept(chunk);
        }
    }

    void addGap(Chunk gap) {
        gapTime = gapBytes == 0 ? gap.segment().time() : gapTime;
        gapBytes += gap.missing();
    }

    void reportGap(ExchangeMatcher matcher, String sender) {
        if (gapBytes > 0) {
            String detail = gapBytes + (gapBytes == 1 ? " byte" : " bytes") + " from the " + sender
                    + " missing from the capture";
            matcher.report(Kind.GAP, gapTime, detail, gapBytes);
            gapBytes = 0;
        }
    }

    long heldBytes() {
        return heldBytes;
    }

    long bufferedBytes() {
        return heldBytes
                + (assembler == null ? 0 : assembler.bufferedBytes())
                + (scanner == null ? 0 : scanner.bufferedBytes());
    }
}

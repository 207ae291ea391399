package dev.wirecord.net.capture;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Searches one direction of a connection for a frame boundary, at every byte offset. A plausible header makes a candidate. The scanner
 * follows the chain of size prefixes from there, and drops the candidate when the chain leads to something that is not a header. That
 * rules out frames inside record values, which other bytes always follow. The {@link Rules} decide when an intact chain is enough.
 *
 * <p>The work is linear in the input: following chains and decoding draw on a budget that grows with the bytes received.
 */
final class BoundaryScanner {

    static final int MAX_BUFFERED_BYTES = 8 << 20;

    private static final int SETTLE_MILLIS = 1000;

    /** The default of {@code request.timeout.ms}. */
    private static final int EXPIRE_MILLIS = 30_000;

    private static final int INITIAL_BUDGET = 1 << 20;
    private static final int BUDGET_PER_BYTE = 16;
    private static final int STEP_COST = 8;
    private static final int DECODE_COST = 2048;

    /** How much more can be learned about a candidate. */
    enum Phase {
        OPEN,
        /** Old enough that the rest of the enclosing frame, if there were one, would have arrived. */
        SETTLED,
        /** Too old to wait any longer. */
        EXPIRED,
        /** The chain cannot be followed further: a gap, the end of the connection or the memory limit comes first. */
        CUT
    }

    /** What distinguishes the search for requests from that for responses. */
    interface Rules {

        int headerBytes();

        boolean isCandidate(ByteBuffer bytes, int at);

        /** Returns whether a frame can follow the one at {@code previous}. */
        boolean isSuccessor(ByteBuffer bytes, int at, int previous);

        /** Returns whether the chain ends after a frame, because SASL tokens without a header follow. */
        boolean precedesTokens(ByteBuffer bytes, int at);

        boolean decodes(ByteBuffer frame);

        /** Returns false if waiting for more bytes of a candidate would cost other exchanges. */
        default boolean canWait() {
            return true;
        }

        /** Returns whether there is enough evidence for the scanner's candidate. */
        boolean accepts(BoundaryScanner scanner, Phase phase);
    }

    private final Rules rules;
    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();
    private long weight;
    private long budget = INITIAL_BUDGET;
    private long skipped;

    /** The captured bytes of the chunks, which are contiguous. */
    private ByteBuffer bytes = ByteBuffer.allocate(0);

    /** The stream offset of index 0. */
    private long base;

    /** The index of the candidate, or of the next offset to test. */
    private int position;

    /** The number of headers in the candidate's chain; 0 without a candidate. */
    private int headers;

    /** The index of the last of these headers. */
    private int last;

    private @Nullable Boolean decodes;

    /** The stream offsets of the next and the last frame of a broken chain, which need not be followed again. */
    private long brokenNext = Long.MIN_VALUE;

    private long brokenLast = Long.MIN_VALUE;

    BoundaryScanner(Rules rules) {
        this.rules = rules;
    }

    /** Appends a chunk. If it has missing bytes, the next call must be {@code search} with {@code isCut}. */
    void add(Chunk chunk) {
        int length = chunk.bytes().limit();
        if (bytes.limit() + length > bytes.capacity()) {
            compact(length + (headers > 0 ? bytes.limit() - position : 0));
        }
        int end = bytes.limit();
        base = chunk.offset() - end;
        bytes.limit(end + length).put(end, chunk.bytes(), 0, length);
        chunks.add(chunk);
        weight += chunk.weight();
        budget += (long) BUDGET_PER_BYTE * length;
    }

    private void compact(int spare) {
        int kept = bytes.limit() - position;
        bytes = ByteBuffer.allocate(kept + spare).put(0, bytes, position, kept).limit(kept);
        base += position;
        last -= position;
        position = 0;
    }

    /**
     * Continues the search.
     *
     * @param isCut whether no contiguous bytes will follow
     * @return true if {@link #remainder} starts at a frame boundary
     */
    boolean search(CaptureTime now, boolean isCut) {
        while (headers > 0 || findCandidate()) {
            if (followChain()) {
                Phase phase = isCut || weight > MAX_BUFFERED_BYTES ? Phase.CUT : phase(now);
                // The body can disprove a header that arrived before it.
                if (rules.isCandidate(bytes, position)) {
                    if (rules.accepts(this, phase)) {
                        return true;
                    }
                    if (phase == Phase.OPEN || phase == Phase.SETTLED) {
                        return false;
                    }
                }
            }
            dropCandidate();
        }
        if (isCut) {
            skipTo(bytes.limit());
            chunks.clear();
            weight = 0;
        }
        compact(0);
        return false;
    }

    private void dropCandidate() {
        headers = 0;
        skipTo(position + 1);
    }

    private Phase phase(CaptureTime now) {
        CaptureTime arrival = chunks.element().arrival();
        // A header that is just arriving is worth waiting for, because it confirms or breaks the chain.
        boolean awaitsHeader =
                endOf(last) < bytes.limit() && !now.isAfter(chunks.getLast().arrival(), SETTLE_MILLIS);
        if ((now.isAfter(arrival, EXPIRE_MILLIS) || !rules.canWait()) && !awaitsHeader) {
            return Phase.EXPIRED;
        }
        return now.isAfter(arrival, SETTLE_MILLIS) ? Phase.SETTLED : Phase.OPEN;
    }

    private boolean findCandidate() {
        int at = position;
        for (int max = bytes.limit() - rules.headerBytes(); at <= max; at++) {
            if (base + at == brokenNext && brokenNext <= brokenLast) {
                brokenNext = base + endOf(at);
            } else if (rules.isCandidate(bytes, at)) {
                headers = 1;
                last = at;
                decodes = null;
                break;
            }
        }
        skipTo(at);
        return headers > 0;
    }

    private void skipTo(int index) {
        skipped += index - position;
        position = index;
        while (!chunks.isEmpty()
                && chunks.element().offset() + chunks.element().bytes().limit() <= position()) {
            weight -= chunks.remove().weight();
        }
    }

    private int endOf(int at) {
        return at + Integer.BYTES + bytes.getInt(at);
    }

    /** Returns false if the chain is broken. */
    private boolean followChain() {
        while (endOf(last) + rules.headerBytes() <= bytes.limit() && !rules.precedesTokens(bytes, last)) {
            if (!spend(STEP_COST) || !rules.isSuccessor(bytes, endOf(last), last)) {
                if (headers > 1 && base + last > brokenLast) {
                    brokenNext = base + endOf(position);
                    brokenLast = base + last;
                }
                return false;
            }
            last = endOf(last);
            headers++;
        }
        return true;
    }

    private boolean spend(int cost) {
        if (budget < cost) {
            return false;
        }
        budget -= cost;
        return true;
    }

    boolean hasCandidate() {
        return headers > 0;
    }

    /** Returns the stream offset before which all bytes have been skipped. */
    long position() {
        return base + position;
    }

    /** Returns the stream offset after the last captured byte. */
    long end() {
        return base + bytes.limit();
    }

    long bufferedBytes() {
        return weight + bytes.capacity();
    }

    /** Returns the number of bytes skipped since the last call. */
    long takeSkipped() {
        long count = skipped;
        skipped = 0;
        return count;
    }

    /** Returns the chunks from the candidate on. */
    List<Chunk> remainder() {
        List<Chunk> remainder = new ArrayList<>(chunks);
        remainder.set(0, chunks.element().slice(position(), chunks.element().end()));
        return remainder;
    }

    /** Returns the bytes from the candidate on. */
    ByteBuffer candidate() {
        return bytes.slice(position, bytes.limit() - position);
    }

    /** Returns whether the candidate starts a segment as senders do: with its whole header, or with the size prefix alone. */
    boolean startsSegment() {
        Chunk first = chunks.element();
        int length = first.bytes().limit();
        return first.offset() == position()
                && first.startsSegment()
                && (length >= rules.headerBytes() || length == Integer.BYTES);
    }

    /** Returns whether the candidate is exactly one segment, which the snap length may have truncated. */
    boolean isSegment() {
        return startsSegment() && base + endOf(position) == chunks.element().end();
    }

    boolean isComplete() {
        return endOf(position) <= bytes.limit();
    }

    /** Returns whether the chain has a second header. */
    boolean isChained() {
        return headers > 1;
    }

    /** Returns whether the chain accounts for every byte. Bytes after its last frame must be the start of a header. */
    boolean coversAll() {
        int end = endOf(last);
        return end >= bytes.limit()
                || endsExactly()
                || (end + Integer.BYTES > bytes.limit()
                        ? chunks.getLast().missing() > 0
                        : FrameChecks.isFrameSize(bytes.getInt(end)));
    }

    /** Returns whether the chain ends where the last segment does. */
    boolean endsExactly() {
        Chunk chunk = chunks.getLast();
        return endOf(last) == bytes.limit()
                || (!chunk.isGap() && base + endOf(last) == chunk.end())
                || (endOf(last) < bytes.limit() && rules.precedesTokens(bytes, last));
    }

    /** Returns whether the candidate is complete and has a valid body. */
    boolean decodes() {
        if (decodes == null && isComplete()) {
            int length = endOf(position) - position;
            decodes = spend(DECODE_COST + length) && rules.decodes(bytes.slice(position, length));
        }
        return decodes != null && decodes;
    }
}

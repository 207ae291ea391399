package dev.wirecord.net.capture;

import dev.wirecord.net.capture.BoundaryScanner.Phase;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides whether a candidate is a request, and not bytes that resemble one. */
class RequestRules implements BoundaryScanner.Rules {

    private static final int MAX_ECHOES = 1024;

    private final FrameChecks checks;
    private final boolean isToBroker;
    private final @Nullable ByteBuffer previous;
    private final Set<Integer> echoes = new HashSet<>();
    private boolean hasNearMiss;

    /** The stream offset of the request that {@link #hidesRequests} found last, which keeps the search linear. */
    private long hiddenRequest = Long.MIN_VALUE;

    /**
     * Creates the rules for one search.
     *
     * @param isToBroker whether the receiver is probably a broker
     * @param previous the connection's last request, if any
     */
    RequestRules(FrameChecks checks, boolean isToBroker, @Nullable ByteBuffer previous) {
        this.checks = checks;
        this.isToBroker = isToBroker;
        this.previous = previous;
    }

    /** Notes the correlation id of what may be a response from the other side. */
    void observeReply(Chunk chunk) {
        ByteBuffer bytes = chunk.bytes();
        if (bytes.limit() >= FrameChecks.RESPONSE_HEADER && FrameChecks.isFrameSize(bytes.getInt(0))) {
            if (echoes.size() == MAX_ECHOES) {
                echoes.clear();
            }
            echoes.add(bytes.getInt(Integer.BYTES));
        }
    }

    /** Returns whether a candidate with a readable client id and an intact chain had too little evidence. */
    boolean hasNearMiss() {
        return hasNearMiss;
    }

    @Override
    public int headerBytes() {
        return FrameChecks.REQUEST_HEADER;
    }

    @Override
    public boolean isCandidate(ByteBuffer bytes, int at) {
        return checks.isRequestStart(bytes, at)
                || (previous != null && FrameChecks.isRequestHeader(bytes, at) && hasKnownClientId(bytes, at));
    }

    @Override
    public boolean isSuccessor(ByteBuffer bytes, int at, int previousAt) {
        return checks.isRequestStart(bytes, at)
                || (FrameChecks.isRequestHeader(bytes, at)
                        && bytes.getShort(at + 12) == bytes.getShort(previousAt + 12)
                        && FrameChecks.follows(
                                FrameChecks.correlationId(bytes, at), FrameChecks.correlationId(bytes, previousAt)));
    }

    @Override
    public boolean precedesTokens(ByteBuffer bytes, int at) {
        return FrameChecks.precedesTokens(FrameChecks.apiKey(bytes, at), bytes.getShort(at + 6));
    }

    @Override
    public boolean decodes(ByteBuffer frame) {
        return checks.decodesAsRequest(frame);
    }

    @Override
    public boolean accepts(BoundaryScanner scanner, Phase phase) {
        ByteBuffer bytes = scanner.candidate();
        int id = FrameChecks.correlationId(bytes, 0);
        boolean isFinal = phase == Phase.EXPIRED || phase == Phase.CUT;
        boolean isKnownClient = hasKnownClientId(bytes, 0);
        boolean continues = previous != null && FrameChecks.follows(id, FrameChecks.correlationId(previous, 0));
        if (isKnownClient && continues && (scanner.startsSegment() || isFinal)) {
            return true;
        }
        // Zero is too common in payloads to count as an echo.
        if (scanner.isComplete()
                && (scanner.coversAll() || isFinal)
                && echoes.contains(id)
                && (id != 0 || scanner.decodes())) {
            return true;
        }
        if (phase == Phase.OPEN || (!isFinal && !scanner.endsExactly())) {
            return false;
        }
        ByteBuffer clientId = FrameChecks.clientId(bytes, 0);
        // Only a proxy changes the client id on a connection, so another id most likely belongs to a frame in a record
        // value.
        if (previous != null && !clientId.equals(FrameChecks.clientId(previous, 0))) {
            return scanner.endsExactly()
                    && phase != Phase.CUT
                    && scanner.isChained()
                    && isContinuedByNext(bytes)
                    && scanner.decodes();
        }
        boolean isReadable = isReadable(clientId);
        if (scanner.coversAll() || continues) {
            if (scanner.decodes() || ((isReadable || isToBroker) && scanner.isChained() && isContinuedByNext(bytes))) {
                return true;
            }
            if (isFinal
                    && scanner.startsSegment()
                    && (isReadable || continues || (isToBroker && scanner.endsExactly()))
                    && (scanner.isComplete() || !hidesRequests(scanner))) {
                return true;
            }
        }
        hasNearMiss |= isFinal && isReadable;
        return false;
    }

    /** Returns whether the bytes of an incomplete candidate are better explained as later requests, which it would swallow. */
    private boolean hidesRequests(BoundaryScanner scanner) {
        ByteBuffer bytes = scanner.candidate();
        for (int at = 1; hiddenRequest <= scanner.position() && at + headerBytes() <= bytes.limit(); at++) {
            if (checks.isRequestStart(bytes, at) && isConfirmed(bytes.slice(at, bytes.limit() - at))) {
                hiddenRequest = scanner.position() + at;
            }
        }
        return hiddenRequest > scanner.position();
    }

    /** Returns whether a request is complete, and confirmed by the end of the bytes, by its response or by the next request. */
    private boolean isConfirmed(ByteBuffer bytes) {
        int end = Integer.BYTES + bytes.getInt(0);
        if (end > bytes.limit()) {
            return false;
        }
        boolean isReadable = isReadable(FrameChecks.clientId(bytes, 0));
        if (isReadable && (end == bytes.limit() || echoes.contains(FrameChecks.correlationId(bytes, 0)))) {
            return true;
        }
        return (isReadable || bytes.getShort(12) <= 0)
                && end + headerBytes() <= bytes.limit()
                && checks.isRequestStart(bytes, end)
                && isContinuedByNext(bytes);
    }

    /** Returns whether the client id is that of the previous request, and not empty. */
    private boolean hasKnownClientId(ByteBuffer bytes, int at) {
        return previous != null
                && bytes.getShort(at + 12) > 0
                && FrameChecks.clientId(bytes, at).equals(FrameChecks.clientId(previous, 0));
    }

    private static boolean isContinuedByNext(ByteBuffer bytes) {
        int next = Integer.BYTES + bytes.getInt(0);
        return FrameChecks.clientId(bytes, 0).equals(FrameChecks.clientId(bytes, next))
                && FrameChecks.follows(FrameChecks.correlationId(bytes, next), FrameChecks.correlationId(bytes, 0));
    }

    /** Returns whether a client id is complete, not empty, and valid UTF-8 without control characters. */
    private static boolean isReadable(ByteBuffer clientId) {
        int length = clientId.getShort(0);
        if (length <= 0 || clientId.limit() < Short.BYTES + length) {
            return false;
        }
        // This stops at the header of the next candidate, which keeps the search linear.
        for (int i = Short.BYTES; i < clientId.limit(); i++) {
            if (clientId.get(i) >= 0 && clientId.get(i) < ' ') {
                return false;
            }
        }
        return StandardCharsets.UTF_8
                        .decode(clientId.slice(Short.BYTES, length))
                        .toString()
                        .indexOf('\ufffd')
                < 0;
    }
}

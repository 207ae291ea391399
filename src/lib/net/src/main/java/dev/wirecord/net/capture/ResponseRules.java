package dev.wirecord.net.capture;

import dev.wirecord.conversation.RequestId;
import dev.wirecord.net.capture.BoundaryScanner.Phase;
import java.nio.ByteBuffer;

/** Decides whether a candidate is the response to an in-flight request. Small correlation ids also occur in payloads. */
final class ResponseRules implements BoundaryScanner.Rules {

    private final FrameChecks checks;
    private final ExchangeMatcher matcher;

    ResponseRules(FrameChecks checks, ExchangeMatcher matcher) {
        this.checks = checks;
        this.matcher = matcher;
    }

    private static int correlationId(ByteBuffer bytes, int at) {
        return bytes.getInt(at + Integer.BYTES);
    }

    @Override
    public int headerBytes() {
        return FrameChecks.RESPONSE_HEADER;
    }

    @Override
    public boolean isCandidate(ByteBuffer bytes, int at) {
        return FrameChecks.isFrameSize(bytes.getInt(at)) && matcher.inFlight(correlationId(bytes, at)) != null;
    }

    @Override
    public boolean isSuccessor(ByteBuffer bytes, int at, int previous) {
        int id = correlationId(bytes, at);
        int previousId = correlationId(bytes, previous);
        // The successor's request may be missing from the capture.
        return FrameChecks.isFrameSize(bytes.getInt(at))
                && (matcher.inFlight(id) != null
                        || FrameChecks.follows(id, previousId)
                        || FrameChecks.isSaslCorrelationId(id)
                        || FrameChecks.isSaslCorrelationId(previousId));
    }

    @Override
    public boolean precedesTokens(ByteBuffer bytes, int at) {
        RequestId request = matcher.inFlight(correlationId(bytes, at));
        return request != null && FrameChecks.precedesTokens(request.apiKey(), request.apiVersion());
    }

    @Override
    public boolean decodes(ByteBuffer frame) {
        RequestId request = matcher.inFlight(correlationId(frame, 0));
        return request != null && checks.decodesAsResponse(frame, request);
    }

    @Override
    public boolean canWait() {
        return matcher.inFlightCount() < ExchangeMatcher.MAX_IN_FLIGHT / 10;
    }

    @Override
    public boolean accepts(BoundaryScanner scanner, Phase phase) {
        ByteBuffer bytes = scanner.candidate();
        int id = correlationId(bytes, 0);
        if (matcher.isExpectedAt(id, scanner.position())) {
            return true;
        }
        if (phase == Phase.OPEN) {
            return false;
        }
        if (!scanner.isComplete()) {
            return phase == Phase.CUT && scanner.isSegment();
        }
        RequestId request = matcher.inFlight(id);
        if (request == null || checks.hasResponseCodec(request)) {
            return (scanner.endsExactly() || phase == Phase.CUT || (phase == Phase.EXPIRED && scanner.coversAll()))
                    && scanner.decodes();
        }
        return (scanner.startsSegment() && scanner.endsExactly())
                || (scanner.isChained() && scanner.coversAll() && isFollowedByLaterResponse(bytes));
    }

    private boolean isFollowedByLaterResponse(ByteBuffer bytes) {
        int nextId = correlationId(bytes, Integer.BYTES + bytes.getInt(0));
        return FrameChecks.follows(nextId, correlationId(bytes, 0)) && matcher.inFlight(nextId) != null;
    }
}

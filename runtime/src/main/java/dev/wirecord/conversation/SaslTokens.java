package dev.wirecord.conversation;

import dev.wirecord.frame.RequestHeader;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import java.nio.ByteBuffer;

/**
 * Tracks when a connection expects raw SASL tokens. After SaslHandshake v0, tokens are sent in frames without a header (KIP-43,
 * KIP-152), and the last one is not marked: PLAIN has one, and those of other mechanisms end with the next request.
 *
 * <p>Tokens are expected from the handshake request on, because a client may pipeline them and a capture may lack the response.
 */
final class SaslTokens {

    private static final int ERROR_CODE = 2 * Integer.BYTES;

    private enum State {
        NONE,
        HANDSHAKE_SENT,
        HANDSHAKE_ACCEPTED,
        MORE_TOKENS
    }

    private State state = State.NONE;
    private boolean isPlain;

    /** Classifies the client's next frame, and advances the state. */
    FrameKind next(ByteBuffer frame) {
        FrameKind kind = classify(frame.slice());
        state = state != State.NONE && kind == FrameKind.TOKEN && !isPlain ? State.MORE_TOKENS : State.NONE;
        return kind;
    }

    private FrameKind classify(ByteBuffer frame) {
        if (state == State.NONE) {
            return TokenDetector.isUnexpectedToken(frame) ? FrameKind.TOKEN : FrameKind.REQUEST;
        }
        if ((state == State.HANDSHAKE_ACCEPTED && isPlain) || !TokenDetector.isUnexpectedRequest(frame)) {
            return FrameKind.TOKEN;
        }
        return state == State.MORE_TOKENS ? FrameKind.REQUEST : FrameKind.AMBIGUOUS;
    }

    /** Takes a request, which may be the handshake. */
    void request(RequestId id, ByteBuffer frame) {
        if (isHandshake(id)) {
            state = State.HANDSHAKE_SENT;
            if (Conversation.isTruncated(frame)) {
                // Without the mechanism's name, tokens are expected until the next request.
                isPlain = false;
                return;
            }
            ByteReader in = ByteReader.viewOf(frame, ReadProfile.STRICT, ReadLimits.DEFAULT)
                    .skip(Integer.BYTES);
            RequestHeader.CODEC.read(in, 1);
            isPlain = in.readString().equals("PLAIN");
        }
    }

    /** Takes a response, which may accept or reject the handshake. It has no effect after a pipelined token. */
    void response(RequestId id, ByteBuffer frame) {
        if (state == State.HANDSHAKE_SENT && isHandshake(id) && frame.remaining() >= ERROR_CODE + Short.BYTES) {
            state = frame.slice().getShort(ERROR_CODE) == 0 ? State.HANDSHAKE_ACCEPTED : State.NONE;
        }
    }

    private static boolean isHandshake(RequestId id) {
        return id.apiKey() == ApiKeys.SASL_HANDSHAKE && id.apiVersion() == 0;
    }
}

package dev.wirecord.conversation;

/** The classification of a client's frame. */
enum FrameKind {
    REQUEST,

    /** A raw SASL token, or other bytes without a request header. */
    TOKEN,

    /**
     * A well-formed request where a token was due. It is dispatched as a request, because a broker that rejects the handshake
     * may execute it, and redacted as a token, because it may be one.
     */
    AMBIGUOUS
}

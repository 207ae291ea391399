package dev.wirecord.net.rule;

/** The point in the handling of a request at which its connection is closed. */
public enum Moment {
    /** Before the broker sees the request, which therefore has no effect. */
    BEFORE_HANDLING,
    /** After the broker has handled the request: it takes effect, but the response is lost. */
    AFTER_HANDLING,
    /** In the middle of the response, so that the client gets a truncated frame. */
    INSIDE_ANSWER
}

package dev.wirecord.explorer.input;

/** Which side of a connection has sent bytes. Neither is known to be the client. */
public enum Speaker {
    /** Nobody says. */
    UNKNOWN,
    /** The side that spoke first. */
    ONE,
    /** The side that answered. */
    OTHER
}

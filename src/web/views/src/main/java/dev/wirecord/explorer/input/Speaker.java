package dev.wirecord.explorer.input;

/** The side of a connection that sent some bytes. It is not known which side is the client. */
public enum Speaker {
    /** Nobody says. */
    UNKNOWN,
    /** The side that spoke first. */
    ONE,
    /** The side that answered. */
    OTHER
}

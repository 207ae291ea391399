package dev.wirecord.io;

/**
 * The ways in which a message encodes its tagged fields. An unknown tagged field is kept as bytes, so it can only be written
 * in the way in which it was read. These are numbers, and not an enum, so that they fit into spare bits of an {@link Input}.
 */
public final class TagEncoding {

    /** The codec does not state its encoding, or the program has created the fields. */
    public static final int UNSTATED = 0;

    /** The encoding of an event by name. */
    public static final int BY_NAME = 1;

    /** The encoding of every other message. */
    public static final int BY_POSITION = 2;

    private TagEncoding() {}
}

package dev.wirecord.jmh.value;

/** The kinds of topic values that are measured. */
public enum Shape {
    TICK,
    CLICK,
    /** An {@link Order} with 20 lines. */
    ORDER,
    /** An {@link Article} of about 2,600 characters. */
    ASCII,
    /** The same, with one letter in 30 from the upper half of Latin-1. */
    LATIN,
    /** The same, in Cyrillic letters. */
    CYRILLIC,
    /** A {@link Series} of about 256 points. */
    SERIES,
    RICH
}

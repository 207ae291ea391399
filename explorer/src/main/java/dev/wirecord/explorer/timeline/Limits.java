package dev.wirecord.explorer.timeline;

/**
 * The limits that keep a page small, whatever the size of the input.
 *
 * @param exchanges the number of exchanges that are listed from the start
 * @param failures the number of later exchanges that are listed because of an error or a missing response, and also of those that are
 *     kept in case a finding links to them
 * @param wholeFrame the size of the largest frame that is stored completely
 * @param allFrames the total frame bytes after which only small frames are stored completely
 */
record Limits(int exchanges, int failures, int wholeFrame, long allFrames) {

    static final Limits DEFAULT = new Limits(20_000, 5_000, 1 << 18, 48L << 20);

    /** The prefix that is stored of a larger frame. It covers the header and the fields before the records. */
    static final int BEGINNING = 1 << 10;
}

package dev.wirecord.explorer.timeline;

/**
 * The limits that keep a page small, whatever the size of the input.
 *
 * @param exchanges the number of exchanges that are listed from the start
 * @param failures the number of later exchanges that are listed because of an error or a missing response, and also of those that are
 *     kept in case a finding links to them
 * @param wholeFrame the size above which a frame is large
 * @param allFrames the total bytes of the other frames, after which only their beginnings are stored
 * @param largeFrames the total bytes of the large frames that are stored completely. They have their own limit, so that a few
 *     of them cannot displace thousands of others
 */
record Limits(int exchanges, int failures, int wholeFrame, long allFrames, long largeFrames) {

    static final Limits DEFAULT = new Limits(20_000, 5_000, 1 << 18, 48L << 20, 48L << 20);

    /** The prefix that is stored of a frame beyond the limits. It covers the header and the fields before the records. */
    static final int BEGINNING = 1 << 10;
}

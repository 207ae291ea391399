package dev.wirecord.explorer.site.paging;

/**
 * The controls that open what an explanation omits.
 *
 * @param page the number of the page that is shown, from 1; {@link #OVERVIEW} for the overview
 * @param last the number of the last page; 0 if it is unknown, because the later messages have not been read
 * @param isPartial whether anything is omitted
 */
public record Pager(int page, int last, boolean isPartial) {

    /** The number of the overview, which abridges long lists and values. */
    public static final int OVERVIEW = 0;

    /** The pager of an explanation that has no controls. */
    public static final Pager NONE = new Pager(OVERVIEW, 0, false);

    /** Returns the page that a form field or a link names, or the overview if the text is not a positive number. */
    public static int parse(String text) {
        return text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : OVERVIEW;
    }

    /** Returns whether this is one of several numbered pages. */
    public boolean isPaged() {
        return isPartial && page != OVERVIEW;
    }
}

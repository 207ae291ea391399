package dev.wirecord.explorer.site.paging;

import dev.wirecord.explain.TreeWindow;
import org.jspecify.annotations.Nullable;

/**
 * What the view of one message covers.
 *
 * @param window the positions that are shown in full; null for an overview
 * @param page the number of the page that has this window; {@link Pager#OVERVIEW} if there are no numbered pages
 * @param hint tells the user where omitted parts are; may be empty
 * @param wireSize the size of the message if only its first bytes are available; otherwise 0
 */
public record Scope(@Nullable TreeWindow window, int page, String hint, int wireSize) {

    /** The whole message. */
    public static final Scope ALL = new Scope(TreeWindow.ALL, Pager.OVERVIEW, "", 0);

    /** Consecutive pages, including both ends. */
    public record PageRange(int first, int last) {}

    /** Returns this scope for the first bytes of a message with this size. */
    public Scope withWireSize(int size) {
        return new Scope(window, page, hint, size);
    }

    /** Returns the pages that have some positions of the message; null without positions or numbered pages. */
    public @Nullable PageRange pagesOf(@Nullable TreeWindow positions) {
        if (positions == null || window == null || page == Pager.OVERVIEW) {
            return null;
        }
        long length = window.to() - window.from();
        // The position at which the message starts in the whole input.
        long start = (page - 1) * length - window.from();
        return new PageRange(
                (int) ((start + positions.from()) / length) + 1, (int) ((start + positions.to() - 1) / length) + 1);
    }
}

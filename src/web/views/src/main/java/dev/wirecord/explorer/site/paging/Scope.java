package dev.wirecord.explorer.site.paging;

import dev.wirecord.explain.TreeWindow;
import org.jspecify.annotations.Nullable;

/**
 * What the view of one message covers.
 *
 * @param window the positions that are shown in full; null for an overview
 * @param hint tells the user where omitted parts are; may be empty
 * @param wireSize the size of the message if only its first bytes are available; otherwise 0
 */
public record Scope(@Nullable TreeWindow window, String hint, int wireSize) {

    /** The whole message. */
    public static final Scope ALL = new Scope(TreeWindow.ALL, "", 0);

    /** Returns this scope for the first bytes of a message with this size. */
    public Scope withWireSize(int size) {
        return new Scope(window, hint, size);
    }
}

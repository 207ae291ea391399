package dev.wirecord.explain;

import org.jspecify.annotations.Nullable;

/** Decides which list elements the tree of one message keeps. The trees of its decompressed batches share it. */
final class Abridgement {

    private final int atEachEnd;
    private final @Nullable TreeWindow window;
    private long position;

    Abridgement(Settings settings) {
        this.atEachEnd = settings.atEachEnd();
        this.window = settings.window();
    }

    /** Returns how many elements are kept at each end of a list, unless there is a window. */
    int atEachEnd() {
        return atEachEnd;
    }

    boolean hasWindow() {
        return window != null;
    }

    /** Returns whether a list of this size can lose elements. */
    boolean mayOmitFrom(int count) {
        return window != null || count / 2 > atEachEnd;
    }

    /** Moves past the next element of a valid list if it is omitted, and returns whether it is. */
    boolean skip(int index, int count, long length) {
        if (window == null) {
            return index >= atEachEnd && index < count - atEachEnd;
        }
        boolean isOutside = !window.overlaps(position, position + length);
        if (isOutside) {
            position += length;
        }
        return isOutside;
    }

    /** Moves past a node that has just ended. */
    void advance(MessageNode node) {
        if (window != null) {
            position += TreeWindow.ownLength(node);
        }
    }

    /** Returns whether the node that has just ended is outside the window. */
    boolean isOutside(MessageNode node) {
        return window != null && !window.overlaps(position - TreeWindow.length(node), position);
    }
}

package dev.wirecord.explain;

/**
 * A range of positions in a tree, for reading a long message in steps. Positions measure how much there is to read: a node
 * takes as many as a row of bytes, plus one for each of its own bytes. They follow the positions of the node's children and
 * of its decompressed tree. Compressed bytes share the positions of that tree, so that a window has both. The first position
 * is 0.
 *
 * @param from the first position; may be negative
 * @param to the position after the last
 * @see Explainer#within
 */
public record TreeWindow(long from, long to) {

    /** The window that contains every tree. */
    public static final TreeWindow ALL = new TreeWindow(0, Long.MAX_VALUE);

    /**
     * The value of a node that replaces consecutive list elements outside the window.
     *
     * @param count the number of elements
     * @param length the number of positions that they take
     */
    public record Omitted(int count, long length) {}

    /** Returns whether the window contains any position from {@code start} to {@code end}, exclusive. */
    public boolean overlaps(long start, long end) {
        return start < to && end > from;
    }

    /** Returns the number of positions that a node takes, with everything below it. It is the same for every window. */
    public static long length(MessageNode node) {
        long length = ownLength(node);
        for (MessageNode child : node.children()) {
            length += length(child);
        }
        MessageTree decompressed = node.decompressed();
        return decompressed == null ? length : length + length(decompressed.root());
    }

    /** Returns the number of positions that a node takes itself. Its own bytes are the last ones, unless they are compressed. */
    public static long ownLength(MessageNode node) {
        if (node.value() instanceof Omitted omitted) {
            return omitted.length();
        }
        // A caller may add a prefix to a tree, which must not shift the other positions.
        if (node.kind() == NodeKind.FRAME) {
            return 0;
        }
        MessageTree decompressed = node.decompressed();
        long shared = decompressed == null ? 0 : length(decompressed.root());
        return length(1, (int) Math.max(0, node.ownSize() - shared));
    }

    static long length(int nodes, int bytes) {
        return (long) nodes * ByteGrid.BYTES_PER_ROW + bytes;
    }
}

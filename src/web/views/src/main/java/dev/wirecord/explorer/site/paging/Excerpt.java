package dev.wirecord.explorer.site.paging;

import static dev.wirecord.explain.ByteGrid.BYTES_PER_ROW;

import dev.wirecord.explain.ByteGrid;
import dev.wirecord.explain.Failure;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.NodeKind;
import dev.wirecord.explain.TextRenderer;
import dev.wirecord.explain.TreeLine;
import dev.wirecord.explain.TreeWindow;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The lines, the rows of bytes and the parts of long values that a view shows of one message. */
public final class Excerpt {

    /** The size of the longest message that an overview shows whole, and of the longest value that is never split. */
    static final int LONGEST_WHOLE = 4 * 1024;

    private static final int ROWS_AT_EACH_END = 16;

    /** How many records of a batch, and batches of a field, an overview shows. */
    private static final int MAX_RECORDS = 20;

    /**
     * The shown range of a node's own bytes.
     *
     * @param source all bytes of the node's tree, which may be decompressed data
     * @param from the first offset in them
     * @param to the offset after the last
     */
    public record Slice(ByteBuffer source, int from, int to) {}

    private final MessageTree tree;
    private final @Nullable TreeWindow window;
    private final IdentityHashMap<MessageNode, Slice> slices = new IdentityHashMap<>();
    private final IdentityHashMap<MessageNode, TreeWindow> omissions = new IdentityHashMap<>();
    private final SortedSet<Integer> rows = new TreeSet<>();
    private long position;

    /** Creates the excerpt of a tree that was explained for this window; null stands for an overview. */
    public Excerpt(MessageTree tree, @Nullable TreeWindow window) {
        this.tree = tree;
        this.window = window;
        add(tree.root(), tree.bytes(), false);
    }

    /** Returns whether a node replaces omitted list elements. */
    public static boolean isOmission(MessageNode node) {
        return node.kind() == NodeKind.PART && node.name().equals("...");
    }

    private void add(MessageNode node, ByteBuffer source, boolean isDecompressed) {
        for (MessageNode child : node.children()) {
            add(child, source, isDecompressed);
        }
        if (node.decompressed() != null) {
            add(node.decompressed().root(), node.decompressed().bytes(), true);
        }
        position += TreeWindow.ownLength(node);
        if (isOmission(node)) {
            omissions.put(node, new TreeWindow(position - TreeWindow.ownLength(node), position));
            return;
        }
        Slice slice = slice(node, source);
        slices.put(node, slice);
        if (window != null && !isDecompressed) {
            addRows(slice.from(), slice.to());
            // A split value keeps its length prefix on every page.
            addRows(node.offset(), node.offset() + Math.min(1, node.ownSize()));
        }
    }

    private Slice slice(MessageNode node, ByteBuffer source) {
        int size = node.ownSize();
        if (window == null || size <= LONGEST_WHOLE) {
            return new Slice(source, node.offset(), node.offset() + Math.min(size, LONGEST_WHOLE));
        }
        // Compressed bytes are spread evenly over the positions of their records.
        long length = node.decompressed() == null ? size : TreeWindow.length(node);
        long first = position - length;
        return new Slice(
                source,
                node.offset() + bytesBefore(window.from() - first, length, size),
                node.offset() + bytesBefore(window.to() - first, length, size));
    }

    /** Returns how many of {@code size} bytes, which take {@code length} positions, are before a position among those. */
    private static int bytesBefore(long index, long length, int size) {
        return (int) (Math.max(0, Math.min(index, length)) * size / length);
    }

    private void addRows(int from, int to) {
        for (int row = from / BYTES_PER_ROW; from < to && row <= (to - 1) / BYTES_PER_ROW; row++) {
            rows.add(row);
        }
    }

    /** Returns the shown range of a node's own bytes; null for an omission. */
    public @Nullable Slice slice(MessageNode node) {
        return slices.get(node);
    }

    /** Returns the positions of the elements that a node replaces; null for other nodes. */
    public @Nullable TreeWindow omitted(MessageNode node) {
        return omissions.get(node);
    }

    /** Returns the lines of the tree. */
    public List<TreeLine> lines() {
        return TextRenderer.lines(tree, window == null ? MAX_RECORDS : Integer.MAX_VALUE);
    }

    /** Returns the rows of bytes. Those with an error are always among them. */
    public ByteGrid grid() {
        int size = tree.root().size();
        if (window == null) {
            return size <= LONGEST_WHOLE ? ByteGrid.of(tree) : ByteGrid.of(tree, ROWS_AT_EACH_END);
        }
        for (Failure failure : tree.failures()) {
            addRows(Math.max(0, Math.min(failure.offset(), size - 1)), Math.min(failure.offset() + 1, size));
        }
        List<ByteGrid.Row> shown = new ArrayList<>();
        for (int row : rows) {
            List<ByteGrid.Cell> cells = new ArrayList<>();
            int first = row * BYTES_PER_ROW;
            for (int offset = first; offset < Math.min(size, first + BYTES_PER_ROW); offset++) {
                cells.add(ByteGrid.cell(tree, offset));
            }
            shown.add(new ByteGrid.Row(first, cells));
        }
        return new ByteGrid(shown);
    }
}

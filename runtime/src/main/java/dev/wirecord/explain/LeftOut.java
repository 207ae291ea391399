package dev.wirecord.explain;

import java.util.List;

/** Parts in a row that are not shown, and the one node that stands in their place. */
final class LeftOut {

    private static final String NAME = "...";

    private final boolean isMeasured;
    private String type = "";
    private int offset;
    private int end;
    private int count;
    private long length;

    /** @param isMeasured whether the node's value is a {@link TreeWindow.Omitted}, instead of the count alone */
    LeftOut(boolean isMeasured) {
        this.isMeasured = isMeasured;
    }

    /** Whether nothing is wrong with a part, so that it may be left out. */
    static boolean mayHave(MessageNode part) {
        // This runs for every omitted record, and a stream takes several times as long in the browser.
        for (MessageNode child : part.children()) {
            if (!mayHave(child)) {
                return false;
            }
        }
        return part.failure() == null;
    }

    /** Whether a node stands for parts that are not shown. */
    static boolean is(MessageNode node) {
        return node.kind() == NodeKind.PART && node.name().equals(NAME);
    }

    /** Leaves out one part more, which may stand for others itself. */
    void add(MessageNode part) {
        add(
                part.type(),
                part.offset(),
                part.end(),
                is(part) ? countOf(part) : 1,
                isMeasured ? TreeWindow.length(part) : 0);
    }

    /** Omits further parts of a type, with their range of bytes and their number of positions. */
    void add(String partType, int from, int to, int parts, long positions) {
        if (count == 0) {
            type = partType;
            offset = from;
        }
        end = to;
        count += parts;
        length += positions;
    }

    private static int countOf(MessageNode omitted) {
        return omitted.value() instanceof TreeWindow.Omitted run ? run.count() : (Integer) omitted.value();
    }

    /** Returns the offset after the last omitted part. */
    int end() {
        return end;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** Puts the node behind those that are shown, if anything was left out, and begins anew. */
    void moveTo(List<MessageNode> shown) {
        if (count > 0) {
            int size = end - offset;
            String text = count + " more";
            shown.add(new MessageNode(
                    NodeKind.PART,
                    NAME,
                    type,
                    "",
                    offset,
                    size,
                    isMeasured ? new TreeWindow.Omitted(count, length) : (Object) count,
                    text,
                    "",
                    null,
                    null,
                    List.of()));
            count = 0;
            length = 0;
        }
    }
}

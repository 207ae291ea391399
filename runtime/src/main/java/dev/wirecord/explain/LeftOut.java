package dev.wirecord.explain;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parts in a row that are not shown, and the one node that stands in their place. */
final class LeftOut {

    private static final String NAME = "...";

    private @Nullable MessageNode first;
    private int end;
    private int count;

    /** Whether nothing is wrong with a part, so that it may be left out. */
    static boolean mayHave(MessageNode part) {
        return part.walk().allMatch(node -> node.failure() == null);
    }

    /** Whether a node stands for parts that are not shown. */
    static boolean is(MessageNode node) {
        return node.kind() == NodeKind.PART && node.name().equals(NAME);
    }

    /** Leaves out one part more, which may stand for others itself. */
    void add(MessageNode part) {
        first = count == 0 ? part : first;
        end = part.end();
        count += is(part) ? (Integer) part.value() : 1;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** Puts the node behind those that are shown, if anything was left out, and begins anew. */
    void moveTo(List<MessageNode> shown) {
        if (count > 0) {
            int size = end - requireNonNull(first).offset();
            String text = count + " more";
            shown.add(new MessageNode(
                    NodeKind.PART,
                    NAME,
                    first.type(),
                    "",
                    first.offset(),
                    size,
                    count,
                    text,
                    "",
                    null,
                    null,
                    List.of()));
            count = 0;
        }
    }
}

package dev.wirecord.explain;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parts of an open node, in the order of their bytes. Of long lists it may keep only the beginning, the end and what
 * is wrong in between, so that a tree for eyes takes no memory for the rest.
 */
final class OpenParts {

    private final int atEachEnd;
    private final List<MessageNode> kept = new ArrayList<>();
    private final LeftOut leftOut = new LeftOut();

    // The latest of the list, of which any may turn out to be its end; made for long lists alone.
    private @Nullable Deque<MessageNode> latest;
    private int first;

    /** @param atEachEnd how many elements of a list are kept at its beginning, and how many at its end */
    OpenParts(int atEachEnd) {
        this.atEachEnd = atEachEnd;
    }

    void add(MessageNode part) {
        if (!isListed(part)) {
            endList();
            kept.add(part);
        } else if (first < atEachEnd) {
            first++;
            kept.add(part);
        } else {
            addLater(part);
        }
    }

    private static boolean isListed(MessageNode part) {
        return switch (part.kind()) {
            case ELEMENT, RECORD_BATCH, RECORD, UNKNOWN_TAGGED_FIELD -> true;
            // Headers of a record.
            case PART -> part.name().startsWith("[");
            default -> false;
        };
    }

    private void addLater(MessageNode part) {
        if (latest == null) {
            latest = new ArrayDeque<>();
        }
        latest.add(part);
        if (latest.size() > atEachEnd) {
            MessageNode middle = latest.remove();
            if (LeftOut.mayHave(middle)) {
                leftOut.add(middle);
            } else {
                leftOut.moveTo(kept);
                kept.add(middle);
            }
        }
    }

    private void endList() {
        leftOut.moveTo(kept);
        if (latest != null) {
            kept.addAll(latest);
            latest = null;
        }
        first = 0;
    }

    boolean isEmpty() {
        return kept.isEmpty();
    }

    /** Where the last part ends. */
    int end() {
        return (latest == null ? kept.get(kept.size() - 1) : latest.getLast()).end();
    }

    /** The parts that stand in no list, such as fields, and the beginning of those that do. */
    List<MessageNode> soFar() {
        return kept;
    }

    /** All that are kept, once there are no more to come. */
    List<MessageNode> all() {
        endList();
        return kept;
    }
}

package dev.wirecord.explain;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parts of an open node, in the order of their bytes. Of long lists it may keep only both ends or a window, and the
 * elements with errors, so that the others take no memory.
 */
final class OpenParts {

    private final Abridgement abridgement;
    private final List<MessageNode> kept = new ArrayList<>();
    private final LeftOut leftOut;

    // The latest of the list, of which any may turn out to be its end; made for long lists alone.
    private @Nullable Deque<MessageNode> latest;
    private int first;

    OpenParts(Abridgement abridgement) {
        this.abridgement = abridgement;
        this.leftOut = new LeftOut(abridgement.hasWindow());
    }

    void add(MessageNode part) {
        if (!isListed(part)) {
            endList();
            kept.add(part);
        } else if (abridgement.hasWindow()) {
            addOrOmit(part, abridgement.isOutside(part));
        } else if (first < abridgement.atEachEnd()) {
            first++;
            kept.add(part);
        } else {
            addLater(part);
        }
    }

    /** Adds a list element that {@link Abridgement#skip} has omitted, and that therefore has no node. */
    void omit(String type, int offset, int end, long length) {
        leftOut.add(type, offset, end, 1, length);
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
        if (latest.size() > abridgement.atEachEnd()) {
            addOrOmit(latest.remove(), true);
        }
    }

    private void addOrOmit(MessageNode part, boolean isUnwanted) {
        if (isUnwanted && LeftOut.mayHave(part)) {
            leftOut.add(part);
        } else {
            leftOut.moveTo(kept);
            kept.add(part);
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
        return kept.isEmpty() && leftOut.isEmpty();
    }

    /** Where the last part ends. */
    int end() {
        if (latest != null) {
            return latest.getLast().end();
        }
        return leftOut.isEmpty() ? kept.get(kept.size() - 1).end() : leftOut.end();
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

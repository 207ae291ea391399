package dev.wirecord.explorer.summary;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The latest rebalances of one group. Subclasses derive them from the exchanges of a group protocol. */
abstract class GroupHistory {

    static final int MAX_REBALANCES = 50;
    static final int MAX_MEMBERS = 256;

    private final Deque<Rebalance> rebalances = new ArrayDeque<>();
    private long count;

    final Rebalance start(Trigger trigger) {
        if (rebalances.size() == MAX_REBALANCES) {
            rebalances.removeFirst();
        }
        Rebalance rebalance = new Rebalance(trigger);
        rebalances.add(rebalance);
        count++;
        return rebalance;
    }

    /** Removes a rebalance that turned out not to have happened. */
    final void discard(Rebalance rebalance) {
        rebalances.remove(rebalance);
        count--;
    }

    /** Returns the first rebalance that was triggered or revealed after a time. */
    final Optional<Rebalance> firstAfter(Instant time) {
        return rebalances.stream()
                .filter(each -> each.trigger().time().isAfter(time))
                .findFirst();
    }

    final Summary.Group report(String id, String type) {
        return new Summary.Group(id, type, count, List.copyOf(rebalances));
    }
}

package dev.wirecord.net.mock.log;

import java.util.Map;
import java.util.TreeMap;

/** The leader epoch cache of a partition: the start offset of each epoch (KIP-101). */
final class LeaderEpochs {

    /** The end offset of an epoch; both are -1 if it is unknown. */
    record End(int epoch, long offset) {}

    private final TreeMap<Integer, Long> starts = new TreeMap<>();

    /** Replaces all epochs with those of another cache. */
    void copyFrom(LeaderEpochs other) {
        starts.clear();
        starts.putAll(other.starts);
    }

    /** Starts a new leader epoch. */
    void begin(int epoch, long startOffset) {
        // The new epoch replaces any epoch without records.
        starts.values().removeIf(start -> start >= startOffset);
        starts.put(epoch, startOffset);
    }

    /** Returns the epoch in which the record at an offset was written; -1 when there is none. */
    int at(long offset) {
        int found = -1;
        for (Map.Entry<Integer, Long> entry : starts.entrySet()) {
            found = entry.getValue() <= offset ? entry.getKey() : found;
        }
        return found;
    }

    /** Returns the largest epoch up to the given one, with its end offset. */
    End end(int epoch, long logEnd) {
        if (epoch < 0 || starts.isEmpty() || epoch > starts.lastKey()) {
            return new End(-1, -1);
        }
        Map.Entry<Integer, Long> next = starts.higherEntry(epoch);
        Map.Entry<Integer, Long> floor = starts.floorEntry(epoch);
        long end = next == null ? logEnd : next.getValue();
        return new End(floor == null ? epoch : floor.getKey(), end);
    }
}

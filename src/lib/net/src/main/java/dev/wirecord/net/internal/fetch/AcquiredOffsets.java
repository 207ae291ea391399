package dev.wirecord.net.internal.fetch;

import dev.wirecord.kafka.ShareFetchResponse.AcquiredRecords;
import dev.wirecord.kafka.ShareFetchResponseBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The offsets that a ShareFetch response has acquired in one partition, as disjoint ranges. */
public final class AcquiredOffsets {

    private final NavigableMap<Long, AcquiredRecords> byLastOffset = new TreeMap<>();

    public AcquiredOffsets(List<AcquiredRecords> ranges) {
        for (AcquiredRecords range : ranges) {
            // Brokers have sent overlapping ranges, and a removed offset must not remain in any of them.
            remove(range.firstOffset(), range.lastOffset());
            add(range);
        }
    }

    private void add(AcquiredRecords range) {
        byLastOffset.put(range.lastOffset(), range);
    }

    public boolean containsAny(long first, long last) {
        Map.Entry<Long, AcquiredRecords> next = byLastOffset.ceilingEntry(first);
        return first <= last && next != null && next.getValue().firstOffset() <= last;
    }

    /** Removes the offsets from {@code first} to {@code last}, and returns those that were acquired. */
    public List<AcquiredRecords> remove(long first, long last) {
        List<AcquiredRecords> removed = new ArrayList<>();
        while (containsAny(first, last)) {
            AcquiredRecords range = byLastOffset.ceilingEntry(first).getValue();
            byLastOffset.remove(range.lastOffset());
            if (range.firstOffset() < first) {
                add(part(range, range.firstOffset(), first - 1));
            }
            if (range.lastOffset() > last) {
                add(part(range, last + 1, range.lastOffset()));
            }
            removed.add(part(range, Math.max(first, range.firstOffset()), Math.min(last, range.lastOffset())));
        }
        return removed;
    }

    private static AcquiredRecords part(AcquiredRecords range, long first, long last) {
        return ShareFetchResponseBuilder.change(range)
                .firstOffset(first)
                .lastOffset(last)
                .build();
    }

    public List<AcquiredRecords> toList() {
        return List.copyOf(byLastOffset.values());
    }
}

package dev.wirecord.record;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of decompressors that iterators keep open between reads, by closing the one that has been idle longest. An
 * iterator cannot be closed, and the native memory of an abandoned one does not trigger a garbage collection. Thread-safe.
 *
 * <p>An iterator that reopens its decompressor was not abandoned. It moves up to a group of twice the size, so a program that
 * reads from many iterators in turn soon keeps all of their decompressors.
 */
@NullMarked
final class IdleDecompressors {

    /** The size of the first group. */
    static final int MAX_IDLE = 64;

    /** The reference is weak, because a stream keeps the bytes of its whole response reachable. */
    static final class Entry extends WeakReference<InputStream> {
        private final int group;

        private Entry(InputStream stream, int group) {
            super(stream);
            this.group = group;
        }
    }

    // Each group has its oldest entry first.
    private static final Map<Integer, Set<Entry>> GROUPS = new HashMap<>();

    private IdleDecompressors() {}

    /**
     * Registers a stream, which the caller must not use until {@link #remove} has returned true for the result.
     *
     * @param reopenings how often the caller has had to reopen its stream
     */
    static Entry add(InputStream stream, int reopenings) {
        Entry entry = new Entry(stream, reopenings);
        InputStream evicted = addAndEvict(entry);
        if (evicted != null) {
            close(evicted);
        }
        return entry;
    }

    private static synchronized @Nullable InputStream addAndEvict(Entry entry) {
        Set<Entry> group = groupOf(entry);
        group.add(entry);
        if (group.size() <= (long) MAX_IDLE << entry.group) {
            return null;
        }
        Iterator<Entry> entries = group.iterator();
        Entry oldest = entries.next();
        entries.remove();
        return oldest.get();
    }

    /** Unregisters a stream, and returns false if it has been evicted. */
    static synchronized boolean remove(Entry entry) {
        return groupOf(entry).remove(entry);
    }

    private static Set<Entry> groupOf(Entry entry) {
        return GROUPS.computeIfAbsent(entry.group, group -> new LinkedHashSet<>());
    }

    static void close(InputStream stream) {
        try {
            stream.close();
        } catch (IOException e) {
            // Nothing is read any more, so no data is lost.
        }
    }
}

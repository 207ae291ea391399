package dev.wirecord.record;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of decompressors that iterators keep open between reads, by closing the one that has been idle longest. An
 * iterator cannot be closed, and the native memory of an abandoned one does not trigger a garbage collection. Thread-safe.
 */
@NullMarked
final class IdleDecompressors {

    static final int MAX_IDLE = 64;

    // Oldest first. The references are weak, because a stream keeps the bytes of its whole response reachable.
    private static final Set<Reference<InputStream>> IDLE = new LinkedHashSet<>();

    private IdleDecompressors() {}

    /** Registers a stream, which the caller must not use until {@link #remove} has returned true for the result. */
    static Reference<InputStream> add(InputStream stream) {
        Reference<InputStream> entry = new WeakReference<>(stream);
        InputStream evicted = addAndEvict(entry);
        if (evicted != null) {
            close(evicted);
        }
        return entry;
    }

    private static synchronized @Nullable InputStream addAndEvict(Reference<InputStream> entry) {
        IDLE.add(entry);
        if (IDLE.size() <= MAX_IDLE) {
            return null;
        }
        Iterator<Reference<InputStream>> entries = IDLE.iterator();
        Reference<InputStream> oldest = entries.next();
        entries.remove();
        return oldest.get();
    }

    /** Unregisters a stream, and returns false if it has been evicted. */
    static synchronized boolean remove(Reference<InputStream> entry) {
        return IDLE.remove(entry);
    }

    static void close(InputStream stream) {
        try {
            stream.close();
        } catch (IOException e) {
            // Nothing is read any more, so no data is lost.
        }
    }
}

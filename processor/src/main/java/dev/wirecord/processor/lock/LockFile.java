package dev.wirecord.processor.lock;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The blocks of a lock, by the class names of their records.
 *
 * @param blocks the locked versions of the messages
 * @param drafts their versions that may still change
 * @param hasStaleHashes whether a hash line is missing, or precedes a manual edit
 */
record LockFile(
        SortedMap<String, LockedMessage> blocks, SortedMap<String, LockedMessage> drafts, boolean hasStaleHashes) {

    /** The format that is written. */
    static final int FORMAT = 3;

    /** The format of a file with an event by name. Its other blocks are those of {@link #FORMAT}. */
    static final int FORMAT_BY_NAME = 4;

    static LockFile empty() {
        return new LockFile(new TreeMap<>(), new TreeMap<>(), false);
    }
}

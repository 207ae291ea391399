package dev.wirecord.codec;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.UUID;

/**
 * Limits the keys of a set or map that share a hash code. A {@code HashMap} searches such keys one by one unless it can
 * order them, so a peer could otherwise make decoding take quadratic time. Encoding has the same limit, so that it never
 * writes what cannot be read.
 */
final class HashCollisions {

    private static final int LIMIT = 256;

    private HashCollisions() {}

    /** Returns false for the key types that a {@code HashMap} is known to keep in a search tree. */
    private static boolean areSlowFor(Object key) {
        return !(key instanceof String
                || key instanceof Integer
                || key instanceof Long
                || key instanceof Double
                || key instanceof UUID
                || key instanceof Instant
                || key instanceof Duration);
    }

    /** Checks every key, because those of a {@code Set<Object>} can have different classes, which are not comparable. */
    private static boolean areOrdered(Collection<?> keys) {
        Object first = keys.iterator().next();
        if (areSlowFor(first)) {
            return false;
        }
        for (Object key : keys) {
            if (key != null && !first.getClass().isInstance(key)) {
                return false;
            }
        }
        return true;
    }

    static void check(Collection<?> keys) {
        if (keys.size() <= LIMIT || areOrdered(keys)) {
            return;
        }
        int[] hashes = keys.stream().mapToInt(Object::hashCode).sorted().toArray();
        for (int i = LIMIT; i < hashes.length; i++) {
            if (hashes[i] == hashes[i - LIMIT]) {
                throw new IllegalArgumentException("more than " + LIMIT + " keys have the same hash code");
            }
        }
    }
}

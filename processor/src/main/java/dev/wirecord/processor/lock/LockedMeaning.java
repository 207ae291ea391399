package dev.wirecord.processor.lock;

import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.Versions;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the values of a locked field mean beyond their Kafka type.
 *
 * @param kind what the value is, including its time unit
 * @param codes the names of enum constants or sealed cases, by code
 * @param names the constants of an enum that is encoded by name
 * @param reserved the names of the constants among those that were removed from an {@code OpenEnum}
 * @param fallback the versions in which all released readers accept unknown codes
 * @param absent the value that stands for an empty optional; empty if there is none
 */
record LockedMeaning(
        Kind kind,
        SortedMap<Integer, String> codes,
        SortedSet<String> names,
        Set<String> reserved,
        Versions fallback,
        String absent) {

    /** The meaning of a plain field. */
    static final LockedMeaning NONE =
            new LockedMeaning(Kind.PLAIN, new TreeMap<>(), new TreeSet<>(), Set.of(), Versions.NONE, "");

    /** Returns whether a kind is a meaning. The others follow from the layout, or are {@link JavaFacts}. */
    static boolean isRecorded(Kind kind) {
        return switch (kind.category()) {
            case PLAIN -> kind != Kind.PLAIN;
            case FLOAT32, DECIMAL, OPTIONAL, MAP, UNION_CASE -> false;
            case ENUM, UNION, ERROR_CODE, TIME, TEXT -> true;
        };
    }

    LockedMeaning withFallback(Versions versions) {
        return new LockedMeaning(kind, codes, names, reserved, versions, absent);
    }

    /**
     * Returns whether a later lock has this kind and absent value. Relies on the lock keeping a meaning after the
     * declaration has returned to the plain type.
     */
    boolean isKeptBy(LockedMeaning later) {
        return (kind == Kind.PLAIN || kind == later.kind) && (absent.isEmpty() || absent.equals(later.absent));
    }

    /** Returns whether a later lock lacks the constant or case with a code. One that keeps its code may have been renamed. */
    boolean losesCode(int code, LockedMeaning later) {
        String name = codes.get(code);
        return name != null
                && !name.equals(later.codes.get(code))
                && (!later.codes.containsKey(code) || later.codes.containsValue(name) || reserved.contains(name));
    }

    /** Returns what to lock after an accepted edit of a field that is locked up to version {@code highest}. */
    LockedMeaning updatedTo(LockedMeaning now, int highest) {
        if (now.kind == Kind.PLAIN) {
            // Released data keeps its meaning while a program forwards the plain value.
            return new LockedMeaning(
                    kind, codes, names, reserved, fallback, now.absent.isEmpty() ? absent : now.absent);
        }
        if (kind == Kind.PLAIN) {
            return now;
        }
        // A fallback that is added later does not help the readers that were released without it.
        int first = fallback.contains(highest) ? fallback.lowest() : highest + 1;
        return withConstantsOf(now)
                .withFallback(now.fallback.isNone() || first > Short.MAX_VALUE ? Versions.NONE : Versions.from(first));
    }

    /** Returns {@code now} with the locked constants that it lacks as reserved ones. */
    private LockedMeaning withConstantsOf(LockedMeaning now) {
        SortedMap<Integer, String> allCodes = new TreeMap<>(codes);
        allCodes.putAll(now.codes);
        SortedSet<String> allNames = new TreeSet<>(names);
        allNames.addAll(now.names);
        Set<String> removed = new HashSet<>(allNames);
        removed.addAll(allCodes.values());
        removed.removeAll(now.names);
        now.codes.values().forEach(removed::remove);
        return new LockedMeaning(now.kind, allCodes, allNames, removed, now.fallback, now.absent);
    }
}

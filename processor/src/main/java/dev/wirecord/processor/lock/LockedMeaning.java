package dev.wirecord.processor.lock;

import dev.wirecord.processor.conversion.Meaning;
import dev.wirecord.schema.Versions;
import java.util.SortedMap;

/**
 * What the values of a locked field mean beyond their Kafka type.
 *
 * @param kind what the value is, including its time unit
 * @param codes the names of enum constants or sealed cases, by code
 * @param fallback the versions in which all released readers accept unknown codes
 * @param absent the value that stands for an empty optional; empty if there is none
 */
record LockedMeaning(Meaning.Kind kind, SortedMap<Integer, String> codes, Versions fallback, String absent) {

    /** Returns the name of a kind in the lock file. */
    static String keyword(Meaning.Kind kind) {
        return switch (kind) {
            case PLAIN -> "plain";
            case ENUM -> "enum";
            case SEALED -> "sealed";
            case ERROR_CODE -> "error-code";
            case EPOCH_MILLIS -> "epoch-millis";
            case MILLIS -> "duration-millis";
            case EPOCH_DAYS -> "epoch-days";
        };
    }

    LockedMeaning withFallback(Versions versions) {
        return new LockedMeaning(kind, codes, versions, absent);
    }

    /** Returns what to lock after an accepted edit of a field that is locked up to version {@code highest}. */
    LockedMeaning updatedTo(LockedMeaning now, int highest) {
        if (now.kind == Meaning.Kind.PLAIN) {
            // Released data keeps its meaning while a program forwards the plain value.
            return new LockedMeaning(kind, codes, fallback, now.absent.isEmpty() ? absent : now.absent);
        }
        if (kind == Meaning.Kind.PLAIN || now.fallback.isNone()) {
            return now;
        }
        // A fallback that is added later does not help the readers that were released without it.
        int first = fallback.contains(highest) ? fallback.lowest() : highest + 1;
        return now.withFallback(first > Short.MAX_VALUE ? Versions.NONE : Versions.from(first));
    }
}

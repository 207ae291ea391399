package dev.wirecord.logical;

import dev.wirecord.schema.FieldSchema;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * The meaning of a field's values. For an array other than a map, it describes the elements.
 *
 * @param codes the names of an enum's constants or a union's cases, by code
 * @param names the constants of an enum that is encoded by name, sorted
 * @param unknown how readers treat a value that is not listed
 * @param absent the value that stands for an empty optional, in the syntax of defaults; empty if there is none
 * @param isSet whether the field is an array of distinct elements whose order has no meaning
 */
public record LogicalType(
        Kind kind, SortedMap<Integer, String> codes, Set<String> names, Unknown unknown, String absent, boolean isSet) {

    /** The type of a value that means no more than its Kafka type. */
    public static final LogicalType PLAIN = of(Kind.PLAIN);

    /** The kinds of value. */
    public enum Kind {
        PLAIN("plain"),
        ENUM("enum"),
        ERROR_CODE("error-code"),
        /** A float64 that holds a 32-bit number. */
        FLOAT32("float32"),
        EPOCH_MILLIS("epoch-millis"),
        DURATION_MILLIS("duration-millis"),
        EPOCH_DAYS("epoch-days"),
        /** The nanoseconds since midnight. */
        TIME_NANOS("time-nanos"),
        /** The struct {@code {Seconds, Nanos}}, since 1970. */
        INSTANT("instant"),
        /** The struct {@code {Seconds, Nanos}}, as if in UTC. */
        LOCAL_DATE_TIME("local-date-time"),
        /** The struct {@code {Seconds, Nanos, OffsetSeconds}}. */
        OFFSET_DATE_TIME("offset-date-time"),
        /** The struct {@code {Seconds, Nanos, Zone}}. */
        ZONED_DATE_TIME("zoned-date-time"),
        /** Bytes that are UTF-8. */
        TEXT("text"),
        /** The struct {@code {Scale, Unscaled}}. */
        DECIMAL("decimal"),
        /** The nullable struct {@code {Value}}. */
        OPTIONAL("optional"),
        /** An array of the struct {@code {Key, Value}}, with distinct keys. */
        MAP("map"),
        /** A struct of which exactly one field is set. */
        UNION("sealed"),
        /** A field of a union. */
        UNION_CASE("case");

        private final String keyword;

        Kind(String keyword) {
            this.keyword = keyword;
        }

        /** Returns the name in schemas and wire locks. It must never change. */
        public String keyword() {
            return keyword;
        }

        /** Returns whether this is a time that is encoded as a struct. */
        public boolean isTimeStruct() {
            return this == INSTANT || this == LOCAL_DATE_TIME || this == OFFSET_DATE_TIME || this == ZONED_DATE_TIME;
        }
    }

    /** What a reader does with an enum value or a union case that it does not know. */
    public enum Unknown {
        REJECTED,
        /** Replaced with a fallback constant, so different unknown values become equal. */
        REPLACED,
        /** Kept, and written back unchanged. */
        PRESERVED
    }

    /** Returns a type without codes. */
    public static LogicalType of(Kind kind) {
        return new LogicalType(kind, Collections.emptySortedMap(), Set.of(), Unknown.REJECTED, "", false);
    }

    /** Returns the type of a field. A type that does not fit the field's Kafka type is ignored. */
    public static LogicalType of(FieldSchema field) {
        return About.typeOf(field);
    }

    public LogicalType withCodes(SortedMap<Integer, String> newCodes) {
        return new LogicalType(kind, Collections.unmodifiableSortedMap(newCodes), names, unknown, absent, isSet);
    }

    public LogicalType withNames(Collection<String> newNames) {
        return new LogicalType(
                kind, codes, Collections.unmodifiableSet(new TreeSet<>(newNames)), unknown, absent, isSet);
    }

    public LogicalType withUnknown(Unknown newUnknown) {
        return new LogicalType(kind, codes, names, newUnknown, absent, isSet);
    }

    public LogicalType withAbsent(String text) {
        return new LogicalType(kind, codes, names, unknown, text, isSet);
    }

    /** Returns the type of a set of these values. */
    public LogicalType asSet() {
        return new LogicalType(kind, codes, names, unknown, absent, true);
    }

    /** Returns whether the field has this kind of type. */
    public static boolean is(FieldSchema field, Kind kind) {
        return of(field).kind == kind;
    }
}

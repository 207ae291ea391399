package dev.wirecord.logical;

import static dev.wirecord.logical.Layout.DECLARED;
import static dev.wirecord.logical.Layout.SECONDS_AND_NANOS;
import static dev.wirecord.logical.Layout.scalar;
import static dev.wirecord.logical.Layout.struct;
import static dev.wirecord.schema.ScalarType.BYTES;
import static dev.wirecord.schema.ScalarType.FLOAT64;
import static dev.wirecord.schema.ScalarType.INT16;
import static dev.wirecord.schema.ScalarType.INT32;
import static dev.wirecord.schema.ScalarType.INT64;
import static dev.wirecord.schema.ScalarType.STRING;
import static dev.wirecord.schema.ScalarType.UINT16;
import static dev.wirecord.schema.ScalarType.UINT32;

import dev.wirecord.schema.FieldSchema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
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

    /** Groups the kinds that most tools treat alike, so that their switches need no case for each kind. */
    public enum Category {
        PLAIN,
        ENUM,
        ERROR_CODE,
        FLOAT32,
        /** A timestamp, date, time of day or duration, whose readable form is ISO 8601 text. */
        TIME,
        TEXT,
        DECIMAL,
        OPTIONAL,
        MAP,
        UNION,
        UNION_CASE
    }

    /** The table of logical types. The columns are keyword, category, layout, type name, example, unit and sentence. */
    public enum Kind {
        PLAIN("plain", Category.PLAIN, DECLARED),
        ENUM("enum", Category.ENUM, DECLARED),
        ERROR_CODE("error-code", Category.ERROR_CODE, scalar(INT16), "", "", "", "Kafka error code."),
        /** A float64 that holds a 32-bit number. */
        FLOAT32("float32", Category.FLOAT32, scalar(FLOAT64)),
        EPOCH_MILLIS(
                "epoch-millis",
                Category.TIME,
                scalar(INT64, UINT32),
                "Instant",
                "2026-01-01T09:30:00Z",
                "milliseconds since 1970",
                "Milliseconds since 1970-01-01T00:00Z."),
        DURATION_MILLIS(
                "duration-millis",
                Category.TIME,
                scalar(INT64, UINT32),
                "Duration",
                "PT30S",
                "milliseconds",
                "Duration in milliseconds."),
        EPOCH_DAYS(
                "epoch-days",
                Category.TIME,
                scalar(INT32, UINT16),
                "LocalDate",
                "2026-01-01",
                "days since 1970",
                "Days since 1970-01-01."),
        TIME_NANOS(
                "time-nanos",
                Category.TIME,
                scalar(INT64, UINT32),
                "LocalTime",
                "09:30",
                "nanoseconds since midnight",
                "Nanoseconds since midnight."),
        INSTANT("instant", Category.TIME, SECONDS_AND_NANOS, "Instant", "2026-01-01T09:30:00Z"),
        /** The seconds count from 1970 as if the time were in UTC. */
        LOCAL_DATE_TIME("local-date-time", Category.TIME, SECONDS_AND_NANOS, "LocalDateTime", "2026-01-01T09:30"),
        OFFSET_DATE_TIME(
                "offset-date-time",
                Category.TIME,
                SECONDS_AND_NANOS.and("OffsetSeconds", INT32),
                "OffsetDateTime",
                "2026-01-01T10:30+01:00"),
        ZONED_DATE_TIME(
                "zoned-date-time",
                Category.TIME,
                SECONDS_AND_NANOS.and("Zone", STRING),
                "ZonedDateTime",
                "2026-01-01T10:30+01:00[Europe/Paris]"),
        /** The nanoseconds are never negative: -0.25 s is -1 s and 750,000,000 ns. */
        DURATION("duration", Category.TIME, SECONDS_AND_NANOS, "Duration", "PT30S"),
        /** A string that {@code java.net.URI} can parse. */
        URI("uri", Category.PLAIN, scalar(STRING), "URI", "https://example.com/orders/17", "", "URI."),
        CURRENCY("currency", Category.PLAIN, scalar(STRING), "Currency", "EUR"),
        ZONE_ID("zone-id", Category.PLAIN, scalar(STRING), "ZoneId", "Europe/Paris"),
        ZONE_OFFSET("zone-offset", Category.PLAIN, scalar(STRING), "ZoneOffset", "+01:00"),
        YEAR_MONTH("year-month", Category.PLAIN, scalar(STRING), "YearMonth", "2026-01"),
        MONTH_DAY("month-day", Category.PLAIN, scalar(STRING), "MonthDay", "--12-31"),
        PERIOD("period", Category.PLAIN, scalar(STRING), "Period", "P1Y2M3D"),
        TEXT("text", Category.TEXT, scalar(BYTES), "string", "", "", "UTF-8 text."),
        JSON("json", Category.TEXT, scalar(BYTES), "JSON text", "{}", "", "UTF-8 JSON."),
        JSON_NON_NULL(
                "json-non-null",
                Category.TEXT,
                scalar(BYTES),
                "JSON text",
                "{}",
                "",
                "UTF-8 JSON other than the literal null."),
        JSON_OBJECT("json-object", Category.TEXT, scalar(BYTES), "JSON text", "{}", "", "UTF-8 JSON object."),
        JSON_ARRAY("json-array", Category.TEXT, scalar(BYTES), "JSON text", "[]", "", "UTF-8 JSON array."),
        DECIMAL("decimal", Category.DECIMAL, struct("Scale", INT32).and("Unscaled", BYTES), "decimal", "19.99"),
        /** The nullable struct {@code {Value}}. */
        OPTIONAL("optional", Category.OPTIONAL, DECLARED),
        /** An array of the struct {@code {Key, Value}}, with distinct keys. */
        MAP("map", Category.MAP, DECLARED),
        /** A struct of which exactly one field is set. */
        UNION("sealed", Category.UNION, DECLARED),
        /** A field of a union. */
        UNION_CASE("case", Category.UNION_CASE, DECLARED);

        private final String keyword;
        private final Category category;

        @SuppressWarnings("ImmutableEnumChecker") // Its lists are unmodifiable
        private final Layout layout;

        private final String typeName;
        private final String example;
        private final String unit;
        private final String sentence;

        Kind(String keyword, Category category, Layout layout) {
            this(keyword, category, layout, "", "");
        }

        Kind(String keyword, Category category, Layout layout, String typeName, String example) {
            this(keyword, category, layout, typeName, example, "", "");
        }

        Kind(
                String keyword,
                Category category,
                Layout layout,
                String typeName,
                String example,
                String unit,
                String sentence) {
            this.keyword = keyword;
            this.category = category;
            this.layout = layout;
            this.typeName = typeName;
            this.example = example;
            this.unit = unit;
            this.sentence = sentence;
        }

        /** Returns the name in schemas and wire locks. It must never change. */
        public String keyword() {
            return keyword;
        }

        public Category category() {
            return category;
        }

        Layout layout() {
            return layout;
        }

        /** Returns the name that tools show in place of the Kafka type; empty if they show the Kafka type. */
        public String typeName() {
            return typeName;
        }

        /** Returns a typical value as the explainer prints it; empty if that depends on the field. */
        public String example() {
            return example;
        }

        /** Returns the unit of a time that is one integer; empty for other kinds. */
        public String unit() {
            return unit;
        }

        /** Returns what is appended to a field's documentation. {@link Sentences} parses it, so it must not change. */
        String sentence() {
            return sentence;
        }

        /** Returns whether this is text that is encoded as UTF-8 bytes. */
        public boolean isText() {
            return category == Category.TEXT;
        }

        /** Returns whether this is a string with the standard text of a value, which is never empty. */
        public boolean isStandardText() {
            // A URI may be empty.
            return category == Category.PLAIN && this != PLAIN && this != URI;
        }

        /** Returns whether this is text that must be JSON. */
        public boolean isJson() {
            return category == Category.TEXT && this != TEXT;
        }

        /** Returns whether this is a time that is encoded as a struct. */
        public boolean isTimeStruct() {
            return category == Category.TIME && layout.isStruct();
        }

        /** Returns whether this is a time that is encoded as one integer. */
        public boolean isTimeInteger() {
            return category == Category.TIME && !layout.isStruct();
        }

        /** Returns the values of a struct's fields in the order of the layout. */
        public List<Object> parts(Map<String, Object> fields) {
            List<Object> parts = new ArrayList<>();
            for (String name : layout.names()) {
                parts.add(fields.get(name));
            }
            return parts;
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

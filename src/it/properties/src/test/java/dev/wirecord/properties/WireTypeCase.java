package dev.wirecord.properties;

import static dev.wirecord.annotation.WireType.INFERRED;
import static dev.wirecord.annotation.WireType.INT8;
import static dev.wirecord.annotation.WireType.RECORDS;
import static dev.wirecord.annotation.WireType.UINT16;
import static dev.wirecord.annotation.WireType.UINT32;

import dev.wirecord.annotation.WireType;
import java.util.StringJoiner;

/** One field of {@code WireTypesTest}: a Java type in some shape, with a {@code type} attribute. */
record WireTypeCase(WireType wireType, ValueType type, Shape shape) {

    /** The declarations that the fields refer to. */
    static final String DECLARATIONS = """
            @KafkaEnum(type = int.class) enum IntCode { @KafkaCode(0) NONE, @KafkaCode(40000) SOME }
            @KafkaEnum(type = short.class) enum ShortCode { @KafkaCode(0) NONE, @KafkaCode(7) SOME }
            enum Named { SOME }
            record Point(int x) {}
            sealed interface Choice { @KafkaCode(0) record One(int x) implements Choice {} }
            record Day(LocalDate date) {
                static LocalDate toWire(Day day) { return day.date(); }
                static Day fromWire(LocalDate date) { return new Day(date); }
            }
            """;

    /**
     * The Java types, each with a value and the scalars that format.md specifies for it. The numbers need the highest
     * bit of the unsigned type.
     */
    enum ValueType {
        BOOLEAN("boolean", "true", "true"),
        BYTE("byte", "(byte) 7", "7"),
        SHORT("short", "(short) 7", "7"),
        FLOAT("float", "0.5f", "0.5"),
        BOXED_FLOAT("Float", "0.5f", "0.5"),
        DOUBLE("double", "0.5", "0.5"),
        OPTIONAL_DOUBLE("OptionalDouble", "OptionalDouble.of(0.5)", "0.5"),
        ID("UUID", "new UUID(0, 7)", "00000000-0000-0000-0000-000000000007"),
        STRING("String", "\"a\"", "a"),
        LINK("URI", "URI.create(\"urn:a\")", "urn:a"),
        ERROR("KafkaError", "KafkaError.CORRUPT_MESSAGE", "2"),
        SHORT_CODE("ShortCode", "ShortCode.SOME", "7"),
        NAMED("Named", "Named.SOME", "SOME"),
        STRUCT("Point", "new Point(7)", "7"),
        SEALED("Choice", "new Choice.One(7)", "7"),
        MAP("Map<Integer, Long>", "Map.of(7, 8L)", "7 8"),
        DECIMAL("BigDecimal", "new BigDecimal(\"0.7\")", "1 7"),
        BIG_INTEGER("BigInteger", "BigInteger.TEN", "0 10"),
        TIMESTAMP("java.sql.Timestamp", "new java.sql.Timestamp(7000)", "7 0"),
        DATE_TIME("LocalDateTime", "LocalDateTime.parse(\"1970-01-01T00:00:07\")", "7 0"),
        OFFSET_DATE_TIME("OffsetDateTime", "OffsetDateTime.parse(\"1970-01-01T01:00:07+01:00\")", "7 0 3600"),
        ZONED_DATE_TIME("ZonedDateTime", "ZonedDateTime.parse(\"1970-01-01T01:00:07+01:00\")", "7 0 +01:00"),
        EXACT_INSTANT(INFERRED, "Instant", "Instant.ofEpochSecond(7)", "7 0", "ExactInstant"),

        INT(UINT16, "int", "40000", "40000"),
        BOXED_INT(UINT16, "Integer", "40000", "40000"),
        OPTIONAL_INT(UINT16, "OptionalInt", "OptionalInt.of(40000)", "40000"),
        DATE(UINT16, "LocalDate", "LocalDate.ofEpochDay(40000)", "40000"),
        ADAPTED_DATE(UINT16, "Day", "new Day(LocalDate.ofEpochDay(40000))", "40000", "Day"),
        INT_CODE(UINT16, "IntCode", "IntCode.SOME", "40000"),
        OPEN_ENUM(UINT16, "OpenEnum<IntCode>", "OpenEnum.of(IntCode.SOME)", "40000"),

        LONG(UINT32, "long", "3000000000L", "3000000000"),
        BOXED_LONG(UINT32, "Long", "3000000000L", "3000000000"),
        OPTIONAL_LONG(UINT32, "OptionalLong", "OptionalLong.of(3000000000L)", "3000000000"),
        INSTANT(UINT32, "Instant", "Instant.ofEpochSecond(3000000)", "3000000000"),
        DURATION(UINT32, "Duration", "Duration.ofSeconds(3000000)", "3000000000"),
        TIME(UINT32, "LocalTime", "LocalTime.of(0, 0, 3)", "3000000000"),
        UTIL_DATE(UINT32, "Date", "new Date(3000000000L)", "3000000000"),

        BYTE_ARRAY(RECORDS, "byte[]", "new byte[] {7}", "7"),
        BYTE_BUFFER(RECORDS, "ByteBuffer", "ByteBuffer.wrap(new byte[] {7})", "7"),
        BATCHES(RECORDS, "Records", "Records.of(new byte[] {7})", "7"),
        LONG_TEXT(RECORDS, "String", "\"a\"", "97", "LongText"),
        JSON(RECORDS, "Map<String, Object>", "Map.<String, Object>of()", "123 125", "dev.wirecord.json.AsJson");

        private final WireType explicit;
        private final String source;
        private final String value;
        private final String scalars;
        private final String adapter;

        ValueType(String source, String value, String scalars) {
            this(INFERRED, source, value, scalars);
        }

        ValueType(WireType explicit, String source, String value, String scalars) {
            this(explicit, source, value, scalars, "");
        }

        ValueType(WireType explicit, String source, String value, String scalars, String adapter) {
            this.explicit = explicit;
            this.source = source;
            this.value = value;
            this.scalars = scalars;
            this.adapter = adapter;
        }

        boolean accepts(WireType wireType) {
            return wireType == INFERRED || wireType == explicit || (wireType == INT8 && this == BYTE_ARRAY);
        }

        private String boxed() {
            return this == INT
                    ? "Integer"
                    : Character.isLowerCase(source.charAt(0)) && source.matches("\\w+")
                            ? ClassSource.capitalized(source)
                            : source;
        }

        /** Returns the declarations of the type's {@code @KafkaValue} records. */
        String wrappers() {
            String annotation = adapter.isEmpty() ? "" : "@KafkaField(adapter = " + adapter + ".class) ";
            return """
                    @KafkaValue record Wrapped%1$s(%2$s%3$s value) {}
                    @KafkaValue record Maybe%1$s(%2$s%4$s value) {}
                    """.formatted(name(), annotation, source, isOptional() ? source : "Optional<" + boxed() + ">");
        }

        private boolean isOptional() {
            return source.startsWith("Optional");
        }
    }

    /** The ways to declare a field. In the templates, {@code $T} is the type, {@code $B} its box and {@code $V} its value. */
    enum Shape {
        PLAIN("", "$T", "$V"),
        NULLABLE("nullable = \"0+\"", "$T", "$V"),
        OPTIONAL("", "Optional<$B>", "Optional.of($V)"),
        TAGGED("tag = $I", "$T", "$V"),
        LISTED("", "List<$B>", "List.of($V)"),
        WRAPPED("", "Wrapped$N", "new Wrapped$N($V)"),
        NEVER_NULL("nullable = \"none\"", "$T", "$V"),
        NULLABLE_TAGGED("nullable = \"0+\", tag = $I", "$T", "$V"),
        OPTIONAL_WITH_ABSENT("absent = \"1\"", "Optional<$B>", "Optional.of($V)"),
        OPTIONAL_WRAPPER("", "Optional<Wrapped$N>", "Optional.of(new Wrapped$N($V))"),
        WRAPPED_OPTIONAL("", "Maybe$N", "new Maybe$N($O)"),
        ARRAY("", "$T[]", "new $T[] {$V}");

        private final String attributes;
        private final String type;
        private final String value;

        Shape(String attributes, String type, String value) {
            this.attributes = attributes;
            this.type = type;
            this.value = value;
        }
    }

    /** Returns whether Java can create the value, which it cannot for an array of a generic type. */
    boolean isValidJava() {
        return shape != Shape.ARRAY || !type.source.contains("<");
    }

    /** Returns the record component with the given index, on one line. */
    String component(int index) {
        StringJoiner attributes = new StringJoiner(", ", "@KafkaField(", ") ").add("type = WireType." + wireType);
        if (!shape.attributes.isEmpty()) {
            attributes.add(shape.attributes.replace("$I", Integer.toString(index)));
        }
        // A wrapper names the adapter on its own component.
        if (!type.adapter.isEmpty() && !shape.type.contains("$N")) {
            attributes.add("adapter = " + type.adapter + ".class");
        }
        return attributes + expand(shape.type) + " f" + index;
    }

    /** Returns the expression of the field's value. */
    String value() {
        return expand(shape.value);
    }

    /** Returns the scalars that encode the value, separated by spaces. Each byte of a buffer counts as one. */
    String scalars(boolean isEvent) {
        // An event stores these as seconds and nanoseconds.
        return isEvent && (type == ValueType.INSTANT || type == ValueType.DURATION) ? "3000000 0" : type.scalars;
    }

    private String expand(String template) {
        return template.replace("$O", type.isOptional() ? "$V" : "Optional.of($V)")
                .replace("$T", type.source)
                .replace("$B", type.boxed())
                .replace("$N", type.name())
                .replace("$V", type.value);
    }
}

package dev.wirecord.properties;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.record.Records;
import dev.wirecord.type.ExactInstant;
import dev.wirecord.type.LongText;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;

/** The supported types that have no parts, each with its documented default and its random values. */
enum Scalar implements JavaType {
    BOOLEAN(boolean.class, Wire.FIXED, false, Random::nextBoolean),
    BYTE(byte.class, Wire.FIXED, (byte) 0, random -> (byte) number(random)),
    SHORT(short.class, Wire.FIXED, (short) 0, random -> (short) number(random)),
    INT(int.class, Wire.FIXED, 0, random -> (int) number(random)),
    LONG(long.class, Wire.FIXED, 0L, Scalar::number),
    UINT16(int.class, Wire.FIXED, 0, random -> (int) number(random) & 0xffff),
    UINT32(long.class, Wire.FIXED, 0L, random -> number(random) & 0xffffffffL),
    FLOAT(float.class, Wire.FIXED, 0f, random -> (float) fraction(random)),
    DOUBLE(double.class, Wire.FIXED, 0d, Scalar::fraction),
    ID(UUID.class, Wire.FIXED, new UUID(0, 0), random -> new UUID(number(random), number(random))),
    ERROR(KafkaError.class, Wire.FIXED, KafkaError.NONE, random -> pick(random, List.of(KafkaError.values()))),
    INSTANT(Instant.class, Wire.FIXED, Instant.EPOCH, random -> Instant.ofEpochMilli(number(random))),
    DURATION(Duration.class, Wire.FIXED, Duration.ZERO, random -> Duration.ofMillis(number(random))),
    DATE(LocalDate.class, Wire.FIXED, LocalDate.EPOCH, random -> LocalDate.ofEpochDay(number(random) >> 32)),
    TIME(
            LocalTime.class,
            Wire.FIXED,
            LocalTime.MIDNIGHT,
            random -> dateTime(random).toLocalTime()),
    LINK(URI.class, Wire.STRING, URI.create(""), Scalar::uri),
    STRING(String.class, Wire.STRING, "", Scalar::text),
    LONG_TEXT(String.class, Wire.BYTES, "", random -> text(random) + "ä".repeat(random.nextInt(50) == 0 ? 20_000 : 0)),
    BYTE_ARRAY(byte[].class, Wire.BYTES, new byte[0], Scalar::bytes),
    INT8_ARRAY(byte[].class, Wire.ARRAY, new byte[0], Scalar::bytes),
    BYTE_BUFFER(ByteBuffer.class, Wire.BYTES, ByteBuffer.allocate(0), random -> ByteBuffer.wrap(bytes(random))),
    RECORDS(Records.class, Wire.BYTES, Records.EMPTY, random -> Records.of(bytes(random))),
    DECIMAL(BigDecimal.class, Wire.STRUCT, BigDecimal.ZERO, Scalar::decimal),
    EXACT_INSTANT(
            Instant.class,
            Wire.STRUCT,
            Instant.EPOCH,
            random -> dateTime(random).toInstant(ZoneOffset.UTC)),
    EXACT_DURATION(
            Duration.class,
            Wire.STRUCT,
            Duration.ZERO,
            random -> Duration.ofSeconds(number(random), random.nextInt(2) * (long) random.nextInt(1_000_000_000))),
    DATE_TIME(LocalDateTime.class, Wire.STRUCT, LocalDate.EPOCH.atStartOfDay(), Scalar::dateTime),
    OFFSET_DATE_TIME(
            OffsetDateTime.class,
            Wire.STRUCT,
            Instant.EPOCH.atOffset(ZoneOffset.UTC),
            random -> dateTime(random).atOffset(offset(random))),
    ZONED_DATE_TIME(ZonedDateTime.class, Wire.STRUCT, Instant.EPOCH.atZone(ZoneOffset.UTC), Scalar::zonedDateTime);

    /** The kind of Kafka type. */
    enum Wire {
        FIXED,
        STRING,
        BYTES,
        ARRAY,
        STRUCT
    }

    final Class<?> javaClass;
    final Wire wire;

    @SuppressWarnings("ImmutableEnumChecker") // the arrays and buffers are empty
    final Object defaultValue;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final Function<Random, Object> values;

    Scalar(Class<?> javaClass, Wire wire, Object defaultValue, Function<Random, Object> values) {
        this.javaClass = javaClass;
        this.wire = wire;
        this.defaultValue = defaultValue;
        this.values = values;
    }

    /** Returns a value that the wire type holds exactly. */
    Object next(Random random) {
        return values.apply(random);
    }

    /** Returns a value that the {@linkplain TypeRules#unsignedType unsigned type} holds exactly. */
    Object nextUnsigned(Random random) {
        long number = (long) UINT32.next(random);
        return switch (this) {
            case INT -> (int) number & 0xffff;
            case DATE -> LocalDate.ofEpochDay(number & 0xffff);
            case LONG -> number;
            case INSTANT -> Instant.ofEpochMilli(number);
            case DURATION -> Duration.ofMillis(number);
            case TIME -> LocalTime.ofNanoOfDay(number);
            default -> throw new IllegalStateException(this + " has no unsigned type");
        };
    }

    /** Returns the attribute of {@code @KafkaField} that selects this mapping of the class, or an empty string. */
    String attribute() {
        return switch (this) {
            case UINT16, UINT32 -> "type = " + name();
            case INT8_ARRAY -> "type = INT8";
            case EXACT_INSTANT -> "adapter = " + ExactInstant.class.getName() + ".class";
            case LONG_TEXT -> "adapter = " + LongText.class.getName() + ".class";
            default -> "";
        };
    }

    /** Returns whether an event, or else a message, can have the type. They map times differently. */
    boolean occursIn(boolean isEvent) {
        return isEvent ? this != INSTANT && this != DURATION : this != EXACT_DURATION;
    }

    Class<?> boxedClass() {
        return MethodType.methodType(javaClass).wrap().returnType();
    }

    /** Returns whether the type has a value that means nothing or none. */
    boolean hasEmptyValue() {
        return javaClass.isPrimitive()
                || List.of(String.class, byte[].class, ByteBuffer.class, KafkaError.class)
                        .contains(javaClass);
    }

    @Override
    public boolean hasDefault() {
        return true;
    }

    static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static long number(Random random) {
        long any = random.nextLong();
        return pick(random, List.of(0L, 1L, -1L, Long.MIN_VALUE, Long.MAX_VALUE, 1L << 31, any, any >> 24, any >> 56));
    }

    /** Returns anything but -0.0, which loses its sign in a tagged field, as in Kafka. */
    private static double fraction(Random random) {
        return pick(random, List.of(Double.NaN, Double.NEGATIVE_INFINITY, 0.1, number(random) / 8d, 0d));
    }

    private static String text(Random random) {
        List<String> pieces =
                List.of("a", "in.", "ä", "Ａ", "𝄞", "\"", "\\", "\n\u0085\u2028", "$L", "*/", "x".repeat(130));
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(4); i > 0; i--) {
            text.append(pick(random, pieces));
        }
        return text.toString();
    }

    private static URI uri(Random random) {
        return URI.create(pick(random, List.of("", "urn:a", "../ä", "https://[::1]:9/a%20b?$L#" + number(random))));
    }

    private static byte[] bytes(Random random) {
        byte[] bytes = new byte[pick(random, List.of(0, 1, 3, 127))];
        random.nextBytes(bytes);
        return bytes;
    }

    private static LocalDateTime dateTime(Random random) {
        LocalDateTime any =
                LocalDateTime.ofEpochSecond(number(random) >> 30, random.nextInt(1_000_000_000), ZoneOffset.UTC);
        // The last one occurs twice in Berlin.
        return pick(
                random,
                List.of(
                        any,
                        any,
                        LocalDateTime.MIN,
                        LocalDateTime.MAX,
                        LocalDate.EPOCH.atStartOfDay(),
                        LocalDateTime.parse("2030-10-27T02:30")));
    }

    private static ZoneOffset offset(Random random) {
        return ZoneOffset.ofTotalSeconds(pick(random, List.of(0, 3600, -64_800, 64_800, 1)));
    }

    private static ZonedDateTime zonedDateTime(Random random) {
        ZoneId zone = pick(random, List.of(offset(random), ZoneId.of("UTC"), ZoneId.of("Europe/Berlin")));
        ZonedDateTime time = dateTime(random).atZone(zone);
        return random.nextBoolean() ? time.withLaterOffsetAtOverlap() : time;
    }

    private static BigDecimal decimal(Random random) {
        return new BigDecimal(BigInteger.valueOf(number(random)).pow(3), (byte) number(random));
    }
}

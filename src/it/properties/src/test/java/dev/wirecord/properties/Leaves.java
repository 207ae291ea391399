package dev.wirecord.properties;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.properties.JavaType.EnumType;
import dev.wirecord.properties.JavaType.TimeAdapter;
import dev.wirecord.properties.Meaning.Leaf;
import dev.wirecord.record.Records;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Converts between leaves and the plain values that represent them according to the manual, such as an {@code Instant}
 * and its milliseconds. A plain integer is a {@code Long}, a fraction a {@code Double}, and bytes are a buffer.
 */
final class Leaves {

    private static final Set<Scalar> WITH_UNIT =
            Set.of(Scalar.ERROR, Scalar.INSTANT, Scalar.DURATION, Scalar.DATE, Scalar.TIME, Scalar.LONG_TEXT);

    private Leaves() {}

    /** Returns whether the type gives its values no meaning beyond the Kafka type. */
    static boolean isPlain(JavaType type) {
        return type instanceof Scalar scalar && scalar.wire != Scalar.Wire.STRUCT && !WITH_UNIT.contains(scalar);
    }

    static Leaf of(JavaType type, Object value) {
        if (value instanceof Float || value instanceof Double) {
            return new Leaf(type, ((Number) value).doubleValue());
        }
        if (value instanceof Number number && isPlain(type)) {
            return new Leaf(type, number.longValue());
        }
        if (value instanceof byte[] bytes) {
            return new Leaf(type, ByteBuffer.wrap(bytes));
        }
        return new Leaf(type, value instanceof Records records ? records.buffer() : value);
    }

    /** Returns the plain value that the {@code absent} attribute of the field reserves. */
    static Optional<Leaf> reserved(Field field) {
        JavaType type = field.presentType().unwrapped();
        return field.absent()
                .map(value -> new Leaf(Scalar.LONG, plain(of(type instanceof Scalar ? type : Scalar.LONG, value))));
    }

    static Object plain(Leaf leaf) {
        Object value = leaf.value();
        if (leaf.type() instanceof EnumType type) {
            return type.codes().isEmpty()
                    ? value
                    : (Object) (long) type.codes().get(type.constants().indexOf(value));
        }
        if (leaf.type() instanceof TimeAdapter adapter) {
            return ((Instant) value).toEpochMilli() - adapter.epochMillis();
        }
        return switch ((Scalar) leaf.type()) {
            case ERROR -> (long) ((KafkaError) value).code();
            case INSTANT -> ((Instant) value).toEpochMilli();
            case DURATION -> ((Duration) value).toMillis();
            case DATE -> ((LocalDate) value).toEpochDay();
            case TIME -> ((LocalTime) value).toNanoOfDay();
            case LONG_TEXT -> ByteBuffer.wrap(((String) value).getBytes(UTF_8));
            default -> value;
        };
    }

    /** Returns the leaf that a plain value represents, or empty if the type has none for it. */
    static Optional<Leaf> fromPlain(JavaType type, Object plain) {
        return value(type, plain).map(value -> new Leaf(type, value));
    }

    /** Returns the value of a leaf in the class that {@link Scalar#next} has for its type. */
    static Object literal(Leaf leaf) {
        if (!(leaf.type() instanceof Scalar scalar) || !(leaf.value() instanceof Number number)) {
            return leaf.value();
        }
        return switch (scalar) {
            case BYTE -> number.byteValue();
            case SHORT -> number.shortValue();
            case INT, UINT16 -> number.intValue();
            case FLOAT -> number.floatValue();
            default -> number;
        };
    }

    private static Optional<?> value(JavaType type, Object plain) {
        if (type instanceof EnumType enumType) {
            return enumType.constants().stream()
                    .filter(name -> plain(new Leaf(type, name)).equals(plain))
                    .findFirst();
        }
        if (type instanceof TimeAdapter adapter) {
            return Optional.of(Instant.ofEpochMilli((long) plain + adapter.epochMillis()));
        }
        return switch ((Scalar) type) {
            case ERROR ->
                Stream.of(KafkaError.values())
                        .filter(error -> error.code() == (long) plain)
                        .findFirst();
            case INSTANT -> Optional.of(Instant.ofEpochMilli((long) plain));
            case DURATION -> Optional.of(Duration.ofMillis((long) plain));
            case DATE -> Optional.of(LocalDate.ofEpochDay((long) plain));
            case TIME ->
                Optional.of((long) plain)
                        .filter(nanos -> nanos >= 0 && nanos <= LocalTime.MAX.toNanoOfDay())
                        .map(LocalTime::ofNanoOfDay);
            case LONG_TEXT, STRING -> plain instanceof ByteBuffer bytes ? text(bytes) : Optional.of(plain);
            case BYTE_ARRAY, BYTE_BUFFER ->
                Optional.of(plain instanceof String text ? ByteBuffer.wrap(text.getBytes(UTF_8)) : plain);
            default -> Optional.of(plain);
        };
    }

    private static Optional<String> text(ByteBuffer bytes) {
        try {
            return Optional.of(UTF_8.newDecoder().decode(bytes.duplicate()).toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }
}

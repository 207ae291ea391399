package dev.wirecord.kafka;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.explain.FieldPaths;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.oracle.bridge.RecordMessage;
import dev.wirecord.oracle.draw.RandomValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.type.TaggedFields;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every component that no version allows to be null, null in turn, in every message and version: it is refused by its
 * name, and nothing of the message is written. A codec asks for most of these nulls only when the message has failed.
 * A null {@code TaggedFields} is written as empty.
 */
@Tag("slow")
class NullFieldsTest {

    private static final int INSTANCES = 5;

    @Test
    void areRefusedByName() {
        int refused = Comparison.codecs(new KafkaCodecs()).parallelStream()
                .mapToInt(codec -> refused(codec))
                .sum();

        assertTrue(refused > 10_000, "hardly anything was refused: " + refused);
    }

    private static <T> int refused(MessageCodec<T> codec) {
        RecordMessage<T> message = RecordMessage.of(codec);
        RandomValues values = new RandomValues(codec.schema());
        int refused = 0;
        for (int version = codec.versions().lowest();
                version <= codec.versions().highest();
                version++) {
            for (int seed = 0; seed < INSTANCES; seed++) {
                T drawn = message.toRecord(values.draw(new Random(seed * 1000L + version), version));
                refused +=
                        new Nulls<>(codec, version).refused(codec.schema().body(), (Record) drawn, "", whole -> whole);
            }
        }
        return refused;
    }

    private record Nulls<T>(MessageCodec<T> codec, int version) {

        /**
         * How many nulls were refused in a struct, given where it is, and how a changed one becomes a part of a whole
         * message.
         */
        int refused(StructSchema schema, Record struct, String path, UnaryOperator<Object> toMessage) {
            int refused = 0;
            RecordComponent[] components = struct.getClass().getRecordComponents();
            for (int i = schema.fields().size(); i < components.length; i++) {
                assertArrayEquals(
                        encode(toMessage.apply(with(struct, i, TaggedFields.EMPTY))),
                        encode(toMessage.apply(with(struct, i, null))),
                        path);
            }
            for (int i = 0; i < schema.fields().size(); i++) {
                int index = i;
                FieldSchema field = schema.fields().get(i);
                if (!field.isPresent(version) || components[i].getType().isPrimitive()) {
                    continue;
                }
                if (field.nullable().isNone()) {
                    assertRefused(toMessage.apply(with(struct, i, null)), path + FieldPaths.component(field.name()));
                    refused++;
                }
                Object value = values(struct)[i];
                String place = path + FieldPaths.component(field.name());
                if (value instanceof Record inner && field.struct() != null) {
                    refused += refused(
                            field.struct(), inner, place + ".", part -> toMessage.apply(with(struct, index, part)));
                } else if (value instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof Record first) {
                    refused += refused(
                            field.struct(),
                            first,
                            place + "[0].",
                            part -> toMessage.apply(with(struct, index, withFirst(list, part))));
                }
            }
            return refused;
        }

        private byte[] encode(Object message) {
            return codec.at(version).encode(codec.recordType().cast(message));
        }

        private void assertRefused(Object message, String path) {
            ByteWriter out = new ByteWriter();
            out.writeInt8((byte) 1);

            InvalidValueException refusal = assertThrows(
                    InvalidValueException.class,
                    () -> codec.write(out, codec.recordType().cast(message), version));

            assertTrue(
                    refusal.getMessage()
                            .startsWith(codec.name() + " v" + version + ": " + path + " is null; set a value, "),
                    refusal.getMessage());
            assertEquals(Optional.of(path), refusal.fieldPath());
            assertEquals(1, out.position());
        }
    }

    private static List<Object> withFirst(List<?> list, Object first) {
        List<Object> changed = new ArrayList<>(list);
        changed.set(0, first);
        return changed;
    }

    private static Record with(Record struct, int index, Object value) {
        Object[] values = values(struct);
        values[index] = value;
        try {
            Class<?>[] types = Arrays.stream(struct.getClass().getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new);
            return struct.getClass().getConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    private static Object[] values(Record struct) {
        return Arrays.stream(struct.getClass().getRecordComponents())
                .map(component -> {
                    try {
                        return component.getAccessor().invoke(struct);
                    } catch (ReflectiveOperationException e) {
                        throw new AssertionError(e);
                    }
                })
                .toArray();
    }
}

package dev.wirecord.types;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.record.Compression;
import dev.wirecord.record.DecompressionLimits;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import dev.wirecord.support.Repository;
import dev.wirecord.type.Int32List;
import dev.wirecord.type.Int64List;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.NotSerializableException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.objenesis.strategy.StdInstantiatorStrategy;

/** Decoded values in Java serialization and Kryo. The JVM has no {@code --add-opens}. */
class SerializationTest {

    record Line(@KafkaField(mapKey = true) String sku, List<Integer> counts, TaggedFields unknown)
            implements Serializable {}

    sealed interface Payment extends Serializable {
        @KafkaCode(0)
        record Card(List<String> tokens, Map<String, Long> limits) implements Payment {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Payment {}
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Everything(
            List<Boolean> booleans,
            List<Byte> int8s,
            List<Short> int16s,
            List<Integer> fewInt32s,
            List<Integer> manyInt32s,
            List<Integer> noInt32s,
            List<Long> int64s,
            List<Long> noInt64s,
            List<Double> float64s,
            List<String> strings,
            List<String> noStrings,
            List<Line> lines,
            List<Instant> times,
            List<OpenEnum<Status>> statuses,
            List<Payment> payments,
            Set<String> set,
            Set<String> emptySet,
            Set<BigDecimal> structSet,
            Map<String, List<Long>> map,
            Map<String, Long> emptyMap,
            Map<Status, Set<Integer>> convertedMap,
            OpenEnum<Status> status,
            Payment payment,
            Records records,
            TaggedFields unknown)
            implements Serializable {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Optionals(Optional<List<Integer>> list, Optional<Payment> payment, Map<String, Optional<Line>> lines)
            implements Serializable {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Blob(ByteBuffer bytes) implements Serializable {}

    private static final MessageCodec<Everything> CODEC = Codecs.codec(Everything.class);
    private static final Payment CARD = new Payment.Card(List.of("t"), Map.of("day", 5L));
    private static final Line LINE = new Line("a", List.of(1), TaggedFields.EMPTY);

    private static final Everything HAND_BUILT = new Everything(
            List.of(true, false),
            List.of((byte) -1),
            List.of((short) 2),
            List.of(1, 2, 3),
            List.of(1, 2, 3, 4, 5),
            List.of(),
            List.of(7L, 8L),
            List.of(),
            List.of(0.5),
            List.of("x", "y"),
            List.of(),
            List.of(LINE, new Line("b", List.of(), TaggedFields.of(TaggedField.of(1)))),
            List.of(Instant.ofEpochMilli(9)),
            List.of(OpenEnum.of(Status.PAID), OpenEnum.unknown(9)),
            List.of(CARD, new Payment.Other(TaggedFields.of(TaggedField.of(5, (byte) 1, (byte) 0)))),
            Set.of("z", "aa", "b"),
            Set.of(),
            Set.of(new BigDecimal("19.99")),
            Map.of("z", List.of(1L), "aa", List.of()),
            Map.of(),
            Map.of(Status.NEW, Set.of(3, 4)),
            OpenEnum.of(Status.NEW),
            CARD,
            Records.of(new byte[] {1, 2, 3}),
            TaggedFields.of(TaggedField.of(3, (byte) 1, (byte) 2), TaggedField.of(8, (byte) 3)));

    private static final byte[] BYTES = CODEC.encodeWithVersion(HAND_BUILT, 1);

    enum Transport {
        JAVA,
        KRYO,
        KRYO_WITH_REFERENCES,
        KRYO_WITHOUT_CONSTRUCTORS,
        KRYO_COPY;

        @SuppressWarnings("unchecked") // Each transport returns what it was given.
        <T> T send(T value) throws IOException, ClassNotFoundException {
            if (this == JAVA) {
                return (T) read(write(value));
            }
            Kryo kryo = new Kryo();
            kryo.setRegistrationRequired(false);
            kryo.setReferences(this == KRYO_WITH_REFERENCES);
            if (this == KRYO_WITHOUT_CONSTRUCTORS) {
                kryo.setInstantiatorStrategy(new StdInstantiatorStrategy());
            }
            if (this == KRYO_COPY) {
                return kryo.copy(value);
            }
            Output out = new Output(256, -1);
            kryo.writeClassAndObject(out, value);
            return (T) kryo.readClassAndObject(new Input(out.toBytes()));
        }
    }

    private static byte[] write(Object value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        }
        return bytes.toByteArray();
    }

    private static Object read(byte[] bytes) throws IOException, ClassNotFoundException {
        return new ObjectInputStream(new ByteArrayInputStream(bytes)).readObject();
    }

    private static List<Object> components(Everything value) throws ReflectiveOperationException {
        List<Object> components = new ArrayList<>();
        for (RecordComponent component : Everything.class.getRecordComponents()) {
            components.add(component.getAccessor().invoke(value));
        }
        return components;
    }

    @Test
    void sampleHasEveryComponentTypeOfTheRuntime() throws Exception {
        // Adapters, helpers, serialization internals, and the types that have their own tests below.
        Set<String> others = Set.of(
                "Changes",
                "ExactDuration",
                "ExactInstant",
                "MillisDuration",
                "MillisInstant",
                "Origin",
                "LongText",
                "Uuids",
                "EncodedFields",
                "FieldRuns",
                "TaggedFieldsCollector",
                "SerializedList",
                "SerializedTaggedFields",
                "TaggedFieldArray",
                "TaggedField",
                "SortedEntries",
                "CodecEntries");
        Set<String> missing = new TreeSet<>();
        Path root = Repository.path("runtime/src/main/java");
        for (String name : List.of("type", "codec", "io", "record")) {
            try (Stream<Path> files = Files.list(root.resolve("dev/wirecord/" + name))) {
                for (Path file : files.filter(each -> !each.endsWith("package-info.java"))
                        .toList()) {
                    Class<?> type = Class.forName(
                            "dev.wirecord." + name + "."
                                    + file.getFileName().toString().replace(".java", ""),
                            false,
                            getClass().getClassLoader());
                    boolean isValue = name.equals("type")
                            || Collection.class.isAssignableFrom(type)
                            || Map.class.isAssignableFrom(type);
                    if (isValue && !Modifier.isAbstract(type.getModifiers())) {
                        missing.add(type.getSimpleName());
                    }
                }
            }
        }
        assertTrue(missing.containsAll(Set.of("ObjectList", "DecodedMap")));

        Everything decoded = CODEC.decodeWithVersion(BYTES);
        components(decoded)
                .forEach(component -> missing.remove(component.getClass().getSimpleName()));
        missing.remove(decoded.lines().get(0).unknown().getClass().getSimpleName());
        missing.removeAll(others);
        assertEquals(Set.of(), missing);
    }

    @ParameterizedTest
    @EnumSource
    void decodedRecordKeepsItsValueAndBytes(Transport transport) throws Exception {
        Everything copy = transport.send(CODEC.decodeWithVersion(BYTES));

        assertArrayEquals(BYTES, CODEC.encodeWithVersion(copy, 1));
        assertEquals(HAND_BUILT, copy);
        assertEquals(HAND_BUILT.hashCode(), copy.hashCode());
        assertTrue(copy.lines().get(0).unknown().isEmpty());
        for (Transport next : Transport.values()) {
            assertEquals(HAND_BUILT, next.send(copy));
        }
    }

    // Kryo does not copy the components of a record, but does copy the fields of other classes.
    @ParameterizedTest
    @EnumSource
    void eachComponentKeepsItsClassAndOrderAndStaysUnmodifiable(Transport transport) throws Exception {
        for (Object component : components(CODEC.decodeWithVersion(BYTES))) {
            Object copy = transport.send(component);

            assertEquals(component, copy);
            assertEquals(component.toString(), copy.toString());
            assertSame(component.getClass(), copy.getClass());
            assertUnmodifiable(component);
            assertUnmodifiable(copy);
        }
    }

    @SuppressWarnings("unchecked") // No element gets in.
    private static void assertUnmodifiable(Object value) {
        if (value instanceof Map<?, ?> map) {
            assertThrows(UnsupportedOperationException.class, () -> ((Map<Object, Object>) map).put("k", "v"));
            assertThrows(UnsupportedOperationException.class, map::clear);
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                assertThrows(UnsupportedOperationException.class, () -> entry.setValue(null));
            }
            List.of(map.keySet(), map.values(), map.entrySet()).forEach(SerializationTest::assertUnmodifiable);
        } else if (value instanceof Collection<?> collection) {
            assertThrows(UnsupportedOperationException.class, () -> ((Collection<Object>) collection).add(1));
            assertThrows(UnsupportedOperationException.class, collection::clear);
            for (Iterator<?> elements = collection.iterator(); elements.hasNext(); ) {
                elements.next();
                assertThrows(UnsupportedOperationException.class, elements::remove);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void taggedFieldsKeepTheVersionTheyWereReadIn(Transport transport) throws Exception {
        TaggedFields copy = transport.send(CODEC.decodeWithVersion(BYTES).unknown());

        assertFalse(copy.existIn(0));
        assertTrue(copy.existIn(1));
    }

    @ParameterizedTest
    @EnumSource
    void subListsAndIndexesTravel(Transport transport) throws Exception {
        Everything decoded = CODEC.decodeWithVersion(BYTES);
        SerializationTest_LineIndex index = SerializationTest_LineIndex.of(decoded.lines());
        assertEquals(Optional.of(LINE), index.find("a"));

        assertEquals(Optional.of(LINE), transport.send(index).find("a"));
        assertEquals(List.of(2, 3), transport.send(decoded.manyInt32s().subList(1, 3)));
        assertEquals(OpenEnum.<Status>unknown("x"), transport.send(OpenEnum.<Status>unknown("x")));
        assertEquals(
                0, transport.send(OpenEnum.<Status>unknown(0)).unknownCode().orElseThrow());
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void longListsTravel(Transport transport) throws Exception {
        // Copying the array for each element would exceed the timeout of the test.
        Int64List list = Int64List.wrap(LongStream.range(0, 2_000_000).toArray());

        assertEquals(list, transport.send(list));
    }

    @ParameterizedTest
    @EnumSource
    void recordsKeepTheirDecompressionLimits(Transport transport) throws Exception {
        Records records = new RecordBatchBuilder()
                .compression(Compression.GZIP)
                .append(0, null, new byte[1000])
                .build();
        Records limited = transport.send(records.withLimits(new DecompressionLimits(10, 10)));

        assertEquals(
                1000,
                transport.send(records).iterator().next().iterator().next().valueLength());
        assertThrows(
                CorruptBatchException.class,
                () -> limited.iterator().next().iterator().next());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "JAVA")
    void kryoKeepsTheContentOfOptionals(Transport transport) throws Exception {
        Optionals handBuilt =
                new Optionals(Optional.of(List.of(1, 2)), Optional.of(CARD), Map.of("a", Optional.of(LINE)));
        Optionals decoded = Codecs.decode(Optionals.class, 0, Codecs.encode(handBuilt, 0));

        assertEquals(handBuilt, transport.send(decoded));
        assertEquals(handBuilt.list(), transport.send(decoded.list()));
    }

    @Test
    void jdkTypesFailAsInHandBuiltRecords() {
        for (Object handBuilt : List.of(
                new Optionals(Optional.empty(), Optional.empty(), Map.of()), new Blob(ByteBuffer.allocate(1)))) {
            Object decoded = Codecs.decode(handBuilt.getClass(), 0, Codecs.encode(handBuilt, 0));

            assertThrows(NotSerializableException.class, () -> write(handBuilt));
            assertThrows(NotSerializableException.class, () -> write(decoded));
        }
    }

    @Test
    void javaSerializationCopiesViewsOfDirectBuffers() throws Exception {
        ByteBuffer direct = ByteBuffer.allocateDirect(100_000).put(5, (byte) 7).slice(5, 2);

        assertEquals(Records.of(new byte[] {7, 0}), Transport.JAVA.send(Records.viewOf(direct)));
        assertEquals(TaggedField.of(1, (byte) 7, (byte) 0), Transport.JAVA.send(new TaggedField(1, direct)));
        assertTrue(write(Records.of(new byte[100_000], 5, 2)).length < 1000);
    }

    @Test
    void storedFormStaysReadable() throws Exception {
        // Written by the first release with serializable values. Never regenerate it.
        byte[] stored = Base64.getMimeDecoder()
                .decode(Repository.read("src/it/types/src/test/resources/serialized-values.base64"));
        List<?> values = (List<?>) read(stored);

        assertEquals(HAND_BUILT, values.get(0));
        assertFalse(((Everything) values.get(0)).unknown().existIn(0));
        assertEquals(Optional.of(LINE), ((SerializationTest_LineIndex) values.get(1)).find("a"));
    }

    @Test
    void corruptStreamsAreRejected() throws Exception {
        Everything decoded = CODEC.decodeWithVersion(BYTES);

        assertRejected("duplicate element", decoded.set(), "t\0\1z", "t\0\1b");
        assertRejected("duplicate key", decoded.map(), "t\0\1z", "t\0\2aa");
        assertRejected("without nulls", decoded.strings(), "t\0\1y", "p");
        assertRejected("tags must ascend", decoded.unknown(), "\0\0\0\10u", "\0\0\0\2u");
        assertRejected("only one of", decoded.status(), "xp\0\0\0\0~", "xp\0\0\0\1~");
        assertRejected(
                "must not be negative",
                decoded.records().withLimits(new DecompressionLimits(0x01020304, 1)),
                "\1\2\3\4",
                "\377\2\3\4");
    }

    private static void assertRejected(String reason, Object value, String part, String replacement)
            throws IOException {
        String valid = new String(write(value), ISO_8859_1);
        String corrupt = valid.replace(part, replacement);
        assertNotEquals(valid, corrupt);

        String message = assertThrows(InvalidObjectException.class, () -> read(corrupt.getBytes(ISO_8859_1)))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void sharedEmptyListAcceptsNoElements() {
        assertThrows(UnsupportedOperationException.class, () -> Int32List.of().add(1));
        assertThrows(UnsupportedOperationException.class, () -> Int64List.of().add(1L));
    }
}

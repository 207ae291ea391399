package dev.wirecord.flink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.record.Records;
import dev.wirecord.type.Int32List;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.flink.api.common.serialization.SerializerConfigImpl;
import org.apache.flink.api.java.typeutils.runtime.kryo.KryoSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that {@code copy} returns its argument only if no function can modify that value. */
class SharedValuesTest {

    record Line(String sku, List<String> tags) {}

    @KafkaEvent(byName = true)
    record Basket(
            UUID id,
            Instant time,
            BigDecimal total,
            URI link,
            ZoneId zone,
            OpenEnum<DayOfWeek> day,
            List<Line> lines,
            List<Integer> few,
            List<Integer> many,
            List<Long> longs,
            Set<String> labels,
            Map<String, Line> byName,
            Optional<Line> gift,
            TaggedFields unknown) {}

    private static Basket basket(List<String> tags) {
        Line line = new Line("tea", tags);
        return new Basket(
                new UUID(1, 2),
                Instant.EPOCH,
                BigDecimal.TEN,
                URI.create("/tea"),
                ZoneId.of("UTC"),
                OpenEnum.of(DayOfWeek.MONDAY),
                List.of(line),
                List.of(1),
                List.of(1, 2, 3, 4, 5),
                Stream.of(1L).toList(),
                Set.of("a", "b", "c"),
                Map.of("tea", line),
                Optional.of(line),
                TaggedFields.EMPTY);
    }

    @Test
    void builtAndDecodedValuesAreShared() {
        CodecSerializer<Basket> serializer = CodecSerializer.of(Basket.class);
        MessageCodec<Basket> codec = serializer.codec();
        Basket built = basket(List.of("green"));
        Basket decoded = codec.decodeWithVersion(codec.encodeWithVersion(built, 1));

        assertSame(built, serializer.copy(built));
        assertSame(decoded, serializer.copy(decoded));
    }

    @Test
    void aCopyDoesNotSeeALaterChangeOfAList() {
        List<String> tags = new ArrayList<>(List.of("green"));
        Basket copy = CodecSerializer.of(Basket.class).copy(basket(Collections.unmodifiableList(tags)));

        tags.add("black");

        assertEquals(basket(List.of("green")), copy);
    }

    public static final class CounterAdapter {
        private CounterAdapter() {}

        public static long toWire(AtomicLong counter) {
            return counter.get();
        }

        public static AtomicLong fromWire(long count) {
            return new AtomicLong(count);
        }
    }

    @KafkaEvent(byName = true)
    record Visits(
            @KafkaField(adapter = CounterAdapter.class) AtomicLong count) {}

    @Test
    void aMutableTypeWithAnAdapterIsCopied() {
        Visits visits = new Visits(new AtomicLong(7));

        Visits copy = CodecSerializer.of(Visits.class).copy(visits);
        visits.count().incrementAndGet();

        assertEquals(7, copy.count().get());
    }

    @KafkaEvent(byName = true)
    static final class Bean {
        String name = "";
    }

    @Test
    void aClassIsCopied() {
        Bean bean = new Bean();

        assertNotSame(bean, CodecSerializer.of(Bean.class).copy(bean));
    }

    // The decision depends only on Java types, so these records need no codec.

    record Nested(List<List<Line>> lists, Set<Line> set, Map<Line, Optional<Line>> map) {}

    sealed interface Shape {
        record Plain(int size) implements Shape {}

        record Tagged(Line line) implements Shape {}

        final class Counter implements Shape {}
    }

    record Drawing(Shape shape) {}

    record Tree(List<Tree> children, List<String> names) {}

    record Box<T>(T content) {}

    @SuppressWarnings("ArrayRecordComponent") // An array is what the test is about.
    record Leaves(
            byte[] bytes,
            Instant[] times,
            ByteBuffer buffer,
            Records records,
            Date date,
            Timestamp timestamp,
            Bean bean,
            BigDecimal decimal,
            TaggedFields unknown,
            Box<Bean> box,
            List<?> anything,
            List<Date> dates,
            CharSequence text) {}

    /** Its accessor hides that the list can change. */
    record Defensive(List<String> names) {
        @Override
        public List<String> names() {
            return List.copyOf(names);
        }
    }

    static Stream<Object> mutable() {
        List<String> list = new ArrayList<>(List.of("a"));
        Line line = new Line("tea", list);
        Line fixed = new Line("tea", List.of());
        return Stream.of(
                line,
                new Line("tea", Collections.unmodifiableList(list)),
                new Line("tea", list.subList(0, 1)),
                new Line("tea", list.reversed()),
                new Line("tea", Arrays.asList("a", "b")),
                new Line("tea", new ArrayList<>()),
                new Nested(List.of(List.of(fixed), List.of(fixed, line)), null, null),
                new Nested(List.of(new ArrayList<>()), null, null),
                new Nested(null, Set.of(line), null),
                new Nested(null, new HashSet<>(), null),
                new Nested(null, Collections.unmodifiableSet(new HashSet<>()), null),
                new Nested(null, null, Map.of(line, Optional.empty())),
                new Nested(null, null, Map.of(fixed, Optional.of(line))),
                new Nested(null, null, new HashMap<>()),
                new Nested(null, null, Collections.unmodifiableMap(new HashMap<>())),
                new Drawing(new Shape.Tagged(line)),
                new Drawing(new Shape.Counter()),
                new Tree(List.of(new Tree(List.of(), list)), List.of()),
                new Defensive(list));
    }

    @ParameterizedTest
    @MethodSource
    void mutable(Object value) {
        assertFalse(isShared(value));
    }

    static Stream<Object> immutable() {
        Line line = new Line("tea", Collections.singletonList("a"));
        return Stream.of(
                new Line(null, null),
                new Nested(List.of(List.of(line)), Set.of(line), Map.of(line, Optional.of(line))),
                new Nested(Collections.emptyList(), Collections.emptySet(), Collections.emptyMap()),
                new Drawing(new Shape.Plain(1)),
                new Drawing(new Shape.Tagged(line)),
                new Tree(List.of(), List.of("a")));
    }

    @ParameterizedTest
    @MethodSource
    void immutable(Object value) {
        assertTrue(isShared(value));
    }

    @Test
    @SuppressWarnings("JavaUtilDate") // A Date is what the test is about.
    void anyMutableComponentPreventsSharing() throws ReflectiveOperationException {
        List<Object> components = List.of(
                new byte[1],
                new Instant[1],
                ByteBuffer.allocate(1).asReadOnlyBuffer(),
                Records.of(new byte[1]),
                new Date(0),
                new Timestamp(0),
                new Bean(),
                new BigDecimal(1) {
                    private static final long serialVersionUID = 1L;
                },
                TaggedFields.of(new TaggedField(1, ByteBuffer.allocate(1))),
                new Box<>(new Bean()),
                List.of(new Bean()),
                List.of(new Date(0)),
                CharBuffer.allocate(1));
        var constructor = Leaves.class.getDeclaredConstructors()[0];

        assertTrue(isShared(constructor.newInstance(new Object[components.size()])));
        for (int i = 0; i < components.size(); i++) {
            Object[] arguments = new Object[components.size()];
            arguments[i] = components.get(i);
            assertFalse(isShared(constructor.newInstance(arguments)), Leaves.class.getRecordComponents()[i].getName());
        }
    }

    record Numbers(List<Integer> list, Set<String> set, Map<String, Line> map) {}

    @Test
    void kryosCopyOfADecodedCollectionCannotChangeOnceItIsShared() {
        KryoSerializer<Object> kryo = new KryoSerializer<>(Object.class, new SerializerConfigImpl());
        Basket decoded = CodecSerializer.of(Basket.class).copy(basket(new ArrayList<>()));
        Numbers numbers = new Numbers(
                copy(kryo, Int32List.of(1, 2, 3, 4, 5)), copy(kryo, decoded.labels()), copy(kryo, decoded.byName()));

        assertTrue(isShared(numbers));

        assertThrows(UnsupportedOperationException.class, () -> numbers.list().add(6));
        assertThrows(UnsupportedOperationException.class, () -> numbers.set().add("d"));
        assertThrows(UnsupportedOperationException.class, () -> numbers.map().put("d", null));
    }

    @SuppressWarnings("unchecked") // A copy has the class of its original.
    private static <T> T copy(KryoSerializer<Object> kryo, T value) {
        return (T) kryo.copy(value);
    }

    private static boolean isShared(Object value) {
        return ImmutableValues.of(value.getClass()).test(value);
    }
}

package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.decode;
import static dev.wirecord.types.Codecs.encode;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Codecs and builders use the members of a class or adapter that the processor has chosen. Every other overload throws. */
// These checks advise against the overloads and hidden fields that are tested here.
@SuppressWarnings({
    "wirecord",
    "DoNotCallSuggester",
    "HidingField",
    "InconsistentOverloads",
    "NonApiType",
    "UnusedVariable"
})
class ChosenMembersTest {

    /** The processor recognizes Jackson's annotations by their simple names. */
    @interface JsonCreator {}

    private static AssertionError notChosen() {
        return new AssertionError("the codec has called another overload");
    }

    @KafkaEvent(byName = false)
    static final class Price {
        final long cents;
        private int quantity;

        Price(Long cents) {
            this.cents = cents;
        }

        Price(double euros) {
            throw notChosen();
        }

        Price(long... parts) {
            throw notChosen();
        }

        int getQuantity() {
            return quantity;
        }

        void setQuantity(Integer quantity) {
            this.quantity = quantity;
        }

        void setQuantity(long dozens) {
            throw notChosen();
        }
    }

    @Test
    void aBoxedParameterWinsOverAWiderPrimitive() {
        Price price = decode(Price.class, 1, "00000000000000fa 00000003 00");

        assertEquals(250, price.cents);
        assertEquals(3, price.getQuantity());
    }

    @KafkaEvent(byName = false)
    record Offer(@KafkaField(nullable = "none") Price price) {}

    @Test
    void aBuilderCallsTheSameMembers() {
        assertEquals(0, new ChosenMembersTest_OfferBuilder().build().price().cents);
    }

    interface Scalable {
        default void setLimit(double ratio) {
            throw notChosen();
        }
    }

    @KafkaEvent(byName = true)
    static final class Retries implements Scalable {
        private int limit = 3;

        int getLimit() {
            return limit;
        }

        void setLimit(Integer limit) {
            this.limit = limit;
        }
    }

    @Test
    void anInheritedOverloadLosesInAnEventByName() {
        Retries retries = new Retries();
        retries.setLimit(Integer.valueOf(5));

        assertEquals(5, decode(Retries.class, 1, encode(retries, 1)).getLimit());
        assertEquals(3, decode(Retries.class, 1, "00").getLimit());
    }

    @KafkaEvent(byName = false)
    static final class Range {
        private byte from;
        private byte to;

        byte getFrom() {
            return from;
        }

        void setFrom(Byte from) {
            this.from = from;
        }

        void setFrom(int from) {
            throw notChosen();
        }

        byte getTo() {
            return to;
        }

        void setTo(byte to) {
            this.from = 0;
            this.to = to;
        }
    }

    @Test
    void restoringAFieldCallsTheSameSetter() {
        assertEquals(1, decode(Range.class, 1, "01 02 00").getFrom());
    }

    @KafkaEvent(byName = false)
    static final class Point {
        final byte x;
        final byte y;

        private Point(byte[] both) {
            this.x = both[0];
            this.y = both[1];
        }

        @JsonCreator
        static Point of(Byte x, byte y) {
            return new Point(new byte[] {x, y});
        }

        static Point of(byte radius, byte angle) {
            throw notChosen();
        }
    }

    @Test
    void aFactoryMethodWinsOverItsOverload() {
        Point point = decode(Point.class, 1, "01 02 00");

        assertEquals(1, point.x);
        assertEquals(2, point.y);
    }

    @KafkaEvent(byName = false)
    static final class Batch {
        final byte id;
        final List<String> items;

        Batch(Byte id, List<? extends String> items) {
            throw notChosen();
        }

        Batch(byte id, List<? extends String> items) {
            this.id = id;
            this.items = List.copyOf(items);
        }
    }

    @Test
    void ofTwoMatchingConstructorsTheOneWithoutABoxIsChosen() {
        assertEquals(7, decode(Batch.class, 1, "07 01 00").id);
    }

    @KafkaEvent(byName = false)
    static final class Labels {
        private final List<String> names;
        private Set<String> tags = Set.of();

        Labels(List<? extends String> names) {
            this.names = List.copyOf(names);
        }

        Labels(Collection<String> lines) {
            throw notChosen();
        }

        List<String> getNames() {
            return names;
        }

        Set<String> getTags() {
            return tags;
        }

        void setTags(Set<? extends String> tags) {
            this.tags = Set.copyOf(tags);
        }

        void setTags(Iterable<String> tags) {
            throw notChosen();
        }
    }

    @Test
    void aParameterWithAWildcardIsNotAmbiguous() {
        Labels labels = decode(Labels.class, 1, "02 0261 02 0262 00");

        assertEquals(List.of("a"), labels.getNames());
        assertEquals(Set.of("b"), labels.getTags());
    }

    @KafkaEvent(byName = false)
    static final class Cart {
        final List<String> items;
        String[] notes = {};
        Set<String> tags = Set.of();

        Cart(List<String> items) {
            this.items = items;
        }

        Cart(ArrayList<String> items) {
            throw notChosen();
        }

        Cart(Object... items) {
            throw notChosen();
        }

        void setNotes(String... notes) {
            this.notes = notes;
        }

        void setNotes(Object notes) {
            throw notChosen();
        }

        void setTags(Set<String> tags) {
            this.tags = tags;
        }

        void setTags(LinkedHashSet<String> tags) {
            throw notChosen();
        }
    }

    @Test
    void subtypesSupertypesAndVarargsLoseToTheTypeOfTheField() {
        Cart cart = decode(Cart.class, 1, "02 0261 02 0262 02 0263 00");

        assertEquals(List.of("a"), cart.items);
        assertArrayEquals(new String[] {"b"}, cart.notes);
        assertEquals(Set.of("c"), cart.tags);
    }

    static class Entity<T> {
        T id;
        byte revision;
        byte state;
        final List<String> tags = new ArrayList<>();
    }

    interface Stateful {
        byte state = 9;
    }

    abstract static class Document extends Entity<String> {
        private static final String id = "private";
    }

    @KafkaEvent(byName = false)
    static final class Invoice extends Document implements Stateful {
        static byte revision = 9;
        static final List<String> tags = new ArrayList<>();
    }

    @Test
    void anInheritedFieldIsStoredAlthoughAStaticFieldHidesIt() {
        String hex = "0261" + "01" + "02" + "020262" + "00";

        Entity<String> invoice = decode(Invoice.class, 1, hex);

        assertEquals("a", invoice.id);
        assertEquals(1, invoice.revision);
        assertEquals(2, invoice.state);
        assertEquals(List.of("b"), invoice.tags);
        assertEquals(hex, encode(invoice, 1));
        assertEquals(9, Invoice.revision);
        assertEquals(List.of(), Invoice.tags);
    }

    static final class Narrowing {
        static int toWire(Long value) {
            return Math.toIntExact(value);
        }

        static int toWire(double value) {
            throw notChosen();
        }

        static long fromWire(Integer wire) {
            return wire;
        }

        static long fromWire(long wire) {
            throw notChosen();
        }
    }

    static final class Unboxing {
        static Byte toWire(int value) {
            return (byte) value;
        }

        static Byte toWire(Number value) {
            throw notChosen();
        }

        static int fromWire(byte wire) {
            return wire;
        }

        static int fromWire(Object wire) {
            throw notChosen();
        }
    }

    static final class BothForms {
        static byte toWire(Short value) {
            throw notChosen();
        }

        static byte toWire(short value) {
            return (byte) value;
        }

        static short fromWire(Byte wire) {
            throw notChosen();
        }

        static short fromWire(byte wire) {
            return wire;
        }
    }

    @KafkaEvent(byName = false)
    record Counts(
            @KafkaField(adapter = Narrowing.class) long total,

            @KafkaField(adapter = Unboxing.class, nullable = "none")
            Integer open,

            @KafkaField(adapter = BothForms.class) short failed) {}

    @Test
    void theMethodsOfAnAdapterWinOverTheirOverloads() {
        assertBytes("00000001 02 03 00", new Counts(1, 2, (short) 3), 1);
    }
}

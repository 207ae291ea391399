package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.decode;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.invalid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.schema.Versions;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;

/** Components that are declared as {@code Collection}. */
class CollectionInterfaceTest {

    record Item(byte id) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Bag(
            Collection<Integer> numbers,
            Collection<Item> items,
            @KafkaField(tag = 0) Collection<Status> states) {}

    record Part(@KafkaField(versions = "1+") byte size) {}

    @KafkaValue
    record Wrapped(Part part) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Parts(Collection<Wrapped> parts) {}

    static class Joined {
        static String toWire(Collection<Character> letters) {
            StringBuilder text = new StringBuilder();
            letters.forEach(text::append);
            return text.toString();
        }

        static Collection<Character> fromWire(String text) {
            return text.chars().mapToObj(c -> (char) c).toList();
        }
    }

    static class Letters {
        static byte toWire(Character letter) {
            return (byte) letter.charValue();
        }

        static Character fromWire(byte wire) {
            return (char) wire;
        }
    }

    static final class Both extends Joined {
        static byte toWire(Character letter) {
            return Letters.toWire(letter);
        }

        static Character fromWire(byte wire) {
            return Letters.fromWire(wire);
        }
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Words(
            @KafkaField(adapter = Letters.class) Collection<Character> elements,
            @KafkaField(adapter = Both.class) Collection<Character> whole) {}

    @Test
    void hasTheBytesOfAListInIterationOrder() {
        String hex = "03 00000002 00000001 02 0700 01 00 02 0201";
        Bag bag = new Bag(
                new LinkedHashSet<>(List.of(2, 1)), new ArrayDeque<>(List.of(new Item((byte) 7))), Set.of(Status.PAID));
        assertEquals(hex.replace(" ", ""), encode(bag, 0));
        assertEquals(
                new Bag(List.of(2, 1), List.of(new Item((byte) 7)), List.of(Status.PAID)), decode(Bag.class, 0, hex));
    }

    @Test
    void convertedElementsDecideTheVersion() {
        ToIntFunction<Parts> version = codec(Parts.class).lowestVersionIn(Versions.ALL);
        assertEquals(0, version.applyAsInt(new Parts(Set.of(new Wrapped(new Part((byte) 0))))));
        assertEquals(1, version.applyAsInt(new Parts(Set.of(new Wrapped(new Part((byte) 1))))));
    }

    @Test
    void isEmptyByDefault() {
        assertEquals("010100", encode(new Bag(Set.of(), Set.of(), new ArrayDeque<>()), 0));
        assertEquals(new Bag(List.of(), List.of(), List.of()), new CollectionInterfaceTest_BagBuilder().build());
    }

    @Test
    void rejectsNullWithItsPath() {
        Collection<Integer> numbers = new LinkedHashSet<>(Arrays.asList(1, null));
        assertEquals(
                "numbers[1]",
                invalid(new Bag(numbers, List.of(), List.of()), 0).fieldPath().orElseThrow());
        assertEquals(
                "items[0]",
                invalid(new Bag(List.of(), Collections.singleton(null), List.of()), 0)
                        .fieldPath()
                        .orElseThrow());
        assertEquals(
                "items",
                invalid(new Bag(List.of(), null, List.of()), 0).fieldPath().orElseThrow());
    }

    @Test
    void anAdapterConvertsTheElementsUnlessItInheritsAMethodForTheWhole() {
        assertBytes("00000001 61 0001 62", new Words(List.of('a'), List.of('b')), 0);
    }
}

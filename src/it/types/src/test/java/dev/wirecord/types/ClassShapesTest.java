package dev.wirecord.types;

import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.decode;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.invalid;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.type.TaggedFields;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Final fields, creators, wildcards, generic superclasses and sealed classes, by position and by name. */
@SuppressWarnings({"wirecord", "NullAway"}) // These classes have no wire lock, and their fields start as null.
class ClassShapesTest {

    @interface JsonCreator {}

    @interface JsonProperty {
        String value();
    }

    @KafkaEvent(byName = false)
    static class Finals {
        final DayOfWeek day = DayOfWeek.MONDAY;
        private final List<String> items = new ArrayList<>(List.of("initial"));
        final Set<String> labels = new TreeSet<>();
        private final Map<String, String> tags = new TreeMap<>();
        final String type = "A";

        @KafkaField(tag = 0)
        final byte version = 2;

        List<String> getItems() {
            return items;
        }

        Map<String, String> getTags() {
            return Map.copyOf(tags);
        }

        void setTags(Map<String, String> value) {
            tags.clear();
            tags.putAll(value);
        }
    }

    @KafkaEvent(byName = true)
    record NamedFinals(Finals value) {}

    @KafkaEvent(byName = false)
    static class Cased {
        @KafkaField(name = "Other")
        byte Size;

        private byte size;

        byte getSize() {
            return size;
        }

        void setSize(byte value) {
            size = value;
        }
    }

    @Test
    void fieldsThatDifferInCaseDoNotShareAccessors() {
        Cased value = new Cased();
        value.Size = 1;
        value.setSize((byte) 2);

        MessageCodec<Cased> codec = codec(Cased.class);
        Cased copy = codec.decodeWithVersion(codec.encodeWithVersion(value, 1));

        assertEquals(1, copy.Size);
        assertEquals(2, copy.getSize());
    }

    private static final String MONDAY = "07 4d4f4e444159";

    @Test
    void restoresFinalFields() {
        Finals value = new Finals();
        value.getItems().set(0, "i");
        value.labels.add("l");
        value.setTags(Map.of("k", "v"));
        String hex = MONDAY + " 020269 02026c 02026b027600 0241 01 000102";

        assertEquals(hex.replace(" ", ""), encode(value, 1));
        for (Finals copy : List.of(
                decode(Finals.class, 1, hex),
                copy(NamedFinals.class, new NamedFinals(value)).value())) {
            assertEquals(
                    List.of(List.of("i"), Set.of("l"), Map.of("k", "v")),
                    List.of(copy.getItems(), copy.labels, copy.getTags()));
        }
    }

    @Test
    void aFinalFieldWithoutAStoredValueKeepsItsOwn() {
        Finals copy = decode(Finals.class, 1, "00 00 00 00 00 00");

        assertEquals(List.of(List.of("initial"), "A", (byte) 2), List.of(copy.getItems(), copy.type, copy.version));
    }

    @Test
    void rejectsAStoredValueThatDiffersFromAConstant() {
        Map<String, String> bytes = Map.of(
                "day",
                "07 465249444159 00 00 00 00 00",
                "type",
                "00 00 00 00 0242 00",
                "version",
                "00 00 00 00 00 01 000101");

        bytes.forEach((field, hex) -> {
            var error = malformed(Finals.class, 1, hex);
            assertEquals(field, error.fieldPath().orElseThrow());
            assertTrue(error.getMessage().contains("differs from the stored value"), error.getMessage());
        });
    }

    @KafkaEvent(byName = false)
    static final class Guarded {
        private final List<String> items = new ArrayList<>();

        List<String> getItems() {
            return Collections.unmodifiableList(items);
        }
    }

    @KafkaEvent(byName = false)
    static final class Stubborn {
        final List<String> fixed = List.of();
        final List<String> ignored = new ArrayList<>();

        void setIgnored(List<String> unused) {}
    }

    @Test
    void aFinalCollectionThatCannotBeRestoredIsAnError() {
        assertEquals("items", invalid(new Guarded(), 1).fieldPath().orElseThrow());
        assertEquals(
                "fixed",
                malformed(Stubborn.class, 1, "020261 01 00").fieldPath().orElseThrow());
        assertEquals(
                "ignored",
                malformed(Stubborn.class, 1, "01 020261 00").fieldPath().orElseThrow());
    }

    static final class Transfer {
        final String from;

        @JsonProperty("to_account")
        final String to;

        @JsonCreator
        Transfer(@JsonProperty("to_account") String target, @JsonProperty("from") String source) {
            from = source;
            to = target;
        }
    }

    static final class Amount {
        final byte cents;

        private Amount(byte cents) {
            this.cents = cents;
        }

        @JsonCreator
        static Amount of(@JsonProperty("cents") Byte value) {
            return new Amount(value);
        }
    }

    /** What Kotlin compiles from a data class with a {@code val} and a {@code var}. */
    static final class States {
        private final List<DayOfWeek> open;
        private List<? extends DayOfWeek> closed;

        States(List<? extends DayOfWeek> open) {
            this.open = List.copyOf(open);
        }

        List<DayOfWeek> getOpen() {
            return open;
        }

        List<DayOfWeek> getClosed() {
            return List.copyOf(closed);
        }

        void setClosed(List<? extends DayOfWeek> closed) {
            this.closed = closed;
        }
    }

    @KafkaEvent(byName = false)
    record Created(Transfer transfer, Amount amount, States states) {}

    @KafkaEvent(byName = true)
    record NamedCreated(Created value) {}

    @Test
    void usesCreatorsAndParametersWithWildcards() {
        String hex = "01 0261 0262 00  01 07 00  01 01 02" + MONDAY + " 00  00";

        Created value = decode(Created.class, 1, hex);

        assertEquals(hex.replace(" ", ""), encode(value, 1));
        for (Created copy :
                List.of(value, copy(NamedCreated.class, new NamedCreated(value)).value())) {
            assertEquals(
                    List.of("a", "b", (byte) 7, List.of(DayOfWeek.MONDAY), List.of()),
                    List.of(
                            copy.transfer().from,
                            copy.transfer().to,
                            copy.amount().cents,
                            copy.states().getOpen(),
                            copy.states().getClosed()));
        }
    }

    @KafkaEvent(byName = false)
    static final class Released {
        String id;

        Released() {}

        @JsonCreator
        Released(@JsonProperty("id") String text) {
            id = "created";
        }
    }

    @Test
    void aCreatorIsNotUsedIfThePlainRulesSuffice() {
        assertEquals("a", decode(Released.class, 1, "0261 00").id);
    }

    abstract static class Envelope<K, V> {
        K key;
        private List<V> values;

        List<V> getValues() {
            return values;
        }

        void setValues(List<V> values) {
            this.values = values;
        }
    }

    // The variable has the name of another one in the superclass.
    abstract static class TextEnvelope<K> extends Envelope<String, K> {}

    @KafkaEvent(byName = false)
    static final class Counts extends TextEnvelope<Byte> {}

    @KafkaEvent(byName = true)
    static final class NamedCounts extends TextEnvelope<Byte> {}

    @Test
    void aGenericSuperclassHasTheArgumentsOfItsSubclass() {
        Counts counts = decode(Counts.class, 1, "026b 0207 00");
        NamedCounts named = new NamedCounts();
        named.setValues(counts.getValues());

        assertEquals(List.of("k", List.of((byte) 7)), List.of(counts.key, counts.getValues()));
        assertEquals("026b020700", encode(counts, 1));
        assertEquals(List.of((byte) 7), copy(NamedCounts.class, named).getValues());
    }

    @KafkaEvent(byName = false)
    abstract static sealed class BaseEvent {
        byte source;
    }

    @KafkaCode(0)
    static final class Placed extends BaseEvent {
        byte count;
    }

    @KafkaUnknown
    static final class Other extends BaseEvent {
        private final TaggedFields fields;

        Other(TaggedFields fields) {
            this.fields = fields;
        }

        TaggedFields getFields() {
            return fields;
        }
    }

    @KafkaEvent(byName = false)
    record Batch(List<BaseEvent> events) {}

    @Test
    void aSealedClassHasTheBytesOfASealedInterface() {
        String placed = "01 0004 01 070900";
        String unknown = "01 0502 0100";

        Placed copy = assertInstanceOf(Placed.class, decode(BaseEvent.class, 1, placed + "00"));
        Batch batch = decode(Batch.class, 1, "03" + placed + unknown + "00");

        assertEquals(List.of((byte) 7, (byte) 9), List.of(copy.count, copy.source));
        assertEquals(
                (placed + "00").replace(" ", ""),
                HexFormat.of().formatHex(codec(BaseEvent.class).at(1).encode(copy)));
        assertInstanceOf(Other.class, batch.events().get(1));
        assertEquals(("03" + placed + unknown + "00").replace(" ", ""), encode(batch, 1));
    }

    @KafkaEvent(byName = true)
    abstract static sealed class Shipment {
        final DayOfWeek day;
        String id;

        Shipment(DayOfWeek day) {
            this.day = day;
        }

        static final class Sent extends Shipment {
            Sent() {
                super(DayOfWeek.FRIDAY);
            }
        }
    }

    @Test
    void aSealedClassByNameNeedsNoCodes() {
        Shipment sent = new Shipment.Sent();
        sent.id = "17";

        assertEquals("17", assertInstanceOf(Shipment.Sent.class, copy(Shipment.class, sent)).id);
    }

    private static <T> T copy(Class<T> type, T value) {
        return codec(type).decodeWithVersion(codec(type).encodeWithVersion(value, 1));
    }
}

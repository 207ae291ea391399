package dev.wirecord.types;

import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.invalid;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.annotation.WireType;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.explain.Explainer;
import dev.wirecord.type.ExactInstant;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Checks that every fault in a field has the same path, wherever the field is. */
class ErrorPathsTest {

    // Distinctive values and their bytes, which the tests replace to corrupt a message.
    private static final String TEXT = "zzz";
    private static final String TEXT_HEX = "047a7a7a";
    private static final String NUMBER_HEX = "7a7b";
    private static final int NUMBER = 0x7a7b;

    /** Passes its constructor with any text, but fails its conversion in both directions with "bad". */
    record Code(String text) {}

    static final class Codes {
        private Codes() {}

        static String toWire(Code code) {
            return fromWire(code.text()).text();
        }

        static Code fromWire(String text) {
            if (text.equals("bad")) {
                throw new IllegalArgumentException("bad code");
            }
            return new Code(text);
        }
    }

    @KafkaValue
    record Id(@KafkaField(adapter = Codes.class) Code code) {}

    record Item(int count, @KafkaField(versions = "1+") Id item_id) {}

    sealed interface Choice {}

    @KafkaCode(0)
    record First(
            int count,
            @KafkaField(versions = "1+", name = "Chosen") Id id) implements Choice {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Places(
            @KafkaField(versions = "1+") Id snake_case,
            @KafkaField(versions = "1+", name = "Other") Id renamed,
            @KafkaField(versions = "1+") Optional<Id> optional_id,
            @KafkaField(versions = "1+", tag = 0) Id tagged_id,
            Item nested_item,
            @KafkaField(tag = 1) Item tagged_item,
            Optional<Item> optional_item,
            List<Item> item_list,
            Set<Item> item_set,
            Map<String, Item> item_map,
            Optional<Choice> choice,
            List<Id> id_list,
            Set<Id> id_set,
            Map<Id, String> by_id,
            Map<String, Id> id_map) {}

    private static ErrorPathsTest_PlacesBuilder places() {
        return new ErrorPathsTest_PlacesBuilder();
    }

    private static Id id(String text) {
        return new Id(new Code(text));
    }

    @TestFactory
    @SuppressWarnings("NullOptional") // one of the faults
    Stream<DynamicTest> everyFaultHasThePathOfItsPlace() {
        return Stream.of(
                        field("snakeCase", id -> places().snake_case(id)),
                        field("other", id -> places().renamed(id)),
                        field("optionalId", id -> places().optional_id(id == null ? null : Optional.of(id))),
                        field("taggedId", id -> places().tagged_id(id)),
                        field("nestedItem.itemId", id -> places().nested_item(new Item(0, id))),
                        field("taggedItem.itemId", id -> places().tagged_item(new Item(0, id))),
                        field("optionalItem.itemId", id -> places().optional_item(Optional.of(new Item(0, id)))),
                        field(
                                "itemList[1].itemId",
                                id -> places().item_list(List.of(new Item(0, id("")), new Item(0, id)))),
                        field("itemSet[0].itemId", id -> places().item_set(Set.of(new Item(0, id)))),
                        field("itemMap[0].value.itemId", id -> places().item_map(Map.of("a", new Item(0, id)))),
                        field("choice.first.chosen", id -> places().choice(Optional.of(new First(0, id)))),
                        element("idList[1]", id -> places().id_list(Arrays.asList(id("a"), id))),
                        element("idSet[1]", id -> places().id_set(new LinkedHashSet<>(Arrays.asList(id("a"), id)))),
                        element("byId[1].key", id -> places().by_id(ordered(id("a"), "", id, ""))),
                        element("idMap[1].value", id -> places().id_map(ordered("b", id, "a", id("a")))))
                .flatMap(Function.identity());
    }

    private static <K, V> Map<K, V> ordered(K first, V firstValue, K second, V secondValue) {
        Map<K, V> map = new LinkedHashMap<>();
        map.put(first, firstValue);
        map.put(second, secondValue);
        return map;
    }

    private static Stream<DynamicTest> field(String path, Function<Id, ErrorPathsTest_PlacesBuilder> place) {
        return Stream.concat(
                element(path, place),
                Stream.of(fault(
                        path,
                        "not in this version",
                        () -> unsupported(place.apply(id(TEXT)).build()))));
    }

    private static Stream<DynamicTest> element(String path, Function<Id, ErrorPathsTest_PlacesBuilder> place) {
        Function<Id, Optional<String>> write =
                id -> invalid(place.apply(id).build(), 1).fieldPath();
        String hex = encode(place.apply(id(TEXT)).build(), 1);
        return Stream.of(
                fault(path, "null", () -> write.apply(null)),
                fault(path, "null in a wrapper", () -> write.apply(new Id(null))),
                fault(path, "too long", () -> write.apply(id("z".repeat(40_000)))),
                fault(path, "rejected on write", () -> write.apply(id("bad"))),
                fault(
                        path,
                        "rejected on read",
                        () -> malformed(Places.class, 1, hex.replace(TEXT_HEX, "04626164"))
                                .fieldPath()),
                fault(path, "malformed", () -> malformedPath(Places.class, hex.replace(TEXT_HEX, "7f7a7a7a"))));
    }

    private static DynamicTest fault(String path, String fault, Supplier<Optional<String>> actual) {
        return dynamicTest(path + ": " + fault, () -> assertEquals(Optional.of(path), actual.get(), fault));
    }

    private static Optional<String> unsupported(Object message) {
        return assertThrows(UnsupportedVersionException.class, () -> encode(message, 0))
                .fieldPath();
    }

    /** Returns the codec's path, and checks that the explainer reports the same. */
    private static Optional<String> malformedPath(Class<?> type, String hex) {
        Optional<String> path = malformed(type, 1, hex).fieldPath();
        assertEquals(
                path.orElseThrow(),
                new Explainer(Codecs.REGISTRY)
                        .body(codec(type).schema(), 1, HexFormat.of().parseHex(hex))
                        .failure()
                        .path());
        return path;
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Values(
            @KafkaField(versions = "1+", nullable = "1+", type = WireType.UINT16)
            Integer boxed_port,

            @KafkaField(versions = "1+", type = WireType.UINT16)
            OptionalInt optional_port,

            @KafkaField(versions = "1+") BigDecimal net_total,
            List<BigDecimal> prices,

            @KafkaField(versions = "1+", adapter = ExactInstant.class)
            Instant paid_at,

            Map<String, Short> counts,
            Map<String, Boolean> flags) {}

    private static ErrorPathsTest_ValuesBuilder values() {
        return new ErrorPathsTest_ValuesBuilder();
    }

    @TestFactory
    Stream<DynamicTest> aPathOmitsTheFieldsThatEncodeOneValue() {
        BigDecimal valid = BigDecimal.valueOf(NUMBER);
        BigDecimal invalid = BigDecimal.valueOf(1, 20_000);
        return Stream.of(
                        value("boxedPort", values().boxed_port(NUMBER), values().boxed_port(-1)),
                        value(
                                "optionalPort",
                                values().optional_port(OptionalInt.of(NUMBER)),
                                values().optional_port(OptionalInt.of(-1))),
                        value("netTotal", values().net_total(valid), values().net_total(invalid)),
                        value("prices[0]", values().prices(List.of(valid)), values().prices(List.of(invalid))),
                        value("paidAt", values().paid_at(Instant.ofEpochSecond(0, NUMBER)), values().paid_at(null)))
                .flatMap(Function.identity());
    }

    private static Stream<DynamicTest> value(
            String path, ErrorPathsTest_ValuesBuilder valid, ErrorPathsTest_ValuesBuilder invalid) {
        String hex = encode(valid.build(), 1);
        int end = hex.indexOf(NUMBER_HEX) + NUMBER_HEX.length();
        return Stream.of(
                fault(path, "invalid", () -> invalid(invalid.build(), 1).fieldPath()),
                fault(path, "truncated", () -> malformedPath(Values.class, hex.substring(0, end - 2))),
                fault(path, "truncated tag section", () -> malformedPath(Values.class, hex.substring(0, end))));
    }

    @Test
    void aNullNumberInAMapHasTheIndexOfItsSortedEntry() {
        assertEquals(
                Optional.of("counts[1].value"),
                invalid(values().counts(ordered("b", null, "a", (short) 0)).build(), 1)
                        .fieldPath());
        assertEquals(
                Optional.of("flags[0].value"),
                invalid(values().flags(ordered("b", false, "a", null)).build(), 1)
                        .fieldPath());
    }

    @KafkaMessage(type = MessageType.DATA, versions = "1", flexible = "0+")
    record Poll(Choice choice, TaggedFields others) {}

    @KafkaMessage(type = MessageType.DATA, versions = "1", flexible = "0+")
    record Ballot(@KafkaField(tag = 0) int weight, TaggedFields others) {}

    @Test
    void aSealedValueHasOnePath() {
        assertEquals(
                Optional.of("choice"),
                invalid(new Poll(null, TaggedFields.EMPTY), 1).fieldPath());
        assertEquals(Optional.of("choice"), malformed(Poll.class, 1, "00 00").fieldPath());
        assertEquals(Optional.of("choice"), malformedPath(Poll.class, "ff"));
    }

    @Test
    void unknownTaggedFieldsHaveOnePath() {
        Choice choice = new First(0, id(""));
        String hex = encode(new Poll(choice, TaggedFields.EMPTY), 1);

        assertEquals(
                Optional.of("taggedFields"),
                invalid(new Ballot(0, TaggedFields.of(TaggedField.of(0))), 1).fieldPath());
        assertEquals(Optional.of("taggedFields"), malformedPath(Poll.class, hex.substring(0, hex.length() - 2)));
    }
}

package dev.wirecord.processor.javatypes;

import static dev.wirecord.processor.javatypes.Snippets.compile;
import static dev.wirecord.processor.javatypes.Snippets.roundTrip;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The largest enums and sealed interfaces stay within the limits of a class file. */
@Tag("slow")
class LargeTypesTest {

    @Test
    void anEnumListsTheCodesThatFit() {
        String constants = IntStream.range(0, 3000)
                .mapToObj(i -> "@KafkaCode(" + 7 * i + ") A_RATHER_LONG_NAME_" + i)
                .collect(Collectors.joining(","));
        MessageSchema schema = roundTrip(compile(
                "Part part",
                "/** @param kind " + "x".repeat(65_000) + " */ record Part(Kind kind) {}"
                        + "@KafkaEnum(type = short.class) enum Kind {" + constants + "}"));
        Map<Integer, String> names = FieldHints.enumNames(
                ((StructSchema) schema.fields().get(0).type()).fields().get(0));
        assertTrue(names.size() > 1000);
        names.forEach((code, name) -> assertEquals("A_RATHER_LONG_NAME_" + code / 7, name));
    }

    @Test
    void anEnumWithoutCodesSplitsItsLookup() {
        roundTrip(compile(
                "List<Kind> kinds, OpenEnum<Kind> open",
                IntStream.range(0, 3000)
                        .mapToObj(i -> "A_RATHER_LONG_NAME_" + i)
                        .collect(Collectors.joining(",", "enum Kind {", "}"))));
    }

    @Test
    void aSealedInterfaceWithTheMaximumNumberOfRecords() {
        roundTrip(compile(
                "S s",
                IntStream.range(0, 253)
                        .mapToObj("@KafkaCode(%1$d) record C%1$d() implements S {}"::formatted)
                        .collect(Collectors.joining("\n", "sealed interface S {}", ""))));
    }
}

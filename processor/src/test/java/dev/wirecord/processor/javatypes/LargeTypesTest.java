package dev.wirecord.processor.javatypes;

import static dev.wirecord.processor.javatypes.Snippets.compile;
import static dev.wirecord.processor.javatypes.Snippets.roundTrip;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.Compilation;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import dev.wirecord.processor.fixture.Sources;
import dev.wirecord.processor.fixture.Values;
import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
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
    void aSealedInterfaceWithTheMaximumNumberOfRecords() throws IOException {
        // Each field has its own name, so that the cases share few constants.
        String components = Snippets.each(
                "UUID Instant String long String BigDecimal String int boolean Optional<String> LocalDate List<String>"
                        + " String Long String",
                "%s c#f%d, ");
        Compilation compilation = Compilations.compile(Sources.source(
                "org.example.M",
                TypeCase.IMPORTS + "@KafkaEvent(byName = true) @SuppressWarnings(\"wirecord\") "
                        + sealed("M", components + "TaggedFields rest")));

        List<FieldSchema> cases =
                roundTrip(compilation).fields().get(0).struct().fields();

        assertEquals(253, cases.size());
        cases.forEach(each -> assertEquals(15, each.struct().fields().size()));
        // Classes and wider records need more constants than this event, but would take minutes to compile.
        for (JavaFileObject file : compilation.generatedFiles()) {
            if (file.getKind() == JavaFileObject.Kind.CLASS) {
                assertTrue(constantPoolCount(file) < 65_535 / 3, file.getName());
            }
        }
    }

    @Test
    void manyFieldsOfTheLargestSealedInterface() {
        Compilation compilation = compile(
                Snippets.each("a b c d e f g h i j k", "S %s, ") + "S last",
                sealed("S", "String text, @KafkaField(versions = \"1+\") int added"));
        roundTrip(compilation);
        assertVersionsAndPath(CompiledCode.of(compilation).codec("M"));
    }

    private static <T> void assertVersionsAndPath(MessageCodec<T> codec) {
        assertEquals(0, codec.lowestVersionIn(Versions.ALL).applyAsInt(message(codec, 0)));
        assertEquals(1, codec.lowestVersionIn(Versions.ALL).applyAsInt(message(codec, 7)));
        assertEquals(
                Optional.of("last.c252.added"),
                assertThrows(
                                UnsupportedVersionException.class,
                                () -> codec.at(0).encode(message(codec, 7)))
                        .fieldPath());
    }

    /** Returns a message in which only the last field has a value for version 1. */
    private static <T> T message(MessageCodec<T> codec, int added) {
        return codec.recordType().cast(Values.record(codec.recordType(), field -> {
            Class<?> type = Stream.of(field.getType().getPermittedSubclasses())
                    .filter(each -> each.getSimpleName().equals("C252"))
                    .findFirst()
                    .orElseThrow();
            int value = field.getName().equals("last") ? added : 0;
            return Values.record(type, component -> component.getType() == int.class ? value : "");
        }));
    }

    /** Declares a sealed interface with 253 records. A {@code #} in their components stands for the code. */
    private static String sealed(String name, String components) {
        String record = "@KafkaCode(#) record C#(" + components + ") implements " + name + " {}";
        return IntStream.range(0, 253)
                .mapToObj(code -> record.replace("#", String.valueOf(code)))
                .collect(Collectors.joining("\n", "sealed interface " + name + " {", "}"));
    }

    private static int constantPoolCount(JavaFileObject classFile) throws IOException {
        try (DataInputStream in = new DataInputStream(classFile.openInputStream())) {
            in.skipNBytes(8); // magic number and version
            return in.readUnsignedShort();
        }
    }
}

package dev.wirecord.processor.javatypes;

import static dev.wirecord.processor.javatypes.Snippets.compile;
import static dev.wirecord.processor.javatypes.Snippets.compileAs;
import static dev.wirecord.processor.javatypes.Snippets.each;
import static dev.wirecord.processor.javatypes.Snippets.roundTrip;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.processor.fixture.Sources;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The program's names never clash with those that conversions add to generated code and schemas. */
class NameClashesTest {

    private static final String COMPONENTS = """
            E e, BigDecimal d, java.util.Map<E, W> lines, java.util.Optional<java.time.Instant> t, S s,
            @KafkaField(tag = 0) W w, java.util.Set<java.lang.Float> f, @KafkaField(adapter = A.class) URI u
            """;

    private static final String TYPES = """
            enum E { @KafkaCode(0) A }
            @KafkaValue record W(String v) {}
            sealed interface S { @KafkaCode(0) record C() implements S {} }
            interface A {
                static String toWire(URI value) { return value.toString(); }
                static URI fromWire(String wire) throws Exception { return new URI(wire); }
            }
            """;

    @ParameterizedTest
    @CsvSource({"M, record %s(int a) {}", "M, enum %s { @KafkaCode(0) A }", "org.example.M, enum %s { @KafkaCode(0) A }"
    })
    void typeNames(String message, String declaration) {
        String names =
                "Decimal DecimalStruct Conversions Optional Objects Map Set LinesEntry LinesEntryStruct Value Wire Instant";
        roundTrip(compileAs(message, COMPONENTS + each(names, ", %s x%d"), TYPES + each(names, declaration)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"RuntimeException", "Throwable", "Float", "IllegalArgumentException", "IllegalStateException"})
    void classesThatShadowJavaLang(String name) {
        roundTrip(compile(COMPONENTS, TYPES + "class " + name + " {}"));
    }

    @Test
    void componentNames() {
        String names =
                "value wire key entry element count message wireValue initialW Conversions Optional Objects Map List Collections TaggedFields Decimal LinesEntry";
        roundTrip(compile(COMPONENTS + each(names, ", W %s") + ", @KafkaField(tag = 1) Set<E> last", TYPES));
    }

    @Test
    void equalNamesInTwoStructs() {
        roundTrip(compile("X.Kind a, Y.Kind b, X x, Y y, X.Shape c, Y.Shape d", each("X Y", """
                record %1$s(Map<Kind, Long> lines) {
                    enum Kind { @KafkaCode(%2$d) A }
                    sealed interface Shape {}
                    @KafkaCode(0) record Of%1$s() implements Shape {}
                }
                """)));
    }

    @Test
    void aComponentNamedLikeAPackage() {
        String kind = "enum Kind { @KafkaCode(0) A }";
        roundTrip(compile("Kind org, org.other.Kind other", kind, Sources.source("org.other.Kind", "public " + kind)));
    }

    @Test
    void dollarSignsAndNonAsciiLetters() {
        roundTrip(compile("@KafkaField(name = \"A\") Map<É$, V$L> é$, 支払 b", """
                enum É$ { @KafkaCode(0) $L, @KafkaCode(1) Ä }
                @KafkaValue record V$L(String $v) {}
                sealed interface 支払 {}
                @KafkaCode(0) record 現金() implements 支払 {}
                @KafkaCode(1) record C$N() implements 支払 {}
                """));
    }

    @Test
    void structsAvoidTheClassesOfKafkasGenerator() {
        String names = "Message Type Field MData";
        MessageSchema schema = roundTrip(compile(
                each(names, "%s x%d, ") + "Map<Long, LinesEntryCollection> lines",
                each(names, "sealed interface %1$s {} @KafkaCode(0) record C%2$d() implements %1$s {}")
                        + "record LinesEntryCollection() {}"));
        String json = SchemaPrinter.print(schema);
        Stream.of("Message2", "Type2", "Field2", "MData2", "[]LinesEntry2")
                .forEach(type -> assertTrue(json.contains('"' + type + '"'), json));
    }

    @Test
    void casesAvoidTheMethodsOfKafkasGenerator() {
        String names =
                "Default Duplicate HashCode ToString UnknownTaggedFields LowestSupportedVersion HighestSupportedVersion";
        MessageSchema schema = roundTrip(compile(
                "S s", "sealed interface S {}" + each(names, "@KafkaCode(%2$d) record %1$s() implements S {}")));
        StructSchema cases = (StructSchema) schema.fields().get(0).type();
        assertEquals(
                each(names, "%sCase"),
                cases.fields().stream().map(FieldSchema::name).collect(Collectors.joining()));
    }
}

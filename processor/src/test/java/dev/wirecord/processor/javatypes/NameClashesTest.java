package dev.wirecord.processor.javatypes;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static dev.wirecord.processor.javatypes.Snippets.compile;
import static dev.wirecord.processor.javatypes.Snippets.compileAs;
import static dev.wirecord.processor.javatypes.Snippets.each;
import static dev.wirecord.processor.javatypes.Snippets.roundTrip;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.Compilation;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import dev.wirecord.processor.fixture.Sources;
import dev.wirecord.processor.fixture.Values;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The program's names never clash with those that conversions add to generated code and schemas. */
@Tag("slow")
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

    @ParameterizedTest
    @ValueSource(strings = {"value", "order", "in.acme", "original"})
    void aMessageInAPackageNamedLikeAVariable(String name) {
        // The nested DecimalStruct of the codec makes it qualify the enum.
        roundTrip(compileAs(
                name + ".M",
                "BigDecimal d, List<DecimalStruct> order, DecimalStruct original",
                "enum DecimalStruct { @KafkaCode(0) A }"));
    }

    @Test
    void aVariableNamedLikeAnAdapterOrALowerCaseRecord() {
        roundTrip(compile("@KafkaField(adapter = value.class) URI u, part part, int partBuilder", """
                record part(int id) {
                    static int id(int other) { return other; }
                }
                interface value {
                    static String toWire(URI uri) { return uri.toString(); }
                    static URI fromWire(String text) { return URI.create(text); }
                }
                """));
    }

    @ParameterizedTest
    @ValueSource(strings = {"org.example.M", "M"})
    void anAccessorIsNotTakenForAStaticMethod(String className) {
        roundTrip(compileAs(className, "message values", "enum message { @KafkaCode(0) A }"));
    }

    @Test
    void theLengthOfAnArrayIsNotTakenForAConstant() {
        roundTrip(compile("List<value> list", "enum value { @KafkaCode(0) length }"));
    }

    @Test
    void helperMethodsAvoidInheritedMethodsAndEachOther() {
        roundTrip(compile(
                "java.util.Optional<java.nio.ByteBuffer> withVersion, EncodeKind kindToWire",
                "enum EncodeKind { @KafkaCode(0) A }"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"part", "Größe", "A$B"})
    void errorsHaveTheFieldPathInAnyStruct(String name) {
        CompiledCode code = CompiledCode.of(compile(name + " outer", "record " + name + "(String inner) {}"));
        assertEquals("outer.inner", pathOfNull(code.codec("M")));
    }

    private static <T> String pathOfNull(MessageCodec<T> codec) {
        T message = codec.recordType()
                .cast(Values.record(codec.recordType(), outer -> Values.record(outer.getType(), inner -> null)));
        return assertThrows(InvalidValueException.class, () -> codec.at(0).encode(message))
                .fieldPath()
                .orElseThrow();
    }

    @Test
    void providerReachesPackagesNamedLikeItsVariables() {
        Compilation compilation = Compilations.compile(
                Sources.message("a.M", "int a"), Sources.message("index.M", "int b"), Sources.message("ENTRIES.M", ""));
        assertEquals(
                List.of("ENTRIES.M", "a.M", "index.M"),
                CompiledCode.of(compilation).codecs().stream()
                        .map(codec -> codec.recordType().getName())
                        .toList());
    }

    @Test
    void structNamesThatDifferOnlyInCaseOrUnderscores() {
        String names = "Url URL url U_rl UrlArray ArrayOfUrl UrlArrayOf FooBar Foo_Bar";
        roundTrip(compile(
                each(names, "@KafkaField(tag = %2$d) S%2$d s%2$d, List<S%2$d> l%2$d, ") + "int last",
                each(names, "@KafkaStruct(name = \"%s\") record S%d(@KafkaField(versions = \"1+\") int a) {}")));
    }

    @Test
    void componentNamesThatDifferOnlyInCase() {
        roundTrip(compile("""
                @KafkaField(tag = 0, nullable = "0+") P part,
                @KafkaField(tag = 1, nullable = "0+", name = "Other") P Part,
                int hasPart
                """, "record P(int a) {}"));
    }

    @Test
    void compositeKeysNamedLikeWhatTheIndexUses() {
        String keys = each("ListIndex dev compareKeys one other order", "@KafkaField(mapKey = true) int %s, ");
        roundTrip(compileAs(
                "M",
                "List<Key> keys, List<Row> rows",
                "record Key(" + keys + "int a) {} record Row(" + keys + "@KafkaField(mapKey = true) Key_ k) {}"
                        + "enum Key_ { @KafkaCode(0) A }"));
    }

    @Test
    void settersWithTheSignatureOfFromOrEquals() {
        Compilation compilation = compile("""
                @KafkaField(adapter = Self.class, nullable = "0+", defaultValue = "null") M from,
                @KafkaField(adapter = Any.class) Object equals
                """, """
                interface Self {
                    static String toWire(M value) { return ""; }
                    static M fromWire(String wire) { return new M(null, wire); }
                }
                interface Any {
                    static String toWire(Object value) { return value.toString(); }
                    static Object fromWire(String wire) { return wire; }
                }
                """);
        assertThat(compilation)
                .generatedSourceFile("org.example.MBuilder")
                .contentsAsUtf8String()
                .containsMatch("(?s)MBuilder from_0\\(M from\\).*MBuilder equals_1\\(Object equals\\)");
    }

    @Test
    void anEnumInTheUnnamedPackageCannotBeNamedLikeTheCodecsField() {
        assertThat(compileAs("M", "INSTANCE i", "enum INSTANCE { @KafkaCode(0) A }"))
                .hadErrorContaining("[NameObscured] Generated code must refer to INSTANCE.A, but the generated field"
                        + " INSTANCE obscures the first part of that name. Rename the type or the package.");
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

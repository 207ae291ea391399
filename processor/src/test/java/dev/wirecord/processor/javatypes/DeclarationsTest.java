package dev.wirecord.processor.javatypes;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static dev.wirecord.processor.javatypes.Snippets.compile;
import static dev.wirecord.processor.javatypes.Snippets.roundTrip;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.testing.compile.Compilation;
import dev.wirecord.processor.fixture.Sources;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An unusual declaration either works, or gets one error whose advice fixes it. */
class DeclarationsTest {

    /** {@code [before~after]} is the edit that follows the advice. */
    private static final String EDIT = "\\[([^\\[~]*)~([^]]*)]";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            K k | enum K { @Deprecated(forRemoval = true) @KafkaCode(0) A { void f() {} }, @KafkaCode(1) value; void f() {} }
            @KafkaField(adapter = A.class) URI u | interface A { @Deprecated static String toWire(URI u) { return "" + u; } static URI fromWire(String s) { return URI.create(s); } }
            R r | @Deprecated enum K { A } @SuppressWarnings("deprecation") record R(@KafkaField(adapter = R.class) Set<K> k) { static boolean toWire(Set<K> k) { return k.isEmpty(); } static Set<K> fromWire(boolean b) { return b ? Set.of() : Set.of(K.A); } }
            @KafkaField(adapter = A.class, tag = 0) int i | interface A { static OptionalInt toWire(int i) { return OptionalInt.of(i); } static int fromWire(OptionalInt w) { return w.orElse(0); } }
            @KafkaField(absent = "-2") Optional<KafkaError> e | ''
            @KafkaField(type = WireType.UINT16) Optional<Port> a, @KafkaField(type = WireType.UINT16) Set<Port> b | @KafkaValue record Port(int v) { Port { v &= 0xffff; } }
            R r, List<R> l | @KafkaStruct(common = true, versions = "0") record R(Map<Long, BigDecimal> m, @KafkaField(versions = "0") OptionalInt o) {}
            S s, T t | sealed interface S {} sealed interface T {} @KafkaCode(0) record R(int a) implements S, T {}
            """)
    void works(String components, String types) {
        roundTrip(compile(components, types));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Optional<Integer> if it can be absent, and remove `nullable`. | [@KafkaField(nullable = "1+") Integer~Optional<Integer>] i | ''
            also change its type to Optional<Integer>. | [@KafkaField(nullable = "0+") int~Optional<Integer>] i | ''
            Optional<Character>. | @KafkaField(adapter = A.class[, nullable = "0+"~]) [char~Optional<Character>] c | interface A { static int toWire(char c) { return c; } static char fromWire(int i) { return (char) i; } }
            does not fit the enum code -1. | @KafkaField(type = WireType.UINT16) K k | @KafkaEnum(type = int.class) enum K { @KafkaCode([-1~65535]) A }
            an int32 is a number from | @KafkaField(defaultValue = "[99999999999~9]") V v | @KafkaValue record V(int v) {}
            S contains itself through s | S a | sealed interface S {} @KafkaCode(0) record P([S s~]) implements S {} @KafkaCode(1) record Q() implements S {}
            V contains itself through v | [V v~] | [@KafkaValue record V(Optional<V> v) {}~]
            R contains itself through u | R r | record R([@KafkaField(adapter = R.class) URI u~]) { static R toWire(URI u) { return null; } static URI fromWire(R r) { return null; } }
            Remove `private` from P. | S s | sealed interface S {} class O { @KafkaCode(0) [private~] record P() implements S {} }
            Remove `private` from P. | R r | record R(@KafkaField(adapter = R.class) Deque<? extends R.P[]> p) { [private~] static class P {} static int toWire(Deque<? extends P[]> p) { return 0; } static Deque<? extends P[]> fromWire(int i) { return null; } }
            """)
    void adviceWorksInOneStep(String text, String components, String types) {
        assertOneError(text, compile(components.replaceAll(EDIT, "$1"), types.replaceAll(EDIT, "$1")));
        assertThat(compile(components.replaceAll(EDIT, "$2"), types.replaceAll(EDIT, "$2")))
                .succeededWithoutWarnings();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            public record Open(Part part) {}             | record Part() {}
            @KafkaValue public record Open(Part part) {} | record Part() {}
            public sealed interface Open permits Part {} | @KafkaCode(0) record Part() implements Open {}
            """)
    void aPackagePrivateRecordBehindAPublicType(String open, String part) {
        JavaFileObject source = Sources.source("org.other.Open", open);
        assertOneError(
                "Make Part public.", compile("org.other.Open a", "", source, Sources.source("org.other.Part", part)));
        roundTrip(compile("org.other.Open a", "", source, Sources.source("org.other.Part", "public " + part)));
    }

    @Test
    void aConvertedTaggedFieldIsNotExportedAsZeroCopy() {
        MessageSchema schema =
                roundTrip(compile("Optional<ByteBuffer> a, @KafkaField(tag = 0) Optional<ByteBuffer> b", ""));
        assertEquals(
                List.of(true, false),
                schema.fields().stream().map(FieldSchema::zeroCopy).toList());
    }

    private static void assertOneError(String text, Compilation compilation) {
        assertThat(compilation).hadErrorCount(1);
        assertThat(compilation).hadErrorContaining(text);
    }
}

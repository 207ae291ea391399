package dev.wirecord.processor.problem;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.testing.compile.Compilation;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.Sources;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A diagnostic about a type names its replacement, and does not advise an adapter that the record already names. */
class AdapterHintsTest {

    @Test
    void aListedAdapterWithoutStaticMethodsIsNamed() {
        Compilation compilation = Compilations.compile(Sources.source("org.example.Order", """
                @KafkaEvent(byName = false, adapters = Order.Millis.class)
                record Order(java.util.List<java.util.Date> placed, java.util.Locale locale) {
                    static class Millis {
                        long toWire(java.util.Date date) { return date.getTime(); }
                    }
                }
                """));
        assertThat(compilation)
                .hadErrorContaining("Millis is in `adapters`, but has a toWire(Date) that is not static.\n"
                        + "  Give it `static W toWire(Date)` and `static Date fromWire(W)`");
        assertThat(compilation).hadErrorContaining("a class X with `static W toWire(Locale)`");
    }

    @Test
    void aSecondAdapterResolvesFromWireMethodsWithOneErasure() {
        String source = """
                import java.util.*;
                @KafkaEvent(byName = false, adapters = {%s})
                record Order(Locale locale, BitSet flags) {
                    interface First {
                        static List<String> toWire(Locale locale) { return List.of(locale.toLanguageTag()); }
                        static Locale fromWire(List<String> wire) { return Locale.forLanguageTag(wire.get(0)); }
                        %s
                        static List<Integer> toWire(BitSet flags) { return flags.stream().boxed().toList(); }
                    }
                }
                """;
        String advised = "static BitSet fromWire(List<Integer> wire)";

        assertThat(Compilations.compile(Sources.source("org.example.Order", source.formatted("Order.First.class", ""))))
                .hadErrorContaining("Move toWire(BitSet) to a second adapter, declare `" + advised + "` there");
        String moved = source.formatted(
                "Order.First.class, Order.Second.class",
                "} interface Second { " + advised + " { return new BitSet(); }");
        assertThat(Compilations.compile(Sources.source("org.example.Order", moved)))
                .succeeded();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Object", "java.util.List<Object>", "java.util.Map<String, Object>"})
    void freeFormJsonByNameNamesItsDependency(String type) {
        Compilation compilation = Compilations.compile(Sources.source(
                "org.example.Order", "@KafkaEvent(byName = true) record Order(" + type + " details) {}"));
        assertThat(compilation).hadErrorCount(1);
        assertThat(compilation).hadErrorContaining("add the dependency dev.wirecord:wirecord-json");
    }

    @ParameterizedTest
    @CsvSource({
        "Uuid, java.util.UUID",
        "record.MemoryRecords, dev.wirecord.record.Records",
        "record.internal.MemoryRecords, dev.wirecord.record.Records",
        "record.internal.BaseRecords, dev.wirecord.record.Records"
    })
    void aTypeOfKafkaClientsNamesItsReplacement(String name, String replacement) {
        String type = "org.apache.kafka.common." + name;
        Compilation compilation = Compilations.compile(
                Sources.source(type, "public class " + type.substring(type.lastIndexOf('.') + 1) + " {}"),
                Sources.message("org.example.Order", type + " value"));
        assertThat(compilation).hadErrorContaining("has no Kafka encoding. Use " + replacement + ".");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @KafkaMessage(type = MessageType.DATA, versions = "0") | ''                                       | true
            @KafkaMessage(type = MessageType.DATA, versions = "0") | @KafkaField(adapter = Result.Code.class) | false
            @KafkaMessage(type = MessageType.DATA, versions = "0") | @SuppressWarnings("wirecord")            | false
            @KafkaEvent(byName = false)                            | ''                                       | false
            """)
    void anEnumOfKafkaClientsGetsANoteOnlyAsAStringInAMessage(String message, String field, boolean hasNote) {
        Compilation compilation = Compilations.compile(
                Sources.source("org.apache.kafka.common.protocol.Errors", "public enum Errors { NONE }"),
                Sources.source("org.example.Result", """
                        import org.apache.kafka.common.protocol.Errors;
                        %s record Result(%s Errors error) {
                            static class Code {
                                static short toWire(Errors error) { return 0; }
                                static Errors fromWire(short code) { return Errors.NONE; }
                            }
                        }
                        """.formatted(message, field)));
        assertThat(compilation).succeeded();
        assertEquals(hasNote, compilation.notes().toString().contains("[EnumFromKafka]"));
    }
}

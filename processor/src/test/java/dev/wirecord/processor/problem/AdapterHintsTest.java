package dev.wirecord.processor.problem;

import static com.google.testing.compile.CompilationSubject.assertThat;

import com.google.testing.compile.Compilation;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.Sources;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An error about a type does not advise an adapter that the record already names. */
class AdapterHintsTest {

    @Test
    void aListedAdapterWithoutStaticMethodsIsNamed() {
        Compilation compilation = Compilations.compile(Sources.source("org.example.Order", """
                @KafkaEvent(adapters = Order.Millis.class)
                record Order(java.util.List<java.util.Date> placed, java.util.Locale locale) {
                    static class Millis {
                        long toWire(java.util.Date date) { return date.getTime(); }
                    }
                }
                """));
        assertThat(compilation)
                .hadErrorContaining("Millis is in `adapters`, but has a toWire(Date) that is not static."
                        + " Give it `static W toWire(Date)` and `static Date fromWire(W)`");
        assertThat(compilation).hadErrorContaining("a class X with `static W toWire(Locale)`");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Object", "java.util.List<Object>", "java.util.Map<String, Object>"})
    void freeFormJsonByNameNamesItsDependency(String type) {
        Compilation compilation = Compilations.compile(Sources.source(
                "org.example.Order", "@KafkaEvent(byName = true) record Order(" + type + " details) {}"));
        assertThat(compilation).hadErrorCount(1);
        assertThat(compilation).hadErrorContaining("add the dependency dev.wirecord:wirecord-json");
    }
}

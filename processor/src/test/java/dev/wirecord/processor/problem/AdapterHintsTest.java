package dev.wirecord.processor.problem;

import static com.google.testing.compile.CompilationSubject.assertThat;

import com.google.testing.compile.Compilation;
import com.google.testing.compile.JavaFileObjects;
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
    @ValueSource(
            strings = {
                "@KafkaEvent(adapters = dev.wirecord.json.AsJson.class) record Order(%s details) {}",
                "@KafkaEvent record Order(@KafkaField(adapter = dev.wirecord.json.AsJson.class) %s details) {}"
            })
    void theNodeOfJackson3IsToldFromThatOfJackson2(String declaration) {
        Compilation compilation = Compilations.compile(
                Sources.source("org.example.Order", declaration.formatted("tools.jackson.databind.JsonNode")),
                JavaFileObjects.forSourceString(
                        "tools.jackson.databind.JsonNode",
                        "package tools.jackson.databind; public abstract class JsonNode {}"),
                JavaFileObjects.forSourceString(
                        "dev.wirecord.json.AsJson", "package dev.wirecord.json; public class AsJson {}"));
        assertThat(compilation).hadErrorCount(1);
        assertThat(compilation).hadErrorContaining("AsJson takes only the JsonNode of Jackson 2");
    }
}

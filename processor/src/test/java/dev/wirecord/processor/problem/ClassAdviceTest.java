package dev.wirecord.processor.problem;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.testing.compile.Compilation;
import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.Sources;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The advice for classes that depends on Lombok or on sealing. The sources have the members that Lombok would add. */
class ClassAdviceTest {

    private static final String LIST_LOMBOK = "list Lombok with the annotation processors";

    @Test
    void advisesListingLombokIfItHasNotRun() {
        assertThat(compile("@KafkaEvent(byName = false) @lombok.Value class Order { private String id; }"))
                .hadErrorContaining(LIST_LOMBOK);
    }

    @Test
    void doesNotAdviseRemovingTheFinalThatLombokHasAdded() {
        Compilation compilation = compile("""
                @KafkaEvent(byName = false) @lombok.Value class Order {
                    private final long created = System.nanoTime();
                    @lombok.Generated public long getCreated() { return created; }
                }
                """);

        assertThat(compilation).hadErrorContaining("Write Lombok's `@NonFinal` on it and add the setter");
        assertFalse(compilation.errors().toString().contains(LIST_LOMBOK));
    }

    @Test
    void advisesSealingTheAbstractClassOfAField() {
        assertThat(compile("@KafkaEvent(byName = false) record Order(Base base) {} abstract class Base {}"))
                .hadErrorContaining("Or, in an event, declare Base `sealed`");
    }

    @Test
    void theAdvisedFallbackOfASealedClassCompiles() {
        String event =
                "@KafkaEvent(byName = false) abstract sealed class Order { @KafkaCode(0) static final class Placed extends Order {} %s }";
        String note = compile(event.formatted("")).notes().toString();
        String fallback = note.replaceFirst("(?s).*Add `(@KafkaUnknown[^`]*)`.*", "$1")
                .replace("TaggedFields", "dev.wirecord.type.TaggedFields");

        Compilation advised = compile(event.formatted(fallback));

        assertThat(advised).succeeded();
        assertFalse(advised.notes().toString().contains("EventWithoutFallback"));
    }

    /** OpenAPI generators put an underscore before a name that Java does not allow. */
    @ParameterizedTest
    @CsvSource({
        "default, Default, ''",
        "null, Null, ''",
        // Kafka does not allow this name either, so the next error asks for a schema name.
        "2xx, 2xx, @KafkaField(name = \"Successes\")"
    })
    void theAdvisedFieldNameIsLegal(String json, String property, String schemaName) {
        String bean = """
                @KafkaEvent(byName = true) class Order {
                    @interface JsonProperty { String value(); }
                    %3$s private String %1$s;
                    public String get%2$s() { return %1$s; }
                    public void set%2$s(String value) { %1$s = value; }
                }
                """;
        String annotation = "@JsonProperty(\"" + json + "\")";
        String advice =
                "value" + property + " (with matching accessors, and `" + annotation + "` to keep its name in JSON)";

        assertThat(compile(bean.formatted("_" + json, property, "")))
                .hadErrorContaining("_" + json + " to " + advice + ".");
        assertThat(compile(bean.formatted("other", property, "")))
                .hadErrorContaining("Give it the field " + advice + " or");
        assertThat(compile(bean.formatted("value" + property, "Value" + property, annotation + schemaName)))
                .succeeded();
    }

    private static Compilation compile(String source) {
        return Compilations.compile(
                List.of(),
                List.of(
                        Sources.source("org.example.Order", source),
                        JavaFileObjects.forSourceString("lombok.Value", "package lombok; public @interface Value {}"),
                        JavaFileObjects.forSourceString(
                                "lombok.Generated", "package lombok; public @interface Generated {}")));
    }
}

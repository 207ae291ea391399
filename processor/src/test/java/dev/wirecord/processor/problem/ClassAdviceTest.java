package dev.wirecord.processor.problem;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.testing.compile.Compilation;
import com.google.testing.compile.JavaFileObjects;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.Sources;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The advice for classes that depends on Lombok or on sealing. The sources have the members that Lombok would add. */
class ClassAdviceTest {

    private static final String LIST_LOMBOK = "list Lombok with the annotation processors";

    @Test
    void advisesListingLombokIfItHasNotRun() {
        assertThat(compile("@KafkaEvent @lombok.Value class Order { private String id; }"))
                .hadErrorContaining(LIST_LOMBOK);
    }

    @Test
    void doesNotAdviseRemovingTheFinalThatLombokHasAdded() {
        Compilation compilation = compile("""
                @KafkaEvent @lombok.Value class Order {
                    private final long created = System.nanoTime();
                    @lombok.Generated public long getCreated() { return created; }
                }
                """);

        assertThat(compilation).hadErrorContaining("Write Lombok's `@NonFinal` on it and add the setter");
        assertFalse(compilation.errors().toString().contains(LIST_LOMBOK));
    }

    @Test
    void advisesSealingTheAbstractClassOfAField() {
        assertThat(compile("@KafkaEvent record Order(Base base) {} abstract class Base {}"))
                .hadErrorContaining("Or, in an event, declare Base `sealed`");
    }

    @Test
    void theAdvisedFallbackOfASealedClassCompiles() {
        String event =
                "@KafkaEvent abstract sealed class Order { @KafkaCode(0) static final class Placed extends Order {} %s }";
        String note = compile(event.formatted("")).notes().toString();
        String fallback = note.replaceFirst("(?s).*Add `(@KafkaUnknown[^`]*)`.*", "$1")
                .replace("TaggedFields", "dev.wirecord.type.TaggedFields");

        Compilation advised = compile(event.formatted(fallback));

        assertThat(advised).succeeded();
        assertFalse(advised.notes().toString().contains("EventWithoutFallback"));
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

package dev.wirecord.processor;

import static dev.wirecord.processor.fixture.Sources.message;
import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.testing.compile.Compilation;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.DiagnosticText;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.tools.JavaFileObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Any {@code @Nullable} without {@code nullable} gets a note, and does not change the generated code. */
class NullableNoteTest {

    @ParameterizedTest
    @ValueSource(strings = {"TYPE_USE", "FIELD", "METHOD", "PARAMETER", "RECORD_COMPONENT"})
    void notesEveryTarget(String target) throws IOException {
        String components = "@Nullable String note, @Nullable byte[] raw, String plain, "
                + "@KafkaField(nullable = \"0+\") @Nullable String declared";
        Compilation compilation = compile(target, components);
        assertEquals(
                List.of("NOTE [NullableIdle] note", "NOTE [NullableIdle] raw"),
                compilation.diagnostics().stream()
                        .map(each ->
                                each.getKind() + " " + DiagnosticText.of(each).replaceFirst(" is never null.*", ""))
                        .toList());
        assertEquals(generated(compile(target, components.replace("@Nullable", ""))), generated(compilation));
    }

    private static Compilation compile(String target, String components) {
        return Compilations.compile(
                List.of("-Werror"),
                List.of(
                        message("shop.Bill", components),
                        source(
                                "shop.Nullable",
                                "import java.lang.annotation.*; @Target(ElementType." + target
                                        + ") @interface Nullable {}")));
    }

    private static Set<String> generated(Compilation compilation) throws IOException {
        Set<String> texts = new HashSet<>();
        for (JavaFileObject file : compilation.generatedSourceFiles()) {
            texts.add(file.getCharContent(true).toString());
        }
        return texts;
    }
}

package dev.wirecord.samples.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.JavaSource;
import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compiles the examples in the Javadoc of the annotations. */
@Tag("slow")
class AnnotationExamplesTest {

    private static final String IMPORTS = """
            import dev.wirecord.annotation.*;
            import dev.wirecord.type.*;
            import java.util.*;
            """;

    static Stream<Named<String>> examples() {
        return JavaSource.under(Repository.path("annotations/src/main/java")).stream()
                .flatMap(source -> Page.matches("(?s)<pre>\\{@code\n(.*?)}</pre>", source.text()).stream()
                        .map(example -> Named.of(source.name(), example.replaceAll("(?m)^ *\\*", ""))));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void generatesACodecWithoutDiagnostics(String example, @TempDir Path directory) throws IOException {
        Path source = Files.writeString(directory.resolve("Example.java"), IMPORTS + "class Example {" + example + "}");

        Compilation compilation = Compilation.of(
                List.of(source), directory, List.of("-Awirecord.lock=" + directory.resolve("wire.lock")));

        assertEquals(List.of(), compilation.messages());
        assertTrue(compilation.succeeded());
        assertTrue(JavaSource.under(directory).stream()
                .anyMatch(generated -> generated.name().endsWith("Codec")));
    }
}

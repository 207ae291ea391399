package dev.wirecord.processor.golden;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.testing.compile.Compilation;
import dev.wirecord.processor.fixture.Compilations;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same sources give the same files, byte for byte, in whatever order and however often they are compiled. */
@Tag("slow")
class DeterminismTest {

    private static final Map<String, byte[]> BASELINE = compile(sources());

    @Test
    void orderOfSourcesAndRepetitionChangeNothing() {
        List<JavaFileObject> sources = sources();
        Map<String, byte[]> second = compile(sources);
        Collections.reverse(sources);
        Map<String, byte[]> reversed = compile(sources);
        assertFalse(BASELINE.isEmpty());
        assertSameFiles(BASELINE, second);
        assertSameFiles(BASELINE, reversed);
    }

    /** Persian has digits of its own, and Turkish another capital i. */
    @ParameterizedTest
    @ValueSource(strings = {"fa", "tr"})
    void theLanguageOfTheMachineChangesNothing(String language) {
        List<JavaFileObject> sources = sources();
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag(language));
        try {
            assertSameFiles(BASELINE, compile(sources));
        } finally {
            Locale.setDefault(before);
        }
    }

    private static List<JavaFileObject> sources() {
        List<JavaFileObject> sources = new ArrayList<>();
        Golden.all().forEach(golden -> sources.addAll(golden.inputs()));
        return sources;
    }

    private static void assertSameFiles(Map<String, byte[]> expected, Map<String, byte[]> actual) {
        assertEquals(expected.keySet(), actual.keySet());
        expected.forEach((name, bytes) -> assertArrayEquals(bytes, actual.get(name), name));
    }

    private static Map<String, byte[]> compile(List<JavaFileObject> sources) {
        Compilation compilation = Compilations.compile(Compilations.STRICT, sources);
        assertEquals(Compilation.Status.SUCCESS, compilation.status(), () -> "" + compilation.diagnostics());
        Map<String, byte[]> files = new TreeMap<>();
        for (JavaFileObject file : compilation.generatedFiles()) {
            try (InputStream in = file.openInputStream()) {
                files.put(file.getName(), in.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return files;
    }
}

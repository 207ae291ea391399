package dev.wirecord.processor.emit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.Compilation;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Bytecode;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import dev.wirecord.processor.fixture.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The factory of a wide class has fewer comparisons, and must still notice a changed field. */
class WideClassesTest {

    @ParameterizedTest
    @ValueSource(strings = {"count = 0;", "field45 = value;"})
    void aStoredValueWinsOverALaterSetter(String effect) {
        String fields = IntStream.range(10, 60)
                .mapToObj(i ->
                        "String field%d = \"v\"; void setField%<d(String value) { field%<d = value; }".formatted(i))
                .collect(Collectors.joining());
        CompiledCode code = CompiledCode.of(
                Compilations.compile(Sources.source("org.example.Wide", """
                @KafkaEvent(byName = true)
                @SuppressWarnings("wirecord")
                public class Wide {
                    %s
                    long count = 7;
                    java.util.List<String> history = java.util.List.of("new");
                    String status = "paid";

                    void setStatus(String value) { status = value; %s }
                }
                """.formatted(fields, effect))));

        assertRestored(code.codec("Wide"), code.newInstance("org.example.Wide"));
    }

    @Test
    void theFactoryOfTheWidestBeanIsBelowHotSpotsLimit(@TempDir Path directory) throws IOException {
        String fields = IntStream.range(0, 250)
                .mapToObj(i -> ("private %s f%d; public %1$s getF%2$d() { return f%2$d; }"
                                + " public void setF%2$d(%1$s value) { f%2$d = value; }")
                        .formatted(i % 2 == 0 ? "String" : "int", i))
                .collect(Collectors.joining());
        Compilation compilation = Compilations.compile(Sources.source(
                "org.example.Wide",
                "@KafkaEvent(byName = true) @SuppressWarnings(\"wirecord\") public class Wide {" + fields + "}"));

        List<Bytecode> factory = Bytecode.of(
                        compilation.generatedFiles().stream()
                                .filter(file -> file.getName().endsWith("WideCodec.class"))
                                .toList(),
                        directory)
                .stream()
                .filter(method -> method.method().matches("(?s).* (newWide|(set|has)WidePart\\d+)\\(.*"))
                .toList();

        assertTrue(factory.size() > 1, factory.toString());
        factory.forEach(method -> assertTrue(method.size() < 8000, method.toString()));
        CompiledCode code = CompiledCode.of(compilation);
        assertRestored(code.codec("Wide"), code.newInstance("org.example.Wide"));
    }

    private static <T> void assertRestored(MessageCodec<T> codec, Object value) {
        byte[] stored = codec.encodeWithVersion(codec.recordType().cast(value), 1);

        assertArrayEquals(stored, codec.encodeWithVersion(codec.decodeWithVersion(stored), 1));
    }
}

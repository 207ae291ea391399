package dev.wirecord.jmh.value;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SizesTest {

    @ParameterizedTest
    @EnumSource
    void theManualHasTheMeasuredSizes(Shape shape) throws IOException {
        Shape.Formats formats = shape.formats();
        String cells = String.format(
                Locale.ROOT,
                "| %,d | %,d | %,d |",
                formats.ours().meanSize(),
                formats.protobuf().meanSize(),
                formats.avro().meanSize());

        assertTrue(
                Files.readString(Path.of(System.getProperty("wirecord.root"), "src/site/speed.md"))
                        .contains(cells),
                shape + " " + cells);
    }
}

package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Runs the codecs that the last release generated on the current libraries. japicmp runs no code, and does not notice swapped
 * record components or a changed constant. {@code released/README.md} describes the files.
 */
class LastReleaseCodecsTest {

    private static final Path JAR = Compilation.RELEASED.resolve("codecs/codecs.jar");

    @Test
    void readAndWriteStoredValues() throws Exception {
        try (URLClassLoader loader = Compilation.loader(JAR)) {
            for (ReleasedValuesContract fixture : List.of(
                    new ReleasedRangesTest(),
                    new ReleasedEventsTest(),
                    new ReleasedInheritanceTest(),
                    new ReleasedNamesTest(),
                    new ReleasedTypeIdsTest(),
                    new ReleasedTextTypesTest(),
                    new ReleasedMapsTest())) {
                fixture.assertCodecsMatchFiles(loader);
            }
        }
    }

    @Test
    void positionalArgumentsAndInlinedConstantsKeepTheirMeaning() throws Exception {
        // From Kafka's protocol guide: request header 2, and AddOffsetsToTxn 3.
        String header = "0019 0003 00000007 000163 01 050106";
        String body = "0474786e 0000000000000008 0009 0667726f7570 00";
        try (URLClassLoader loader = Compilation.loader(JAR)) {
            Supplier<?> program = (Supplier<?>) loader.loadClass("org.example.frames.TxnFrames")
                    .getConstructor()
                    .newInstance();

            assertEquals(
                    ("00000024" + header + body).replace(" ", ""),
                    HexFormat.of().formatHex((byte[]) program.get()));
        }
    }
}

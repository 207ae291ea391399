package dev.wirecord.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import dev.wirecord.error.MissingLibraryException;
import dev.wirecord.record.Compression;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import dev.wirecord.support.JdkCommand;
import dev.wirecord.support.Page;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xerial.snappy.Snappy;

/** Uses the compression libraries in JVMs that cannot load their native code. */
class NativeCodeTest {

    private static final String DENY = "--illegal-native-access=deny";
    private static final List<String> SUCCESS = List.of("100 bytes", "100 bytes");
    private static final Path SNAPPY_WITH_FALLBACK = Path.of("target/unsupported-libraries/snappy-java.jar");

    /** Writes and reads a batch twice, because a class that has failed to initialize throws another error later. */
    public static final class Program {

        private Program() {}

        public static void main(String[] arguments) {
            for (int attempt = 0; attempt < 2; attempt++) {
                try {
                    Records records = new RecordBatchBuilder()
                            .compression(Compression.valueOf(arguments[0]))
                            .append(1, null, new byte[100])
                            .build();
                    records.iterator()
                            .next()
                            .forEach(record -> IO.println(record.value().remaining() + " bytes"));
                } catch (MissingLibraryException e) {
                    IO.println(e.getMessage());
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"SNAPPY, false", "ZSTD, false", "SNAPPY, true", "ZSTD, true"})
    @Tag("slow")
    void theAdvisedOptionEnablesNativeAccess(Compression compression, boolean isModule) throws Exception {
        Path library = compression == Compression.SNAPPY ? snappyWithoutFallback() : Compilation.location(Zstd.class);
        List<String> options = new ArrayList<>(List.of(DENY));
        if (isModule) {
            options.addAll(List.of("--module-path=" + library, "--add-modules=ALL-MODULE-PATH"));
        }

        List<String> errors = run(compression, library, options);

        assertEquals(2, errors.size(), errors::toString);
        String option = Page.matches("pass (--enable-native-access=\\S+) to java", errors.getFirst())
                .getFirst();
        for (String error : errors) {
            assertTrue(error.contains(option) && !error.contains("Add the dependency"), error);
        }
        options.add(option);
        assertEquals(SUCCESS, run(compression, library, options));
    }

    private static Path snappyWithoutFallback() throws IOException {
        return OldestLibraries.jars().stream()
                .filter(jar -> jar.getFileName().toString().startsWith("snappy-java"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void lz4AndTheCurrentSnappyNeedNoNativeAccess() throws Exception {
        assertEquals(SUCCESS, run(Compression.SNAPPY, Compilation.location(Snappy.class), List.of(DENY)));
        assertEquals(SUCCESS, run(Compression.LZ4, Compilation.location(LZ4Factory.class), List.of(DENY)));
    }

    /** That fallback writes past the end of its target, even for a valid block. */
    @Test
    void theJavaFallbackOfAnOldSnappyIsRejected() throws Exception {
        List<String> errors = run(
                Compression.SNAPPY,
                SNAPPY_WITH_FALLBACK,
                List.of(
                        "-Dorg.xerial.snappy.purejava=true",
                        "--enable-native-access=ALL-UNNAMED",
                        "--add-opens=java.base/java.nio=ALL-UNNAMED"));

        assertEquals(2, errors.size(), errors::toString);
        for (String error : errors) {
            assertTrue(error.contains("Upgrade org.xerial.snappy:snappy-java"), error);
            assertFalse(error.contains("--enable-native-access"), error);
        }
    }

    private static List<String> run(Compression compression, Path library, List<String> options) throws Exception {
        String classPath = Stream.of(Compilation.location(Program.class), Compilation.location(Records.class), library)
                .map(Path::toString)
                .collect(joining(File.pathSeparator));
        List<String> command = JdkCommand.java(options.toArray(String[]::new));
        command.addAll(List.of("-cp", classPath, Program.class.getName(), compression.name()));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        List<String> lines = process.inputReader(UTF_8).readAllLines();
        assertEquals(0, process.waitFor(), lines::toString);
        return lines;
    }
}

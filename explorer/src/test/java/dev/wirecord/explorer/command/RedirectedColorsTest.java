package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.explorer.Wirecord;
import dev.wirecord.support.JdkCommand;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the command without its launcher and with redirected output, as Git Bash on Windows does. */
@Tag("slow")
class RedirectedColorsTest {

    @ParameterizedTest
    @CsvSource({
        "explain 0000000e0012000000000007000474657374, 0, false",
        "explain --help, 0, false",
        "explain 0000000e0012000000000007000474657374, 1, true",
        "explain --color=always 0000000e0012000000000007000474657374, 0, true"
    })
    void onlyForcedColorsReachAFile(String arguments, String force, boolean hasColors, @TempDir Path directory)
            throws Exception {
        Path output = directory.resolve("output.txt");
        List<String> command = JdkCommand.java("-XX:+UseSerialGC", "-Dos.name=Windows 10", Wirecord.class.getName());
        command.addAll(List.of(arguments.split(" ", -1)));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().remove("NO_COLOR");
        builder.environment().put("TERM", "xterm");
        builder.environment().put("CLICOLOR_FORCE", force);
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));

        Process process = builder.start();
        try {
            assertTrue(process.waitFor(2, TimeUnit.MINUTES), "the command timed out");
        } finally {
            process.destroyForcibly();
        }

        String text = Files.readString(output, StandardCharsets.ISO_8859_1);
        assertEquals(0, process.exitValue(), text);
        assertEquals(hasColors, text.contains("\033["), text);
    }
}

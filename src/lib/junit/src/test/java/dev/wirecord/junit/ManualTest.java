package dev.wirecord.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks the code and the output on the manual page. */
class ManualTest {

    @Test
    void theExampleHasTheRunsAndTheFailureShown() throws IOException {
        Sweep sweep = Sweep.of(ManualExample.class);

        String runs = sweep.runs().stream()
                .map(run -> "%-10s  %s".formatted(run.status(), run.name()))
                .collect(Collectors.joining("\n"));
        assertEquals(
                blocks("text"),
                List.of(runs, sweep.run("Produce #1: lost response").message()));
    }

    @Test
    void everyJavaBlockIsInTheExample() throws IOException {
        String source = Files.readString(Path.of("src/test/java/dev/wirecord/junit/ManualExample.java"));
        assertFalse(blocks("java").isEmpty());
        for (String block : blocks("java")) {
            // The example is in the package of these two.
            String code = block.replaceAll("import dev\\.wirecord\\.junit\\.(FaultSweep|MockBrokerExtension);", "");
            assertTrue(source.replaceAll("\\s", "").contains(code.replaceAll("\\s", "")), block);
        }
    }

    private static List<String> blocks(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)\n```")
                .matcher(Files.readString(Path.of(System.getProperty("wirecord.root"), "src/site/fault-sweep.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}

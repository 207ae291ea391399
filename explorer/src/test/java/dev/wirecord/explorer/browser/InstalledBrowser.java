package dev.wirecord.explorer.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Locates Chrome or Chromium and its driver, and skips a test class if they are not available. */
final class InstalledBrowser implements ExecutionCondition {

    private static final Lookup LOOKUP = lookUp();

    /** The script's output ends with the two paths, or explains why there are none. */
    private record Lookup(boolean found, List<String> output) {}

    static File binary() {
        return new File(LOOKUP.output().get(LOOKUP.output().size() - 2));
    }

    static File driver() {
        return new File(LOOKUP.output().get(LOOKUP.output().size() - 1));
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (LOOKUP.found()) {
            return ConditionEvaluationResult.enabled("Found " + binary());
        }
        String reason = String.join("\n", LOOKUP.output());
        // Surefire prints only the number of skipped tests.
        System.out.println("SKIPPED " + context.getDisplayName() + ": " + reason);
        return ConditionEvaluationResult.disabled(reason);
    }

    private static Lookup lookUp() {
        try (FileChannel lock = FileChannel.open(Path.of("target", "browser.lock"), CREATE, WRITE)) {
            // apt-get fails if another test JVM is running it.
            lock.lock();
            Process script = new ProcessBuilder("bash", "src/test/bin/browser")
                    .redirectErrorStream(true)
                    .start();
            List<String> output = script.inputReader(UTF_8).lines().toList();
            return new Lookup(script.onExit().join().exitValue() == 0, output);
        } catch (IOException e) {
            return new Lookup(false, List.of("Failed to look for a browser: " + e));
        }
    }
}

package dev.wirecord.explorer.browser;

import static dev.wirecord.support.Shell.quote;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script that finds Chromium, on machines made up for it: nothing is on their path but what a test puts there. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the script needs bash and POSIX permissions")
class BrowserScriptTest {

    @TempDir
    private Path machine;

    private int status;

    @BeforeEach
    void addUser() throws IOException {
        program("id", "echo 0");
        program("grep", "exit 0");
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.writeString(machine.resolve(name), "#!/bin/bash\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** What the script prints, errors included. */
    private String run() throws IOException, InterruptedException {
        ProcessBuilder script = new ProcessBuilder("/bin/bash", "src/test/bin/browser").redirectErrorStream(true);
        script.environment().put("PATH", machine.toString());
        script.environment().put("CHROME_BIN", machine.resolve("my chrome").toString());
        Process process = script.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        status = process.waitFor();
        return output;
    }

    @Test
    void whatIsThereIsNotInstalled() throws Exception {
        program("chromium", "");
        program("chromedriver", "");
        program("apt-get", "echo must not run");

        assertEquals(machine.resolve("chromium") + "\n" + machine.resolve("chromedriver") + "\n", run());
        assertEquals(0, status);
    }

    @Test
    void whatIsMissingIsInstalled() throws Exception {
        program("chromium", "");
        program(
                "apt-get",
                "echo \"apt-get $*\" >>" + quote(machine.resolve("log"))
                        + "; [ \"$2\" = update ] || { echo '#!/bin/bash' >"
                        + quote(machine.resolve("chromedriver")) + "; /bin/chmod +x "
                        + quote(machine.resolve("chromedriver"))
                        + "; }");

        assertEquals(machine.resolve("chromium") + "\n" + machine.resolve("chromedriver") + "\n", run());
        assertEquals(
                "apt-get -qq update\napt-get -qq -y --no-install-recommends install chromium chromium-driver\n",
                Files.readString(machine.resolve("log")));
        assertEquals(0, status);
    }

    @Test
    void withoutAnyWayItFailsWithASentence() throws Exception {
        assertTrue(run().startsWith("Browser tests need Chrome or Chromium"));
        assertEquals(1, status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"google-chrome", "chromium-browser", "my chrome"})
    void findsOtherInstalledBrowsers(String name) throws Exception {
        program(name, "");
        program("chromedriver", "");

        assertEquals(machine.resolve(name) + "\n" + machine.resolve("chromedriver") + "\n", run());
        assertEquals(0, status);
    }

    @ParameterizedTest
    @CsvSource({"id, echo 1000", "grep, exit 1"})
    void installsOnlyAsRootOnDebian(String name, String script) throws Exception {
        program(name, script);
        program("sudo", "echo must not run");
        program("apt-get", "echo must not run");

        String output = run();
        assertTrue(output.startsWith("Browser tests need"), output);
        assertEquals(1, status);
    }

    @Test
    void aFailedInstallationFails() throws Exception {
        program("apt-get", "echo no network; exit 100");

        String output = run();
        assertTrue(output.contains("no network") && output.contains("Install them"), output);
        assertEquals(1, status);
    }
}

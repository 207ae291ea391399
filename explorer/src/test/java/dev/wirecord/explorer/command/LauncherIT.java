package dev.wirecord.explorer.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.oracle.broker.FreePort;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the launcher script hands its process over to Java. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher is a shell script")
class LauncherIT {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void killingTheLauncherEndsJava(boolean forcibly) throws Exception {
        int port = FreePort.choose();
        Process launcher = start(Path.of(System.getProperty("java.home")), "mock", "--port", "" + port);
        List<ProcessHandle> children = List.of();
        try {
            assertTrue(launcher.inputReader(UTF_8).lines().anyMatch(line -> line.contains(":" + port)));
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            children = launcher.descendants().toList();

            assertTrue(
                    forcibly
                            ? launcher.toHandle().destroyForcibly()
                            : launcher.toHandle().destroy());

            assertTrue(launcher.waitFor(60, TimeUnit.SECONDS), "the launcher is still running");
            assertThrows(ConnectException.class, () -> new Socket(InetAddress.getLoopbackAddress(), port).close());
        } finally {
            children.forEach(ProcessHandle::destroyForcibly);
            launcher.destroyForcibly();
        }
    }

    @ParameterizedTest
    @CsvSource({"1.8.0_402, 2, is Java 8;", "11.0.22, 2, is Java 11;", "17.0.15, 7, started", "25, 7, started"})
    void readsTheJavaVersionFromTheReleaseFile(String version, int exitCode, String text, @TempDir Path home)
            throws Exception {
        Path java = Files.createDirectory(home.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho started\nexit 7\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");

        Process launcher = start(home, "apis");

        String output = new String(launcher.getInputStream().readAllBytes(), UTF_8);
        assertTrue(output.contains(text), output);
        assertEquals(exitCode, launcher.waitFor());
    }

    private static Process start(Path javaHome, String... arguments) throws Exception {
        // Through sh, because extracting a source archive can drop the executable bit.
        ProcessBuilder builder = new ProcessBuilder("sh", "src/main/bin/wirecord").redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().put("JAVA_HOME", javaHome.toString());
        return builder.start();
    }
}

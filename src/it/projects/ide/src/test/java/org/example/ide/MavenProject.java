package org.example.ide;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A project with the guide's pom.
 *
 * @param settings the settings of this build, with the local repository that has Wirecord's jars
 */
record MavenProject(Path directory, Path settings) {

    record Build(int status, String log) {}

    /** Creates the project and its settings in an empty directory. */
    static MavenProject createIn(Path parent) throws IOException {
        Path directory = Files.createDirectories(parent.toRealPath().resolve("shop"));
        Files.writeString(
                directory.resolve("pom.xml"),
                Page.read("index.md").section("Create a project").blocks("xml").get(0));
        String repository = "<localRepository>" + System.getProperty("maven.repo.local") + "</localRepository>";
        String settings = Files.readString(Path.of(System.getProperty("maven.settings")))
                .replaceAll("<localRepository>.*</localRepository>", "")
                .replace("</settings>", repository + "</settings>");
        return new MavenProject(directory, Files.writeString(parent.resolve("settings.xml"), settings));
    }

    /** Runs Maven in the project. */
    Build build(String... arguments) throws Exception {
        String launcher = System.getProperty("os.name").startsWith("Windows") ? "mvn.cmd" : "mvn";
        Path maven = Path.of(System.getProperty("maven.home"), "bin", launcher);
        Path log = settings.resolveSibling("maven.log");
        ProcessBuilder builder = new ProcessBuilder(maven.toString(), "-B", "-s", settings.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.command().addAll(List.of(arguments));
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(4, MINUTES), "Maven timed out");
        } finally {
            process.destroyForcibly();
        }
        return new Build(process.exitValue(), Files.readString(log));
    }
}

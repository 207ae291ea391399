package dev.wirecord.samples.manual;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.support.JavaSource;
import dev.wirecord.support.Page;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows tutorial.md in an empty directory, and compares the output of each command with the page. javac and java
 * replace Maven, which is too slow to start for every step; src/it/projects/greeting builds the same pom with Maven.
 */
@Tag("slow")
@Tag("core")
class TutorialTest {

    private static final String COMPILE = "mvn -q compile";
    private static final String RUN = COMPILE + " exec:java -Dexec.mainClass=";

    @TempDir
    Path project;

    private final List<Boolean> compilations = new ArrayList<>();

    @Test
    void everyStepPrintsWhatThePageShows() throws Exception {
        for (Page step : Page.read("tutorial.md").sections().values()) {
            for (Page.Block block : step.blocks()) {
                follow(block);
            }
        }

        // Compile, look up and frame; the edit that the lock rejects; two runs with the new version.
        assertEquals(List.of(true, true, true, false, true, true), compilations);
    }

    private void follow(Page.Block block) throws Exception {
        switch (block.language()) {
            case "xml" -> write("pom.xml", block.code());
            case "java" -> write(Page.matches("\\A// (.+)", block.code()).get(0), block.code());
            case "text" -> {
                List<Page.Command> commands = new Page("```\n" + block.code() + "\n```").commands();
                assertFalse(commands.isEmpty(), "output without a command: " + block.code());
                for (Page.Command command : commands) {
                    assertEquals(command.output(), execute(command.line()).stripTrailing(), command.line());
                }
            }
            default -> throw new AssertionError("unsupported block language: " + block.language());
        }
    }

    private void write(String path, String text) throws IOException {
        Path file = project.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private String execute(String command) throws Exception {
        if (command.equals(COMPILE)) {
            return compile();
        }
        if (command.startsWith(RUN)) {
            assertEquals("", compile());
            return run(command.substring(RUN.length()));
        }
        if (command.startsWith("cat ")) {
            return Files.readString(project.resolve(command.substring("cat ".length())));
        }
        assertTrue(command.startsWith("ls "), "unsupported command: " + command);
        try (Stream<Path> files = Files.list(project.resolve(command.substring("ls ".length())))) {
            return files.map(file -> file.getFileName().toString()).sorted().collect(joining("\n"));
        }
    }

    /** Compiles the project with the arguments of its pom, and returns the diagnostics. */
    private String compile() throws IOException {
        List<String> options = new ArrayList<>();
        for (String argument : Page.matches("<arg>(.*?)</arg>", Files.readString(project.resolve("pom.xml")))) {
            options.add(argument.replace("${project.basedir}", project.toString()));
        }
        Path generated = Files.createDirectories(project.resolve("target/generated-sources/annotations"));
        options.addAll(List.of("-s", generated.toString()));
        List<Path> sources = JavaSource.under(project.resolve("src/main/java")).stream()
                .map(JavaSource::file)
                .toList();
        String lockBefore = lock();

        Compilation compilation = Compilation.of(sources, project.resolve("target/classes"), options);

        compilations.add(compilation.succeeded());
        if (!compilation.succeeded()) {
            assertEquals(lockBefore, lock(), "a failed build must not change the lock");
        }
        return String.join("\n", compilation.messages());
    }

    private String lock() throws IOException {
        Path file = project.resolve("wire.lock");
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private String run(String mainClass) throws Exception {
        Path runtime = Path.of(CodecRegistry.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path output = project.resolve("target/stdout.txt");
        Path errors = project.resolve("target/stderr.txt");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        project.resolve("target/classes") + File.pathSeparator + runtime,
                        mainClass)
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            assertTrue(process.waitFor(2, TimeUnit.MINUTES), mainClass + " timed out");
            assertEquals(0, process.exitValue(), Files.readString(errors));
        } finally {
            process.destroyForcibly();
        }
        return String.join("\n", Files.readAllLines(output));
    }
}

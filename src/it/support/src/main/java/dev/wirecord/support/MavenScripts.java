package dev.wirecord.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.BufferedReader;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Runs shell scripts in which the command {@code mvn} calls back into the test's JVM, because Maven and javac are slow to
 * start.
 *
 * @param project the working directory of the scripts
 * @param logs a directory outside the project
 * @param environment the variables to add
 * @param build what {@code mvn} does
 */
public record MavenScripts(Path project, Path logs, Map<String, String> environment, Build build) {

    /** A replacement for the command {@code mvn}. */
    @FunctionalInterface
    public interface Build {

        /** Runs a build, and returns its exit status. */
        int run(Path directory, List<String> arguments, PrintStream output) throws Exception;
    }

    /** The exit status of a script, and what it has printed to both streams. */
    public record Result(int status, String output) {}

    /** Sends each build's directory and arguments to the process's standard output, and reads its status from standard input. */
    private static final String MVN = """
            exec 8>&1 9<&0 >"$LOGS/script.txt" 2>&1 </dev/null
            mvn() (
                printf '%s\\t' "$PWD" "$@" >&8
                echo >&8
                read -r status <&9
                cat "$LOGS/build.txt"
                exit "$status"
            )
            """;

    private static final int TIMEOUT_MINUTES = 4;

    /** Runs a script with {@code sh}, and fails if it times out. */
    public Result run(String script) throws Exception {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", MVN + script).directory(project.toFile());
        // A Git hook or the enclosing Maven build would otherwise point the tools to its own project, and GitHub
        // would show the notes of these builds.
        shell.environment().keySet().removeIf(name -> name.matches("GIT_.*|GITHUB_.*|.*BASEDIR"));
        shell.environment()
                .putAll(Map.of(
                        "LOGS", logs.toString(),
                        "GIT_CONFIG_GLOBAL", "/dev/null",
                        "GIT_AUTHOR_NAME", "Test",
                        "GIT_AUTHOR_EMAIL", "test@example.com",
                        "GIT_COMMITTER_NAME", "Test",
                        "GIT_COMMITTER_EMAIL", "test@example.com"));
        shell.environment().putAll(environment);
        Process process = shell.start();
        CompletableFuture<Process> exit = process.onExit().orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        var _ = exit.whenComplete((_, _) -> kill(process));
        try (BufferedReader requests = process.inputReader(UTF_8);
                PrintStream statuses = new PrintStream(process.getOutputStream(), true, UTF_8)) {
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                statuses.println(runBuild(List.of(line.split("\t"))));
            }
            process.waitFor();
        } finally {
            kill(process);
        }
        assertFalse(exit.isCompletedExceptionally(), script + " timed out");
        return new Result(process.exitValue(), Files.readString(logs.resolve("script.txt")));
    }

    private int runBuild(List<String> request) throws Exception {
        try (PrintStream output = new PrintStream(Files.newOutputStream(logs.resolve("build.txt")), false, UTF_8)) {
            return build.run(Path.of(request.getFirst()), request.subList(1, request.size()), output);
        }
    }

    /** Ends the shell and its children. Unlike the method of {@link Process}, the handle's leaves the streams open. */
    private static void kill(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.toHandle().destroyForcibly();
    }
}

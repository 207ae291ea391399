package dev.wirecord.explorer.command;

import static dev.wirecord.support.Shell.quote;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script for completion, in a real bash. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "there need not be a bash")
class CompletionTest {

    /** Replaces the builtin, which works only at a prompt. With the option "default", bash falls back to file names. */
    private static final String RECORD_COMPOPT = """
            files=on
            compopt() { case "$*" in "+o default") files=off ;; "-o default") files=on ;; esac; }
            """;

    @TempDir
    private static Path folder;

    private static Path script;

    @BeforeAll
    static void generate() throws IOException {
        script = Files.writeString(
                folder.resolve("completion.bash"),
                Run.of("generate-completion").expect(0).out());
    }

    /** What bash offers for the last of the words, which it has broken at colons and equals signs. */
    private static String complete(String... words) throws IOException {
        return evaluate("${COMPREPLY[*]}", words);
    }

    /** Completes the words, and expands a shell expression. */
    private static String evaluate(String expression, String... words) throws IOException {
        String line = Stream.of(words).map(word -> "'" + word + "'").collect(Collectors.joining(" "));
        String commands = RECORD_COMPOPT + "source " + quote(script) + "\nCOMP_WORDS=(wirecord " + line
                + ")\nCOMP_CWORD=" + words.length
                + "\n$(complete -p wirecord | sed 's/.*-F \\([^ ]*\\).*/\\1/') 2>/dev/null\necho \"" + expression
                + "\"";
        Process bash = new ProcessBuilder("bash", "-c", commands).start();
        return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    @Test
    void completesNamesInAnyCase() throws IOException {
        assertEquals("Heartbeat HeartbeatRequest HeartbeatResponse", complete("schema", "Heartb"));
        assertEquals("Heartbeat HeartbeatRequest HeartbeatResponse", complete("encode", "heartb"));
        assertEquals("Heartbeat", complete("send", "localhost", ":", "9092", "heartb"));
        assertEquals("GROUP_AUTHORIZATION_FAILED", complete("error", "42", "group_a"));
    }

    @Test
    void completesTheClassPathOption() throws IOException {
        assertEquals("--class-path", complete("--cl"));
        assertEquals("--client --class-path", complete("explain", "--cl"));
        assertEquals("--class-path", complete("explain", "--cla"));
        assertEquals("HeartbeatRequest", complete("-cp", "shop.jar", "schema", "HeartbeatReq"));
    }

    @Test
    void completesVersionsAndReleases() throws IOException {
        assertEquals("latest", complete("encode", "Heartbeat", "--version", "la"));
        assertEquals("0.10.2 0.11", complete("apis", "--kafka", "=", "0."));
    }

    @ParameterizedTest
    @ValueSource(strings = {"explain --summary app.p", "explain app.p", "serve -cp app.j", "-cp app.j"})
    void fallsBackToFileNames(String line) throws IOException {
        assertEquals("files=on matches=", evaluate("files=$files matches=${COMPREPLY[*]}", line.split(" ")));
    }
}

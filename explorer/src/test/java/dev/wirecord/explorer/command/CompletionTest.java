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

/** The script for completion, in a real bash. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "there need not be a bash")
class CompletionTest {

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
        String line = Stream.of(words).map(word -> "'" + word + "'").collect(Collectors.joining(" "));
        String commands = "source " + quote(script) + "\nCOMP_WORDS=(wirecord " + line + ")\nCOMP_CWORD=" + words.length
                + "\n$(complete -p wirecord | sed 's/.*-F \\([^ ]*\\).*/\\1/') 2>/dev/null\necho \"${COMPREPLY[*]}\"";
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
}

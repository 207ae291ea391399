package dev.wirecord.samples.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that PowerShell, cmd and a POSIX shell pass the same arguments for every documented mvn and java command. */
class PortableCommandsTest {

    private static final Pattern COMMAND = Pattern.compile("(^|\\s)(mvn|java) |^\"?-D");

    /** PowerShell splits an option at a dot. The shells disagree on all other characters that are missing here. */
    private static final Pattern ARGUMENT = Pattern.compile("-[\\w=:+/-]+|[\\w./][\\w./=:-]*|\"[^\"$`%\\\\]+\"");

    @Test
    void everyDocumentedCommandIsPortable() throws IOException {
        List<String> commands = new ArrayList<>();
        for (Path file : MarkdownFiles.under(Repository.path(""))) {
            commands.addAll(commands(new Page(Files.readString(file))));
        }

        assertTrue(commands.contains("mvn -B verify"), commands.toString());
        assertEquals(
                List.of(),
                commands.stream().filter(command -> !isPortable(command)).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            mvn -q "-Dmaven.test.skip" -DskipTests package -pl src/jmh | true
            java -cp "target/*" org.example.Main 127.0.0.1 | true
            mvn -Dmaven.test.skip package | false
            mvn test -Dtest='*Test' | false
            mvn package -pl runtime,catalog | false
            java -cp "$(cat classpath)" Main | false
            cd sample && mvn compile | false
            """)
    void recognizesPortableCommands(String command, boolean isPortable) {
        Page page = new Page("Run `" + command + "`:\n\n```sh\n" + command + "\n```\n");

        assertEquals(List.of(command, command), commands(page));
        assertEquals(isPortable, isPortable(command));
    }

    /** Returns the commands, and the options that the text tells readers to add to one. */
    private static List<String> commands(Page page) {
        Stream<String> lines = page.blocks("sh").stream()
                // A script is saved as a file, and run by sh.
                .filter(block -> !block.startsWith("set -e"))
                .flatMap(String::lines)
                .filter(line -> !line.startsWith("#"));
        Stream<String> prompts = page.commands().stream().map(Page.Command::line);
        Stream<String> spans = Page.code(page.text().replaceAll("(?ms)^ *```.*?^ *```", "")).stream();
        return Stream.of(lines, prompts, spans)
                .flatMap(each -> each)
                .filter(COMMAND.asPredicate())
                .toList();
    }

    private static boolean isPortable(String command) {
        return Page.matches("((?:\"[^\"]*\"|\\S)+)", command).stream().allMatch(ARGUMENT.asMatchPredicate());
    }
}

package dev.wirecord.processor.problem;

import dev.wirecord.processor.fixture.DiagnosticText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.condition.OS;

/**
 * A message of the compiler, printed as one line: where it is, and every word of it. In an input it stands under the
 * offending text, as a comment with a caret, and the word "warning" or "note" where it is one.
 */
final class Expectation {

    private static final Pattern CARET = Pattern.compile(" *// *\\^ (?:(warning|note) )?(\\[.*)");
    private static final Pattern WINDOWS_PATH = Pattern.compile("src\\\\test\\\\\\S+");

    private Expectation() {}

    /** The messages that the comments of a source ask for. */
    static List<String> in(Path file, String source) {
        List<String> expected = new ArrayList<>();
        String[] lines = source.split("\n");
        int offending = 0;
        for (int i = 0; i < lines.length; i++) {
            Matcher caret = CARET.matcher(lines[i]);
            if (!caret.matches()) {
                offending = i + 1;
                continue;
            }
            int column = lines[i].indexOf('^') + 1;
            String kind = caret.group(1) == null ? "ERROR" : caret.group(1).toUpperCase(Locale.ROOT);
            expected.add(line(file.getFileName().toString(), offending, column, kind, caret.group(2)));
        }
        return expected;
    }

    /** A message that the compiler gave. */
    static String of(Diagnostic<? extends JavaFileObject> given) {
        String file = given.getSource() == null
                ? "(no-file)"
                : Path.of(given.getSource().getName()).getFileName().toString();
        String kind = given.getKind().toString();
        return line(file, given.getLineNumber(), given.getColumnNumber(), kind, asOnPosix(DiagnosticText.of(given)));
    }

    /** Replaces what differs on Windows: the separator in paths. */
    private static String asOnPosix(String message) {
        return !OS.WINDOWS.isCurrentOs()
                ? message
                : WINDOWS_PATH
                        .matcher(message)
                        .replaceAll(
                                path -> Matcher.quoteReplacement(path.group().replace('\\', '/')));
    }

    private static String line(String file, long line, long column, String kind, String text) {
        return String.format(Locale.ROOT, "%s:%3d:%3d %s %s", file, line, column, kind, text);
    }
}

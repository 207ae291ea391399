package dev.wirecord.samples.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The Markdown of a manual page or of one of its sections. */
record Page(String text) {

    static Page read(String name) {
        try {
            return new Page(Files.readString(Path.of(System.getProperty("wirecord.root"), "src/site", name)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Page section(String heading) {
        List<String> sections = matches("(?s)\n## " + Pattern.quote(heading) + "\n(.*?)(?=\n## |\\z)", text);
        assertEquals(1, sections.size(), "sections named " + heading);
        return new Page(sections.get(0));
    }

    List<String> blocks(String language) {
        return matches("(?s)```" + language + "\n(.*?)```", text);
    }

    /** Returns the cells of the section's table, without its header. */
    List<List<String>> rows() {
        return text.lines()
                .filter(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> matches("\\| *([^|]*?) *(?=\\|)", line))
                .toList();
    }

    /** Returns the code spans in a table cell. */
    static List<String> code(String cell) {
        return matches("`([^`]+)`", cell);
    }

    static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}

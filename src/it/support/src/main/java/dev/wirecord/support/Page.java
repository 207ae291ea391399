package dev.wirecord.support;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Markdown of a manual page or of one of its sections. */
public record Page(String text) {

    /** A fenced code block. The code has no trailing newline. */
    public record Block(String language, String code) {}

    /** A line of a code block that starts with {@code $}, without that prompt, and the output shown below it. */
    public record Command(String line, String output) {}

    /** Reads a page of the manual, such as {@code reference/mock.md}. */
    public static Page read(String name) {
        return new Page(Repository.read("src/site/" + name));
    }

    public static Page readme() {
        return new Page(Repository.read("README.md"));
    }

    /** Returns the second-level sections by heading, in page order. */
    public Map<String, Page> sections() {
        Map<String, Page> sections = new LinkedHashMap<>();
        find("(?ms)^## (.*?)\n(.*?)(?=^## |\\z)", text).forEach(match -> {
            if (sections.put(match.group(1), new Page(match.group(2))) != null) {
                throw new AssertionError("two sections are named " + match.group(1));
            }
        });
        return sections;
    }

    public Page section(String heading) {
        Page section = sections().get(heading);
        if (section == null) {
            throw new AssertionError(
                    "no section is named " + heading + ": " + sections().keySet());
        }
        return section;
    }

    public List<Block> blocks() {
        return find("(?ms)^```(\\w*)\n(.*?)\n```$", text)
                .map(match -> new Block(match.group(1), match.group(2)))
                .toList();
    }

    /** Returns the code of the blocks in a language. */
    public List<String> blocks(String language) {
        return blocks().stream()
                .filter(block -> block.language().equals(language))
                .map(Block::code)
                .toList();
    }

    public List<Command> commands() {
        return blocks().stream()
                .flatMap(block -> find("(?ms)^\\$ ([^\n]*)\n?(.*?)(?=^\\$ |\\z)", block.code()))
                .map(match -> new Command(match.group(1), match.group(2).stripTrailing()))
                .toList();
    }

    /** Returns the cells of a section's only table, without its header. */
    public List<List<String>> rows() {
        return text.lines()
                .filter(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> matches("\\| *([^|]*?) *(?=\\|)", line))
                .toList();
    }

    /** Fails unless each of a test's {@linkplain JavaSource#examples examples} is a Java block of this page. */
    public void assertShowsExamplesOf(Class<?> test) {
        List<String> examples = JavaSource.ofTest(test).examples();
        if (examples.isEmpty()) {
            throw new AssertionError(test.getName() + " has no examples");
        }
        for (String example : examples) {
            if (!blocks("java").contains(example)) {
                throw new AssertionError("the page does not show this example:\n" + example);
            }
        }
    }

    /** Returns the code spans in a table cell or other text. */
    public static List<String> code(String text) {
        return matches("`([^`]+)`", text);
    }

    /** Returns the first group of each match. */
    public static List<String> matches(String regex, String text) {
        return find(regex, text).map(match -> match.group(1)).toList();
    }

    /** Removes all whitespace, because the manual may break lines elsewhere than the formatter. */
    public static String withoutWhitespace(String code) {
        return code.replaceAll("\\s", "");
    }

    private static Stream<MatchResult> find(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results();
    }
}

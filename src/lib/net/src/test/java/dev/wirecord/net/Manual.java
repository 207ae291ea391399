package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The examples of the manual are parts of tests, between {@code tag::manual[]} and {@code end::manual[]}. */
final class Manual {

    private static final Pattern EXAMPLE =
            Pattern.compile("// tag::manual\\[]\\n(.*?)\\n *// end::manual\\[]", Pattern.DOTALL);

    private Manual() {}

    /** Fails where the page does not show all examples of a test class. */
    static void requireExample(String page, Class<?> test) throws IOException {
        String source = Files.readString(Path.of("src/test/java", test.getName().replace('.', '/') + ".java"));
        String shown = Files.readString(Path.of(System.getProperty("wirecord.root"), "src/site", page));
        List<String> examples = EXAMPLE.matcher(source)
                .results()
                .map(found -> found.group(1).stripIndent() + "\n")
                .toList();
        assertFalse(examples.isEmpty());
        for (String example : examples) {
            assertTrue(shown.contains("```java\n" + example + "```"), page + " shows other code than\n" + example);
        }
    }
}

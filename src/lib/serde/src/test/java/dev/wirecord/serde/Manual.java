package dev.wirecord.serde;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The examples of serde.md. */
final class Manual {

    private Manual() {}

    static List<String> blocks(String language) throws IOException {
        return find(
                Path.of(System.getProperty("wirecord.root"), "src/site/serde.md"), "```" + language + "\n(.*?)\n```");
    }

    /** Returns the declarations of the record, oldest first. */
    static List<String> records() throws IOException {
        return blocks("java").stream()
                .filter(block -> block.startsWith("@KafkaMessage"))
                .toList();
    }

    static List<String> find(Path file, String regex) throws IOException {
        return Pattern.compile(regex, Pattern.DOTALL)
                .matcher(Files.readString(file))
                .results()
                .map(found -> found.group(1).stripIndent())
                .toList();
    }
}

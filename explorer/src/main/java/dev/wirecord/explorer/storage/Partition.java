package dev.wirecord.explorer.storage;

import dev.wirecord.json.internal.FileText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A partition, which has a folder named after it.
 *
 * @param topic the name of its topic
 * @param number its number
 */
record Partition(String topic, int number) {

    /** With what a folder has behind its name that is about to be deleted, to be moved here, or belongs to nobody. */
    private static final Pattern FOLDER =
            Pattern.compile("(.+)-(\\d{1,9})(?:\\.[0-9a-f]{32}-(?:delete|future|stray))?");

    /** The partition that a folder is of, by its name. */
    static Optional<Partition> ofFolder(Path folder) {
        Matcher name = FOLDER.matcher(String.valueOf(folder.getFileName()));
        return name.matches()
                ? Optional.of(new Partition(name.group(1), Integer.parseInt(name.group(2))))
                : Optional.empty();
    }

    /** The partition that a file is of, by the folder that it is in. */
    static Optional<Partition> ofFile(Path file) {
        return Optional.ofNullable(file.toAbsolutePath().normalize().getParent())
                .flatMap(Partition::ofFolder);
    }

    /** Reads the topic id from the {@code partition.metadata} next to a segment. */
    static Optional<String> topicId(Path segment) {
        Properties metadata = new Properties();
        try {
            byte[] file = Files.readAllBytes(segment.resolveSibling("partition.metadata"));
            metadata.load(new StringReader(FileText.lenient(file)));
            return Optional.ofNullable(metadata.getProperty("topic_id"));
        } catch (IOException | IllegalArgumentException e) {
            // The file is optional, and the topic can still be matched by name.
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return topic + "-" + number;
    }
}

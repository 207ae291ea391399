package dev.wirecord.samples.manual;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

final class MarkdownFiles {

    private MarkdownFiles() {}

    /** Lists the Markdown files of a tree. Skips build output, which other modules may be writing. */
    static List<Path> under(Path directory) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                String name = entry.getFileName().toString();
                if (name.endsWith(".md")) {
                    found.add(entry);
                } else if (Files.isDirectory(entry) && !name.equals("target") && !name.startsWith(".")) {
                    found.addAll(under(entry));
                }
            }
        }
        return found;
    }
}

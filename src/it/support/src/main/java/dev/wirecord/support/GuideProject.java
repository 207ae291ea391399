package dev.wirecord.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The project that a reader of the guide creates from its listings. */
public record GuideProject(Path directory) {

    private static final String DEPENDENCIES = "<!-- Later chapters add their dependencies here. -->";

    /** Reads the code blocks of all chapters in a directory, in reading order. */
    public static List<Page.Block> blocks(Path guide) throws IOException {
        List<Page.Block> blocks = new ArrayList<>();
        try (Stream<Path> chapters = Files.list(guide)) {
            chapters.sorted().forEach(chapter -> blocks.addAll(new Page(Repository.read(chapter)).blocks()));
        }
        return blocks;
    }

    /** Saves a block that is the pom, a dependency, or a source file that starts with its path. Ignores all others. */
    public void save(Page.Block block) throws IOException {
        String code = block.code();
        if (code.startsWith("<project")) {
            write("pom.xml", code);
        } else if (code.startsWith("<dependency>")) {
            write("pom.xml", Files.readString(directory.resolve("pom.xml")).replace(DEPENDENCIES, code + DEPENDENCIES));
        } else if (code.startsWith("// src/")) {
            write(code.substring("// ".length(), code.indexOf('\n')), code);
        }
    }

    private void write(String path, String text) throws IOException {
        Path file = directory.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}

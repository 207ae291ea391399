package dev.wirecord.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The project that a reader of the guide creates from its listings. */
public record GuideProject(Path directory) {

    /** The headings of the routes on the manual's index page. */
    public static final List<String> ROUTES = List.of("Your own API", "Events in topics", "Kafka's protocol");

    private static final String DEPENDENCIES = "<!-- The chapters add their dependencies here. -->";

    /** Reads the code blocks of the project setup and of all routes, in reading order. */
    public static List<Page.Block> blocks(Path site) {
        return blocks(site, ROUTES);
    }

    /** Reads the code blocks of the project setup and of the chapters that the index lists for some routes. */
    public static List<Page.Block> blocks(Path site, List<String> routes) {
        Page index = new Page(Repository.read(site.resolve("index.md")));
        List<Page.Block> blocks =
                new ArrayList<>(index.section("Create a project").blocks());
        for (String route : routes) {
            for (String chapter :
                    Page.matches("]\\((guide/[^)]+)", index.section(route).text())) {
                blocks.addAll(new Page(Repository.read(site.resolve(chapter))).blocks());
            }
        }
        return blocks;
    }

    /** Saves a block that is the pom, a dependency, or a source file that starts with its path. Ignores all others. */
    public void save(Page.Block block) throws IOException {
        String code = block.code();
        if (code.startsWith("<project")) {
            write("pom.xml", code);
        } else if (code.startsWith("<dependency>")) {
            for (String dependency : Page.matches("(?s)(<dependency>.*?</dependency>)", code)) {
                String pom = Files.readString(directory.resolve("pom.xml"));
                // Each route adds what it needs, so two of them can add the same.
                if (!pom.contains(dependency)) {
                    write("pom.xml", pom.replace(DEPENDENCIES, dependency + "\n" + DEPENDENCIES));
                }
            }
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

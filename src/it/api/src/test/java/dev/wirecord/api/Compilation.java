package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles a program of an earlier release against the current modules. */
final class Compilation {

    /** The program of the first release: its source, its classes, its wire lock and what it prints. */
    static final Path RELEASED = Path.of("released");

    private Compilation() {}

    /**
     * Compiles it in a folder, as a project of its own, under a lock. A warning is an error.
     *
     * @return the folder of its classes
     */
    static Path in(Path project, Path lock) throws IOException {
        return compile(RELEASED.resolve("src/org/example/shop"), project, "-Awirecord.lock=" + lock);
    }

    /** Compiles a copy of the files in {@code sourceDirectory}, and returns the directory of the classes. */
    static Path compile(Path sourceDirectory, Path project, String... processorOptions) throws IOException {
        Path classes = Files.createDirectories(project.resolve("target").resolve("classes"));
        List<String> options = new ArrayList<>(
                List.of("--release", "17", "-Xlint:all,-processing", "-Werror", "-d", classes.toString()));
        options.addAll(List.of(processorOptions));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter messages = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            boolean isCompiled = compiler.getTask(
                            messages,
                            files,
                            null,
                            options,
                            null,
                            files.getJavaFileObjectsFromPaths(sources(sourceDirectory, project.resolve("src"))))
                    .call();
            assertTrue(isCompiled, messages::toString);
        }
        return classes;
    }

    private static List<Path> sources(Path sourceDirectory, Path folder) throws IOException {
        Files.createDirectory(folder);
        List<Path> copies = new ArrayList<>();
        try (DirectoryStream<Path> sources = Files.newDirectoryStream(sourceDirectory)) {
            for (Path source : sources) {
                copies.add(Files.copy(source, folder.resolve(source.getFileName())));
            }
        }
        return copies.stream().sorted().toList();
    }
}

package dev.wirecord.explorer.command;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Parses a class path in the syntax of {@code java -cp}, but rejects the entries that Java would silently ignore. */
final class ClassPathEntries {

    private ClassPathEntries() {}

    /**
     * Returns the jars and directories, with wildcards expanded.
     *
     * @throws IOException if an entry does not exist, or is neither a jar nor a directory
     */
    static URL[] parse(String classPath) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            for (Path path : expand(entry)) {
                if (!Files.isDirectory(path)) {
                    requireJar(path);
                }
                urls.add(path.toUri().toURL());
            }
        }
        return urls.toArray(URL[]::new);
    }

    private static List<Path> expand(String entry) throws IOException {
        if (entry.isEmpty()) {
            // Usually an unset shell variable, which should not load code from the working directory.
            return List.of();
        }
        boolean isWildcard = entry.equals("*") || entry.endsWith("/*") || entry.endsWith(File.separator + "*");
        Path path = new PathConverter().convert(isWildcard ? entry.substring(0, entry.length() - 1) : entry);
        if (!Files.exists(path)) {
            throw new IOException(path + " does not exist; an entry must be a jar, a directory or 'DIR/*'");
        }
        if (!isWildcard) {
            return List.of(path);
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(file -> file.toString().toLowerCase(Locale.ROOT).endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new IOException(path + " is not a readable directory", e);
        }
    }

    private static void requireJar(Path file) throws IOException {
        try {
            new JarFile(file.toFile()).close();
        } catch (IOException e) {
            throw new IOException(file + " is not a readable jar: " + e.getMessage(), e);
        }
    }
}

package dev.wirecord.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Locates files outside the module under test. */
public final class Repository {

    private Repository() {}

    /** Resolves a path against the repository root. */
    public static Path path(String relative) {
        String root = Objects.requireNonNull(
                System.getProperty("wirecord.root"), "the system property wirecord.root must name the repository root");
        return Path.of(root, relative);
    }

    /** Reads a text file, given its path from the repository root. */
    public static String read(String relative) {
        return read(path(relative));
    }

    static String read(Path file) {
        try {
            return Files.readString(file).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

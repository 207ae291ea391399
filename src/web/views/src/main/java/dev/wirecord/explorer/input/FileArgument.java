package dev.wirecord.explorer.input;

import java.nio.file.Files;
import java.nio.file.Path;

/** Checks a path that the user gave as a file to read. */
public final class FileArgument {

    private FileArgument() {}

    /**
     * Rejects a directory, because the JDK's error for reading one does not name the path. Pipes and devices pass.
     *
     * @throws InputException if {@code file} is a directory
     */
    public static void requireNotDirectory(Path file) {
        if (Files.isDirectory(file)) {
            throw new InputException(file + " must be a file, but is a directory");
        }
    }
}

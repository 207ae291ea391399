package dev.wirecord.processor.session;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Creates the directory of a lock that is kept with the classes, which the compiler may not have written yet. */
final class LockDirectory {

    private LockDirectory() {}

    /**
     * Creates the lock's directory if it is inside the class output, or contains it. Any other missing directory is
     * probably a typo, and a new, empty lock there would accept every edit.
     */
    static void createIfInOutput(String lock, Path classOutput) {
        try {
            // Unlike toRealPath, this resolves the symbolic links of a path that does not exist yet.
            Path directory = new File(lock).getCanonicalFile().toPath().getParent();
            Path output = classOutput.toFile().getCanonicalFile().toPath();
            if (directory != null && (directory.startsWith(output) || output.startsWith(directory))) {
                Files.createDirectories(directory);
            }
        } catch (IOException | InvalidPathException e) {
            // Reading or writing the lock then fails too, and reports the error.
        }
    }
}

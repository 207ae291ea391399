package dev.wirecord.support;

import java.nio.file.Path;

/** Quotes paths for the shell commands that tests run. */
public final class Shell {

    private Shell() {}

    /** Returns the path as one word of a POSIX shell, whatever characters it has. */
    public static String quote(Path path) {
        return "'" + path.toString().replace("'", "'\\''") + "'";
    }
}

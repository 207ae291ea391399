package dev.wirecord.support;

import java.nio.file.Path;

/** Quotes paths and arguments for the shell commands that tests run. */
public final class Shell {

    private Shell() {}

    /** Returns the path as one word of a POSIX shell, whatever characters it has. */
    public static String quote(Path path) {
        return quote(path.toString());
    }

    /** Returns the text as one word of a POSIX shell, whatever characters it has. */
    public static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
